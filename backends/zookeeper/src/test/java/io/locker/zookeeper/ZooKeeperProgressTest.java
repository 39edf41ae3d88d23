package io.locker.zookeeper;

import io.locker.testkit.progress.NetworkProgressContract;
import io.locker.testkit.server.ServerLaunchConfig;
import io.locker.testkit.server.ZooKeeperLaunchConfig;
import org.junit.jupiter.api.Tag;

@Tag("slow")
final class ZooKeeperProgressTest extends NetworkProgressContract {
    @Override
    protected ServerLaunchConfig server() {
        return ZooKeeperLaunchConfig.PLAIN;
    }
}
