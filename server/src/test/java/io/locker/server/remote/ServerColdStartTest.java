package io.locker.server.remote;

import io.locker.testsupport.coldstart.ColdStartContract;
import io.locker.testsupport.server.LockerNodeLaunchConfig;
import java.nio.file.Path;
import java.util.List;

/** The cold start of the server's client. */
final class ServerColdStartTest extends ColdStartContract {
    @Override
    protected List<String> startServers(Path folder) {
        return List.of(
                start(new LockerNodeLaunchConfig()).url(),
                closeLater(new SecuredNode(folder)).uri());
    }
}
