package io.locker.etcd;

import io.locker.spi.StoreBackend;
import io.locker.testsupport.StoreConnectionContract;
import org.junit.jupiter.api.Tag;

@Tag("ci")
final class EtcdConnectionTest extends StoreConnectionContract {
    private final EtcdTestStore store = EtcdTestStore.shared();

    @Override
    protected String address() {
        return store.address();
    }

    @Override
    protected StoreBackend open(String address) {
        return EtcdTestStore.open(address, EtcdTestStore.TIMEOUT);
    }
}
