package io.locker.server.process;

import io.locker.testkit.progress.NetworkProgressContract;
import io.locker.testkit.server.LockerNodeLaunchConfig;
import io.locker.testkit.server.ServerLaunchConfig;
import org.junit.jupiter.api.Tag;

@Tag("slow")
final class ServerProgressTest extends NetworkProgressContract {
    @Override
    protected ServerLaunchConfig server() {
        return new LockerNodeLaunchConfig();
    }
}
