package io.locker.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Holds up the timers of the whole process. */
@Isolated
final class PauseFreeTimeTest {
    private final TimeSource time = PauseFreeTime.INSTANCE;

    @Test
    void theClockStopsWhileATimerHoldsUpTheOthers() throws Exception {
        assertThat(Await.get(holdUpTimers())).isLessThan(Duration.ofMillis(200));
    }

    @Test
    void aConditionIsWatchedByThisClock() throws Exception {
        CompletableFuture<Duration> heldUp = holdUpTimers();
        long begin = time.nanos();

        Await.always(Duration.ofMillis(300), "nothing", () -> true);

        assertThat(Duration.ofNanos(time.nanos() - begin)).isGreaterThanOrEqualTo(Duration.ofMillis(300));
        Await.get(heldUp);
    }

    /** Blocks the timers for 400 ms, and tells how far the clock went meanwhile. */
    private CompletableFuture<Duration> holdUpTimers() {
        CompletableFuture<Duration> passed = new CompletableFuture<>();
        time.at(time.nanos(), () -> {
            long before = time.nanos();
            TimeSource real = TimeSource.system();
            real.await(real.nanos() + Duration.ofMillis(400).toNanos(), passed);
            passed.complete(Duration.ofNanos(time.nanos() - before));
        });
        return passed;
    }
}
