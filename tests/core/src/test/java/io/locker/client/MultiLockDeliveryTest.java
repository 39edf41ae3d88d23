package io.locker.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.AcquireOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.MultiHold;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** What a multi-lock does if it loses a lock after all were granted, while it starts their hold times. */
final class MultiLockDeliveryTest {
    private static final Duration MAX_HOLD = Duration.ofHours(2);
    private static final AcquireOptions OPTIONS = AcquireOptions.defaults().maxHold(MAX_HOLD);

    @Test
    void aCallWithTimeLeftTakesTheLocksAgain() throws Exception {
        PausingTime time = new PausingTime(Duration.ofMinutes(5));
        try (Locker locker = open(time);
                MultiHold both = locker.all("a", "b").acquire(OPTIONS)) {
            assertThat(time.skipped).isPositive();
            assertThat(both.isValid()).isTrue();
        }
    }

    @Test
    void aCallFailsIfTheMaximumHoldTimeIsAlreadyOver() {
        try (Locker locker = open(new PausingTime(MAX_HOLD))) {
            assertThatThrownBy(() -> locker.all("a", "b").acquire(OPTIONS))
                    .isInstanceOf(BackendUnavailableException.class)
                    .hasMessageContaining("lost before the call could return");
        }
    }

    private static Locker open(TimeSource time) {
        return Locker.open(
                "memory:" + UUID.randomUUID(), LockerOptions.defaults().withTime(time));
    }

    /** Jumps ahead once, when the first timer for a maximum hold time is set. */
    private static final class PausingTime implements TimeSource {
        private final Duration pause;
        private volatile long skipped;

        PausingTime(Duration pause) {
            this.pause = pause;
        }

        @Override
        public long nanos() {
            return TimeSource.system().nanos() + skipped;
        }

        @Override
        public Timer at(long atNanos, Runnable task) {
            if (atNanos - nanos() > MAX_HOLD.toNanos() / 2 && atNanos - nanos() <= MAX_HOLD.toNanos()) {
                skipped = pause.toNanos();
            }
            return TimeSource.system().at(atNanos - skipped, task);
        }
    }
}
