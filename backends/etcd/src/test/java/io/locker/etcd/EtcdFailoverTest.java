package io.locker.etcd;

import io.locker.testsupport.StoreFailoverContract;
import io.locker.testsupport.server.TestCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Isolated;

@Tag("ci")
@Isolated
final class EtcdFailoverTest extends StoreFailoverContract {
    @Override
    protected TestCluster startCluster(int size) {
        return EtcdTestStore.startCluster(size);
    }
}
