package io.locker.internal.work;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.AcquireOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.Hold;
import io.locker.api.LockLostException;
import io.locker.api.Loss;
import io.locker.api.OwnedShard;
import io.locker.api.ShardListener;
import io.locker.testkit.Await;
import io.locker.testkit.SkippingTime;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** What a client that is closed does with its locks while Locker runs work under some of them. */
@ParameterizedClass
@ValueSource(strings = {"memory:", "memory-log:"})
class ClosingUnderWorkTest {
    private static final Duration LEASE = Duration.ofHours(12);
    private static final Duration REQUEST_TIMEOUT = Duration.ofMinutes(5);

    private final SkippingTime time = new SkippingTime();
    private final CompletableFuture<Boolean> mayEnd = new CompletableFuture<>();
    private final Locker locker;
    private final Locker other;

    ClosingUnderWorkTest(String scheme) {
        String address = scheme + UUID.randomUUID();
        LockerOptions options =
                LockerOptions.defaults().withRequestTimeout(REQUEST_TIMEOUT).withTime(time);
        locker = Locker.open(address, options.withLease(LEASE));
        other = Locker.open(address, options.withLease(LEASE.multipliedBy(100)));
    }

    @AfterEach
    void close() {
        mayEnd.complete(true);
        locker.close();
        other.close();
    }

    private boolean isTaken(String name) {
        return !other.lock(name).inspect().holders().isEmpty();
    }

    /** Starts a body that no interrupt ends, and returns the future of what its caller gets. */
    private CompletableFuture<Throwable> startStubbornBody(AcquireOptions options) {
        CompletableFuture<Hold> began = new CompletableFuture<>();
        CompletableFuture<Throwable> thrown = new CompletableFuture<>();
        Thread.startVirtualThread(() -> {
            try {
                locker.lock("work").run(options, hold -> {
                    began.complete(hold);
                    mayEnd.join();
                });
            } catch (InterruptedException | RuntimeException e) {
                thrown.complete(e);
            }
        });
        Await.until("the body runs", began::isDone);
        return thrown;
    }

    private void closeAndOutwait() {
        Thread closing = Thread.startVirtualThread(locker::close);
        Await.until("close has returned", () -> {
            time.skip(REQUEST_TIMEOUT.dividedBy(5));
            return !closing.isAlive();
        });
    }

    @Test
    void withoutRunningWorkAllLocksAreReleasedAtOnce() throws Exception {
        locker.lock("done").run(Hold::check);
        Hold hold = locker.lock("held").acquire();

        locker.close();

        assertThat(isTaken("held")).isFalse();
        assertThat(Await.loss(hold).reason()).isEqualTo(Loss.Reason.CLOSED);
    }

    @Test
    void closeWaitsForABodyThatRespondsToItsInterrupt() {
        CompletableFuture<Boolean> began = new CompletableFuture<>();
        locker.election("work").join("leader", _ -> {
            began.complete(true);
            new CountDownLatch(1).await();
        });
        Await.until("the body runs", began::isDone);

        locker.close();

        assertThat(isTaken("work")).isFalse();
    }

    @Test
    void aBodyKeepsItsLockForLongerThanALease() throws Exception {
        CompletableFuture<Throwable> thrown = startStubbornBody(AcquireOptions.defaults());
        closeAndOutwait();
        CompletableFuture<Hold> next = other.lock("work").acquireAsync();

        for (int step = 0; step < 48; step++) {
            time.skip(LEASE.dividedBy(24));
            Await.always(Duration.ofMillis(10), "the next holder waits", () -> !next.isDone());
        }
        mayEnd.complete(true);

        assertThat(Await.get(next).isValid()).isTrue();
        assertThat(Await.get(thrown))
                .isInstanceOfSatisfying(
                        LockLostException.class,
                        lost -> assertThat(lost.loss().reason()).isEqualTo(Loss.Reason.CLOSED));
    }

    @Test
    void otherHoldsAndWaitersDoNotWaitForABody() throws Exception {
        CompletableFuture<?> _ = startStubbornBody(AcquireOptions.defaults());
        locker.lock("idle").acquire();
        other.lock("busy").acquire();
        CompletableFuture<Hold> waiter = locker.lock("busy").acquireAsync();
        CompletableFuture<Hold> behindBody = locker.lock("work").acquireAsync();
        Await.until(
                "the claim is queued",
                () -> !other.lock("busy").inspect().waiters().isEmpty());

        closeAndOutwait();

        assertThatThrownBy(() -> Await.get(waiter)).hasCauseInstanceOf(BackendUnavailableException.class);
        assertThatThrownBy(() -> Await.get(behindBody)).isNotInstanceOf(Await.OutOfTime.class);
        Await.until(
                "the other claims have ended",
                () -> !isTaken("idle") && other.lock("busy").inspect().waiters().isEmpty());
        assertThat(isTaken("work")).isTrue();
        assertThatThrownBy(() -> locker.lock("new").acquire()).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void maxHoldStillEndsTheHold() {
        CompletableFuture<?> _ = startStubbornBody(AcquireOptions.defaults().maxHold(LEASE.dividedBy(2)));
        closeAndOutwait();
        assertThat(isTaken("work")).isTrue();

        time.skip(LEASE.dividedBy(2));

        Await.until(Await.SOON, "the lock is free", () -> !isTaken("work"));
    }

    @Test
    void aShardListenerThatClosesItsClientDoesNotWaitForItself() {
        CompletableFuture<Boolean> closed = new CompletableFuture<>();
        locker.shards("feed", 1).join("member", new ShardListener() {
            @Override
            public void gained(OwnedShard shard) {
                locker.close();
                closed.complete(true);
            }

            @Override
            public void lost(OwnedShard shard) {}
        });

        Await.until("the shard is free", () -> closed.isDone() && !isTaken("feed/shards/0"));
    }

    @Test
    void aBodyMayCloseItsClientAndKeepsItsLockUntilItEnds() {
        assertThatThrownBy(() -> locker.lock("work").supply(_ -> {
                    locker.close();
                    return isTaken("work");
                }))
                .isInstanceOfSatisfying(
                        LockLostException.class,
                        lost -> assertThat(lost.result()).isEqualTo(true));

        assertThat(Thread.interrupted()).isFalse();
        assertThat(isTaken("work")).isFalse();
    }
}
