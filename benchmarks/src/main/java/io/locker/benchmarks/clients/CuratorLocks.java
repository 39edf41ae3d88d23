package io.locker.benchmarks.clients;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMultiLock;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.state.ConnectionState;
import org.apache.curator.retry.ExponentialBackoffRetry;
import org.apache.curator.retry.RetryForever;

/** Curator's {@link InterProcessMutex}. A hold counts as valid until Curator reports the session as lost. */
final class CuratorLocks implements ComparedClient {
    private static final int RETRY_MILLIS = 20;

    private final CuratorFramework client;
    private final AtomicInteger losses = new AtomicInteger();

    private CuratorLocks(CuratorFramework client) {
        this.client = client;
    }

    /** Curator has no default retry policy; the exponential one is that of its manual. */
    static CuratorLocks open(String hosts, ClientOptions options) {
        CuratorFrameworkFactory.Builder builder = CuratorFrameworkFactory.builder()
                .connectString(hosts)
                .retryPolicy(
                        options.retriesAtOnce()
                                ? new RetryForever(RETRY_MILLIS)
                                : new ExponentialBackoffRetry(1_000, 3));
        options.givenLease().ifPresent(lease -> builder.sessionTimeoutMs((int) lease.toMillis()));
        CuratorLocks locks = new CuratorLocks(builder.build());
        locks.client.getConnectionStateListenable().addListener((source, state) -> {
            if (state == ConnectionState.LOST) {
                locks.losses.incrementAndGet();
            }
        });
        locks.client.start();
        return locks;
    }

    @Override
    public ComparedLock lock(String name) {
        InterProcessMutex mutex = new InterProcessMutex(client, '/' + name);
        return new ComparedLock() {
            private int lossesAtGrant;

            @Override
            public void acquire() throws Exception {
                mutex.acquire();
                lossesAtGrant = losses.get();
            }

            @Override
            public void release() throws Exception {
                mutex.release();
            }

            @Override
            public boolean isValid() {
                return losses.get() == lossesAtGrant;
            }
        };
    }

    @Override
    public ComparedLock multiLock(List<String> names) {
        InterProcessMultiLock all = new InterProcessMultiLock(
                client, names.stream().map(name -> '/' + name).toList());
        return new ComparedLock() {
            @Override
            public void acquire() throws Exception {
                all.acquire();
            }

            @Override
            public void release() throws Exception {
                all.release();
            }
        };
    }

    @Override
    public void close() {
        client.close();
    }
}
