package io.locker.kubernetes;

import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.TimeSource;
import io.locker.testkit.Await;
import io.locker.testkit.VersionedStoreSubject;
import io.locker.testsupport.server.KubernetesLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.util.List;
import java.util.UUID;

/** One test's own prefix on a server. */
final class KubernetesTestStore implements VersionedStoreSubject {
    static final String LEASES =
            "/apis/coordination.k8s.io/v1/namespaces/" + KubernetesLaunchConfig.NAMESPACE + "/leases";

    private final TestServer server;
    private final String prefix = "test-" + UUID.randomUUID();

    KubernetesTestStore(TestServer server) {
        this.server = server;
    }

    static KubernetesTestStore shared() {
        return new KubernetesTestStore(TestServers.shared(KubernetesLaunchConfig.PLAIN));
    }

    static OpenRequest request(String address, TimeSource time) {
        return new OpenRequest(BackendUri.parse(address), Await.EVENTUALLY, time);
    }

    static OpenRequest request(String address) {
        return request(address, TimeSource.system());
    }

    int port() {
        return server.port();
    }

    String prefix() {
        return prefix;
    }

    String address() {
        return server.url() + "&prefix=" + prefix;
    }

    @Override
    public LeaseStore connect(TimeSource time) {
        return LeaseStore.of(request(address(), time));
    }

    /** Sends a request as the administrator, and returns the body of its successful response. */
    Node administer(String method, String path, String body) {
        KubernetesLaunchConfig.Response response = KubernetesLaunchConfig.administer(port(), method, path, body);
        if (response.status() / 100 != 2) {
            throw new AssertionError("The administrator's request failed. response=" + response);
        }
        return Node.ofJson(response.body());
    }

    /** Returns the names of this store's Leases except the floor, as the administrator sees them. */
    List<String> leftovers() {
        return administer("GET", LEASES, "").list("items").stream()
                .map(lease -> lease.text("metadata", "name"))
                .filter(name -> name.startsWith(prefix) && !name.startsWith(prefix + "-f-"))
                .toList();
    }

    /** The server reads the whole namespace for each list, so Leases that stayed would slow down the other tests. */
    @Override
    public void close() {
        administer("DELETE", LEASES + "?labelSelector=locker.io/prefix=" + prefix, "");
    }
}
