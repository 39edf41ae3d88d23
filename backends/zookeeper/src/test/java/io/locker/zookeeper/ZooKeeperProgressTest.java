package io.locker.zookeeper;

import io.locker.testsupport.progress.NetworkProgressContract;
import io.locker.testsupport.server.ServerLaunchConfig;
import io.locker.testsupport.server.ZooKeeperLaunchConfig;
import org.junit.jupiter.api.Tag;

@Tag("slow")
final class ZooKeeperProgressTest extends NetworkProgressContract {
    @Override
    protected ServerLaunchConfig server() {
        return ZooKeeperLaunchConfig.PLAIN;
    }
}
