package io.locker.client;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.Hold;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class ReplacedSessionTest {
    private static final String ADDRESS = "memory:replaced-session";
    private static final LockerOptions PATIENT =
            LockerOptions.defaults().withLease(Duration.ofHours(1)).withRequestTimeout(Duration.ofMinutes(5));

    /** A process that has just woken up: its clock has jumped, and no timer has run yet. */
    private static final class ClockWithoutTimers implements TimeSource {
        private volatile long now;

        @Override
        public long nanos() {
            return now;
        }

        @Override
        public Timer at(long atNanos, Runnable task) {
            return () -> {};
        }
    }

    @Test
    void itsWaitersAreToldWhenTheClientCloses() throws Exception {
        ClockWithoutTimers clock = new ClockWithoutTimers();
        try (Locker other = Locker.open(ADDRESS, PATIENT)) {
            Hold hold = other.lock("orders").acquire();
            CompletableFuture<Hold> turn;
            try (Locker paused = Locker.open(ADDRESS, PATIENT.withTime(clock))) {
                turn = paused.lock("orders").takeTicket().onTurn();
                clock.now = Duration.ofHours(2).toNanos();
                paused.lock("another").acquire().close();
            }

            assertThatThrownBy(() -> turn.get(60, TimeUnit.SECONDS))
                    .hasCauseInstanceOf(BackendUnavailableException.class);
            hold.close();
        }
    }
}
