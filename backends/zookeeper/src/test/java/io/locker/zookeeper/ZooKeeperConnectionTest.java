package io.locker.zookeeper;

import io.locker.spi.StoreBackend;
import io.locker.testsupport.StoreConnectionContract;
import org.junit.jupiter.api.Tag;

@Tag("ci")
final class ZooKeeperConnectionTest extends StoreConnectionContract {
    private final ZooKeeperTestStore store = ZooKeeperTestStore.shared();

    @Override
    protected String address() {
        return store.address();
    }

    @Override
    protected StoreBackend open(String address) {
        return ZooKeeperTestStore.open(address, ZooKeeperTestStore.TIMEOUT);
    }
}
