package io.locker.server.process;

import io.locker.testsupport.progress.NetworkProgressContract;
import io.locker.testsupport.server.LockerNodeLaunchConfig;
import io.locker.testsupport.server.ServerLaunchConfig;
import org.junit.jupiter.api.Tag;

@Tag("slow")
final class ServerProgressTest extends NetworkProgressContract {
    @Override
    protected ServerLaunchConfig server() {
        return new LockerNodeLaunchConfig();
    }
}
