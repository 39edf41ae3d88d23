package io.locker.benchmarks.clients;

import io.etcd.jetcd.Client;
import io.etcd.jetcd.lease.LeaseKeepAliveResponse;
import io.grpc.stub.StreamObserver;
import java.net.URI;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * A client of etcd with a lease that is kept alive.
 *
 * @param client the client
 * @param id the lease
 * @param time its length
 */
record EtcdClientWithLease(Client client, long id, Duration time) implements AutoCloseable {
    /** jetcd has no default, so this is Locker's. */
    private static final Duration DEFAULT_LEASE = Duration.ofSeconds(30);

    private static final int PATIENCE_SECONDS = 10;

    static EtcdClientWithLease open(String address, Optional<Duration> lease) throws Exception {
        List<URI> nodes = Arrays.stream(address.split(",", -1))
                .map(node -> URI.create("http://" + node))
                .toList();
        return grant(Client.builder().endpoints(nodes).build(), lease.orElse(DEFAULT_LEASE));
    }

    static EtcdClientWithLease grant(Client client, Duration time) throws Exception {
        long id = client.getLeaseClient()
                .grant(time.toSeconds())
                .get(PATIENCE_SECONDS, TimeUnit.SECONDS)
                .getID();
        var _ = client.getLeaseClient().keepAlive(id, new IgnoredRenewals());
        return new EtcdClientWithLease(client, id, time);
    }

    @Override
    public void close() {
        client.close();
    }

    /** A lost lease shows in the next request that uses it. */
    private static final class IgnoredRenewals implements StreamObserver<LeaseKeepAliveResponse> {
        @Override
        public void onNext(LeaseKeepAliveResponse alive) {}

        @Override
        public void onError(Throwable why) {}

        @Override
        public void onCompleted() {}
    }
}
