package io.locker.zookeeper;

import io.locker.testsupport.StoreFailoverContract;
import io.locker.testsupport.server.TestCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Isolated;

@Tag("slow")
@Isolated
final class ZooKeeperFailoverTest extends StoreFailoverContract {
    @Override
    protected TestCluster startCluster(int size) {
        return ZooKeeperTestStore.startCluster(size);
    }
}
