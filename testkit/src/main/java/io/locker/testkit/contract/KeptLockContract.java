package io.locker.testkit.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.locker.LockerOptions;
import io.locker.api.DistributedLock;
import io.locker.api.FencingToken;
import io.locker.api.Hold;
import io.locker.api.LockInfo;
import io.locker.api.Release;
import io.locker.spi.Capability;
import io.locker.statemachine.ClaimOrigin;
import io.locker.testkit.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Locks that a client keeps between its holds. */
abstract class KeptLockContract extends ContractPart {
    private static final int RECALL_TRIES = 5;

    private static final Duration LEARNING = Duration.ofSeconds(5);
    private static final Duration QUICK = Duration.ofMillis(25);

    /**
     * Takes the lock until a hold borrows a kept grant. A client keeps nothing where the backend answers slowly, and
     * only that skips the test.
     */
    private Hold takeKept(DistributedLock lock) throws InterruptedException {
        fixture().requires(Capability.FIFO, Capability.PUSH);
        long begin = System.nanoTime();
        long last = begin;
        int quickInARow = 0;
        Hold hold = lock.acquire();
        while (hold.token().handOver() == 0) {
            hold.close();
            long now = System.nanoTime();
            quickInARow = now - last < QUICK.toNanos() ? quickInARow + 1 : 0;
            last = now;
            assertThat(quickInARow).as("quick cycles in a row without keeping").isLessThan(100);
            assumeTrue(now - begin < LEARNING.toNanos(), "The machine is too busy for kept locks.");
            hold = lock.acquire();
        }
        return hold;
    }

    @Test
    @RunsOnEveryBackend
    void aTryRecallsAKeptLock() throws Exception {
        DistributedLock other = lockOf(fixture().client("other"));
        other.acquire().close();

        // A try gives up on a keeper that answers slowly, which a stall can cause once but hardly each time.
        for (int attempt = 0; attempt < RECALL_TRIES; attempt++) {
            Hold kept = takeKept(lockOf(keeper()));
            kept.close();
            long begin = System.nanoTime();
            try (Hold next = other.tryAcquire().orElse(null)) {
                if (next != null) {
                    assertThat(next.token()).isGreaterThan(kept.token());
                    return;
                }
            }
            Duration took = Duration.ofNanos(System.nanoTime() - begin);
            assertThat(took).as("the wait for the keeper").isGreaterThan(Duration.ofMillis(ClaimOrigin.RECALL_MILLIS));
        }
        throw new Await.OutOfTime("No try recalled the kept lock. tries=" + RECALL_TRIES, null);
    }

    @Test
    void aKeptLockInUseExcludesOthers() throws Exception {
        DistributedLock other = lockOf(fixture().client("other"));
        Hold kept = takeKept(lockOf(keeper()));

        assertThat(other.inspect().holders()).singleElement().matches(LockInfo.Holder::isKept);
        assertThat(other.tryAcquire()).isEmpty();

        assertThat(kept.release()).isEqualTo(Release.RELEASED);
    }

    @Test
    void anUnusedKeptLockIsGivenBack() throws Exception {
        DistributedLock lock = lockOf(keeper());

        takeKept(lock).close();

        Await.until("the lock is free", () -> lock.inspect().isFree());
    }

    @Test
    void threadsHoldAKeptLockOneByOneWithRisingTokens() throws Exception {
        DistributedLock lock = lockOf(keeper());
        AtomicLong last = new AtomicLong();
        List<CompletableFuture<Boolean>> threads = new ArrayList<>();
        takeKept(lock).close();

        for (int i = 0; i < 4; i++) {
            threads.add(fixture().start(() -> holdOften(lock, last)));
        }

        for (CompletableFuture<Boolean> thread : threads) {
            assertThat(Await.get(thread)).isTrue();
        }
    }

    /** Says whether each hold found the token of an earlier one, and was alone. A negative token marks a hold. */
    private static boolean holdOften(DistributedLock lock, AtomicLong last) throws InterruptedException {
        boolean inOrder = true;
        for (int i = 0; i < FencingToken.STEP; i++) {
            try (Hold hold = lock.acquire()) {
                long token = hold.token().value();
                long before = last.getAndSet(-token);
                inOrder &= before >= 0 && before < token && last.compareAndSet(-token, token);
            }
        }
        return inOrder;
    }

    private LockSubject.Client keeper() {
        return fixture()
                .client(LockerOptions.defaults()
                        .withHolder("keeper")
                        .withLease(ContractFixture.LONG_LEASE)
                        .withKeptLocks(true));
    }
}
