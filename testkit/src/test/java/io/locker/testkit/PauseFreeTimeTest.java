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
        CompletableFuture<Duration> passed = new CompletableFuture<>();

        time.at(time.nanos(), () -> {
            long before = time.nanos();
            TimeSource real = TimeSource.system();
            boolean unused = real.await(real.nanos() + Duration.ofMillis(400).toNanos(), passed);
            passed.complete(Duration.ofNanos(time.nanos() - before));
        });

        assertThat(Await.get(passed)).isLessThan(Duration.ofMillis(200));
    }
}
