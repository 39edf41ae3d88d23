package io.locker.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.AcquireOptions;
import io.locker.api.Hold;
import io.locker.api.LockMode;
import io.locker.api.Loss;
import io.locker.api.Release;
import io.locker.hold.ClientHold;
import io.locker.hold.LeakDetectingHold;
import io.locker.spi.TimeSource;
import io.locker.testkit.Await;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Something happens to a grant in the middle of a change of mode or a release. */
final class ConversionRaceTest {
    private static final Duration MAX_HOLD = Duration.ofDays(1);

    private final String address = "memory:" + UUID.randomUUID();
    private final AtomicReference<Runnable> betweenHolds = new AtomicReference<>(() -> {});
    private final AtomicReference<Runnable> duringCheck = new AtomicReference<>(() -> {});
    private volatile @Nullable Thread checking;
    private final LockerOptions options = LockerOptions.defaults().withTime(new HookedClock());
    private final Locker client = Locker.open(address, options);
    private final Locker other = Locker.open(address, options);

    /**
     * Stands still, and runs the hooks when a hold checks its validity, or cancels the timer of its maximum hold time.
     */
    private final class HookedClock implements TimeSource {
        @Override
        public long nanos() {
            if (Thread.currentThread().equals(checking)) {
                duringCheck.getAndSet(() -> {}).run();
            }
            return 0;
        }

        @Override
        public Timer at(long atNanos, Runnable task) {
            return atNanos == MAX_HOLD.toNanos()
                    ? () -> betweenHolds.getAndSet(() -> {}).run()
                    : TimeSource.system().at(System.nanoTime() + (atNanos > 0 ? MAX_HOLD.toNanos() : 0), task);
        }
    }

    @AfterEach
    void closeTheClients() {
        client.close();
        other.close();
    }

    private Hold acquire(Duration atLeast) throws InterruptedException {
        return client.lock("x")
                .update()
                .acquire(AcquireOptions.defaults().maxHold(MAX_HOLD).holdAtLeast(atLeast));
    }

    private Hold convert(Hold hold, LockMode mode, Runnable meanwhile) throws InterruptedException {
        betweenHolds.set(meanwhile);
        return mode == LockMode.EXCLUSIVE ? hold.upgrade() : hold.downgrade(mode);
    }

    @ParameterizedTest
    @EnumSource(names = {"EXCLUSIVE", "SHARED"})
    void aCloseReachesTheNewHold(LockMode mode) throws Exception {
        Hold changed = convert(acquire(Duration.ZERO), mode, client::close);

        assertThat(changed.isValid()).isFalse();
        assertThat(Await.loss(changed).reason()).isEqualTo(Loss.Reason.CLOSED);
    }

    @ParameterizedTest
    @EnumSource(names = {"EXCLUSIVE", "SHARED"})
    void aBreakReachesTheNewHold(LockMode mode) throws Exception {
        Hold changed =
                convert(acquire(Duration.ZERO), mode, () -> client.lock("x").breakHolds("test"));

        assertThat(changed.isValid()).isFalse();
        assertThat(Await.loss(changed).reason()).isEqualTo(Loss.Reason.BROKEN);
    }

    @ParameterizedTest
    @EnumSource(names = {"EXCLUSIVE", "SHARED"})
    void theNewHoldHearsOfAWaiter(LockMode mode) throws Exception {
        Hold changed =
                convert(acquire(Duration.ZERO), mode, () -> client.lock("x").takeTicket());

        AtomicBoolean contended = new AtomicBoolean();
        changed.onContended(() -> contended.set(true));
        Await.until(Await.SOON, "the new hold is contended", contended::get);
    }

    @ParameterizedTest
    @EnumSource(names = {"EXCLUSIVE", "SHARED"})
    void aCloseKeepsTheMinimumHoldTime(LockMode mode) throws Exception {
        convert(acquire(Duration.ofHours(1)), mode, client::close).close();

        assertThat(other.lock("x").tryAcquire()).isEmpty();
    }

    private void assertRefusedAfter(Runnable release, Hold hold, LockMode mode) {
        duringCheck.set(release);
        Future<Hold> changed = InterceptedBackend.start(() -> {
            checking = Thread.currentThread();
            return convert(hold, mode, () -> {});
        });

        assertThatThrownBy(() -> Await.get(changed)).hasMessageContaining("The hold was released.");
        assertThat(hold.release()).isEqualTo(Release.RELEASED);
    }

    @ParameterizedTest
    @EnumSource(names = {"EXCLUSIVE", "SHARED"})
    void aChangeThatAReleaseHasOvertakenEnds(LockMode mode) throws Exception {
        Hold hold = acquire(Duration.ZERO);
        assertRefusedAfter(hold::close, hold, mode);
    }

    @ParameterizedTest
    @EnumSource(names = {"EXCLUSIVE", "SHARED"})
    void aChangeDoesNotTurnAQueuedReleaseIntoALoss(LockMode mode) throws Exception {
        Hold hold = acquire(Duration.ZERO);
        ClientHold inner = (ClientHold) ((LeakDetectingHold) hold).delegate();
        assertRefusedAfter(() -> inner.endBy(unsent -> {}), hold, mode);
    }

    @Test
    void aCloseDuringAReleaseKeepsTheMinimumHoldTime() throws Exception {
        Hold hold = acquire(Duration.ofHours(1));
        betweenHolds.set(client::close);
        hold.close();

        assertThat(other.lock("x").tryAcquire()).isEmpty();
    }
}
