package io.locker.sharding;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.Hold;
import io.locker.api.OwnedShard;
import io.locker.api.Release;
import io.locker.api.ShardListener;
import io.locker.spi.TimeSource;
import java.lang.reflect.Proxy;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(180)
class HeldShardsTest {
    private static final long PATIENCE = TimeUnit.MINUTES.toNanos(1);

    private final CompletableFuture<Boolean> releaseBegun = new CompletableFuture<>();
    private final CompletableFuture<Boolean> mayRelease = new CompletableFuture<>();

    @Test
    void aLeavingMemberBlocksWhileAnotherThreadDropsAShard() throws Exception {
        TimeSource time = TimeSource.system();
        HeldShards held = new HeldShards(time);
        ShardWorkers calls = new ListenerCalls(new IdleListener(), time, new ShardWarnings(time, ""));
        held.add(calls.newWork(new OwnedShard("0", holdWithBlockedRelease())));
        new Thread(held::dropUnstarted).start();
        releaseBegun.get();
        assertThat(calls.awaitReady(PATIENCE)).isTrue();

        boolean returnedEarly = held.awaitDrops(TimeUnit.MILLISECONDS.toNanos(200));
        mayRelease.complete(true);

        assertThat(returnedEarly).isFalse();
        assertThat(held.awaitDrops(PATIENCE)).isTrue();
        assertThat(held.isEmpty()).isTrue();
    }

    /** The listener's check of its validity waits for its release, so that its shard never starts. */
    private Hold holdWithBlockedRelease() {
        Thread test = Thread.currentThread();
        return (Hold) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Hold.class},
                (self, method, arguments) -> switch (method.getName()) {
                    case "isValid" -> Thread.currentThread().equals(test) || releaseBegun.get();
                    case "lost" -> new CompletableFuture<>();
                    case "hashCode" -> 0;
                    case "releaseAsync" -> {
                        releaseBegun.complete(true);
                        mayRelease.get();
                        yield CompletableFuture.completedFuture(Release.RELEASED);
                    }
                    default -> throw new UnsupportedOperationException(method.getName());
                });
    }

    private static final class IdleListener implements ShardListener {
        @Override
        public void gained(OwnedShard shard) {}

        @Override
        public void lost(OwnedShard shard) {}
    }
}
