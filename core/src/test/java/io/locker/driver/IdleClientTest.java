package io.locker.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.Hold;
import io.locker.memory.VirtualTime;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** A client without claims stops using its store. */
final class IdleClientTest {
    private static final Duration STEP = Duration.ofSeconds(20);

    private final VirtualTime time = new VirtualTime();
    private final ObservedStore store = new ObservedStore(time);

    /** The lease is long, so that no session expires however far the test clock runs ahead of the client's threads. */
    private final LockerOptions options = LockerOptions.defaults()
            .withTime(time)
            .withLease(Duration.ofDays(2))
            .withKeptLocks(false);

    @AutoClose
    private final Locker locker = Locker.using(store.backend(), options);

    private void advanceUntilCalled(String method, int times) {
        ObservedStore.await(() -> {
            time.advance(STEP);
            return store.calls(method) >= times;
        });
    }

    private void advance(int steps, Duration step) {
        for (int i = 0; i < steps; i++) {
            time.advance(step);
            LockSupport.parkNanos(5_000_000); // lets the client's threads run what became due
        }
    }

    @Test
    void sendsNothingWhileIdleAndThenAcquiresAtTheFirstTry() throws Exception {
        Hold first = locker.lock("a").acquire();
        first.close();
        advanceUntilCalled("suspend", 1);
        assertThat(store.calls("close")).isOne();

        List<String> calls = new CopyOnWriteArrayList<>();
        store.beforeCall = calls::add;
        advance(48, Duration.ofHours(1));
        assertThat(calls).isEmpty();

        try (Hold second = locker.lock("a").tryAcquire().orElseThrow()) {
            assertThat(second.token()).isGreaterThan(first.token());
            assertThat(store.calls("open")).isEqualTo(2);
            advanceUntilCalled("names", store.calls("names") + 1);
        }
    }

    @Test
    void suspendsAStoreThatItNeverUsedAndAgainAfterEachRead() {
        advanceUntilCalled("suspend", 1);
        assertThat(locker.lock("a").inspect().isFree()).isTrue();
        advanceUntilCalled("suspend", 2);
        assertThat(store.calls("open")).isZero();
    }

    @Test
    void suspendsOnRequestUnlessItHoldsALock() throws Exception {
        try (Hold hold = locker.lock("a").acquire()) {
            assertThat(locker.suspend()).isFalse();
            assertThat(hold.isValid()).isTrue();
            assertThat(store.calls("close") + store.calls("suspend")).isZero();
        }

        assertThat(locker.suspend()).isTrue();
        assertThat(store.calls("close")).isOne();
        assertThat(store.calls("suspend")).isOne();
        assertThat(locker.lock("a").tryAcquire()).isPresent();
    }

    @Test
    void sendsNothingOnceSuspendedDuringAnOutage() throws Exception {
        Hold hold = locker.lock("a").acquire();
        store.beforeCall = method -> {
            if (method.equals("beat") || method.equals("close")) {
                throw new BackendUnavailableException("The store is down.", null);
            }
        };
        time.advance(Duration.ofDays(3));
        advanceUntilCalled("close", 5);
        assertThat(hold.isValid()).isFalse();

        assertThat(locker.suspend()).isTrue();

        int attempts = store.calls("close");
        advance(10, STEP);
        assertThat(store.calls("close")).isEqualTo(attempts);
        store.beforeCall = method -> {};
        assertThat(locker.lock("b").tryAcquire()).isPresent();
    }

    @Test
    void stopsClosingALostSessionOnceANewOneIsOpen() throws Exception {
        Hold lost = locker.lock("a").acquire();
        store.beforeCall = method -> {
            if (method.equals("close")) {
                throw new BackendUnavailableException("The store cannot close sessions.", null);
            }
        };
        time.advance(Duration.ofDays(3));
        advanceUntilCalled("close", 5);
        assertThat(lost.isValid()).isFalse();

        try (Hold hold = locker.lock("b").acquire()) {
            int attempts = store.calls("close");
            advance(30, STEP);

            assertThat(store.calls("close") - attempts)
                    .as("last attempts, and one in flight")
                    .isLessThanOrEqualTo(4);
            assertThat(hold.isValid()).isTrue();
        } finally {
            store.beforeCall = method -> {};
        }
    }

    @Test
    void staysActiveWhileItHoldsALock() throws Exception {
        try (Hold hold = locker.lock("a").acquire()) {
            advance(30, STEP);
            assertThat(hold.isValid()).isTrue();
            assertThat(store.calls("close") + store.calls("suspend")).isZero();
        }
    }

    @Test
    void staysActiveWhileItWaitsForALock() throws Exception {
        try (Locker other = Locker.open(store.address, options)) {
            Hold blocker = other.lock("a").acquire();
            CompletableFuture<Hold> waiter = locker.lock("a").acquireAsync();
            ObservedStore.await(() -> store.calls("post") > 0);
            advance(30, STEP);
            assertThat(store.calls("close") + store.calls("suspend")).isZero();
            blocker.close();
            ObservedStore.await(() -> {
                time.advance(Duration.ofSeconds(1));
                return waiter.isDone();
            });
            assertThat(waiter.join().isValid()).isTrue();
        }
    }
}
