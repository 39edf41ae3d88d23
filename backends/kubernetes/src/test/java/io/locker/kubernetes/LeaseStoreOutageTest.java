package io.locker.kubernetes;

import io.locker.testkit.VersionedOutageContract;
import io.locker.testkit.VersionedStoreSubject;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.Tag;

/** The published outage contract on an API server. */
@Tag("ci")
final class LeaseStoreOutageTest extends VersionedOutageContract {
    private final KubernetesTestStore store = KubernetesTestStore.shared();

    @Override
    protected InetSocketAddress server() {
        return InetSocketAddress.createUnresolved("127.0.0.1", store.port());
    }

    @Override
    protected VersionedStoreSubject createSubject(int port) {
        String address = store.address().replace(":" + store.port() + "/", ":" + port + "/");
        return time -> LeaseStore.of(KubernetesTestStore.request(address, time));
    }
}
