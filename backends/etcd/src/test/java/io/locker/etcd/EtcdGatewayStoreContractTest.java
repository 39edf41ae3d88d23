package io.locker.etcd;

import io.locker.testkit.StoreContract;
import io.locker.testkit.StoreSubject;
import io.locker.testsupport.server.EtcdLaunchConfig;
import io.locker.testsupport.server.TestServers;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;

/** The store contract through etcd's JSON gateway. */
@Tag("slow")
final class EtcdGatewayStoreContractTest extends StoreContract {
    private @Nullable Http1OnlyProxy proxy;

    @Override
    protected StoreSubject newSubject() {
        proxy = new Http1OnlyProxy(TestServers.shared(EtcdLaunchConfig.PLAIN).port());
        return new EtcdTestStore(proxy.address());
    }

    @AfterEach
    void closeProxy() {
        if (proxy != null) {
            proxy.close();
        }
    }
}
