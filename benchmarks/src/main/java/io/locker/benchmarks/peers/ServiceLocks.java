package io.locker.benchmarks.peers;

import io.locker.benchmarks.lab.BenchmarkedLock;
import io.locker.benchmarks.server.ComparedClientKind;
import io.locker.benchmarks.server.ComparedLockClient;
import java.net.URI;

/**
 * The usual lock of etcd or ZooKeeper, with a lease of 30 s.
 *
 * @param client the client that the benchmark {@code server} also uses
 */
record ServiceLocks(ComparedLockClient client) implements ComparedLocks {

    static ServiceLocks open(ComparedClientKind kind, String address) throws Exception {
        return new ServiceLocks(kind.open(URI.create(address).getAuthority()));
    }

    @Override
    public BenchmarkedLock lock(String name) {
        return client.section(name);
    }

    @Override
    public void close() {
        client.close();
    }
}
