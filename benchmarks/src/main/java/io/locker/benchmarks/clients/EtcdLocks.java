package io.locker.benchmarks.clients;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Lock;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;

/** etcd's own lock service, at which others can wait. */
final class EtcdLocks implements ComparedClient {
    /** Far longer than any answer takes. */
    private static final int PATIENCE_SECONDS = 30;

    private final EtcdClientWithLease lease;

    EtcdLocks(EtcdClientWithLease lease) {
        this.lease = lease;
    }

    @Override
    public ComparedLock lock(String name) {
        Lock service = lease.client().getLockClient();
        return new ComparedLock() {
            private ByteSequence key = ByteSequence.EMPTY;

            @Override
            public void acquire() throws Exception {
                key = service.lock(ByteSequence.from(name, StandardCharsets.UTF_8), lease.id())
                        .get(PATIENCE_SECONDS, TimeUnit.SECONDS)
                        .getKey();
            }

            @Override
            public void release() throws Exception {
                var _ = service.unlock(key).get(PATIENCE_SECONDS, TimeUnit.SECONDS);
            }
        };
    }

    /** To etcd, all threads with the same lease are one holder. */
    @Override
    public ComparedClient forOneThread() throws Exception {
        return new EtcdLocks(EtcdClientWithLease.grant(lease.client(), lease.time()));
    }

    @Override
    public void close() {
        lease.close();
    }
}
