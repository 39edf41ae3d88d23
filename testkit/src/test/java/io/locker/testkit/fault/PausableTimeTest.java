package io.locker.testkit.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.spi.TimeSource;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A timer that stays set keeps its task, and with it a finished hold, in memory until it is due. */
final class PausableTimeTest {
    private final List<Runnable> timers = new ArrayList<>();

    private final PausableTime time = new PausableTime(new TimeSource() {
        @Override
        public long nanos() {
            return 0;
        }

        @Override
        public Timer at(long atNanos, Runnable task) {
            timers.add(task);
            return () -> timers.remove(task);
        }
    });

    @Test
    void cancellingATimerCancelsItOnTheInnerClock() {
        TimeSource.Timer timer = time.at(1_000, () -> {});
        assertThat(timers).hasSize(1);

        timer.cancel();

        assertThat(timers).isEmpty();
    }

    @Test
    void aTimerCancelledDuringAPauseIsNotSetAgain() {
        TimeSource.Timer timer = time.at(0, () -> {});
        time.pause();
        timers.remove(0).run();

        timer.cancel();
        time.resume();

        assertThat(timers).isEmpty();
    }
}
