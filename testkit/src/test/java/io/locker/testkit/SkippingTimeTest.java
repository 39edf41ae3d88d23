package io.locker.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

final class SkippingTimeTest {
    private static final long HOUR = Duration.ofHours(1).toNanos();

    private final SkippingTime time = new SkippingTime();
    private final List<Integer> rung = new CopyOnWriteArrayList<>();

    private TimeSource.Timer ringAfter(int hours) {
        return time.at(time.nanos() + hours * HOUR, () -> rung.add(hours));
    }

    @Test
    void aSkipRingsOnlyTheTimersThatAreDueAndNotCancelled() {
        ringAfter(1).cancel();
        ringAfter(2);
        ringAfter(4);

        time.skip(Duration.ofHours(3));
        ringAfter(0);

        Await.until("two timers ring", () -> rung.size() >= 2);
        assertThat(rung).containsExactly(2, 0);
    }

    @Test
    void aTimerThatASkipAlmostReachesRingsByItself() {
        long begin = time.nanos();
        ringAfter(1);

        time.skip(Duration.ofHours(1).minusMillis(50));

        Await.until("the timer rings", () -> !rung.isEmpty());
        assertThat(time.nanos() - begin).isGreaterThanOrEqualTo(HOUR);
    }
}
