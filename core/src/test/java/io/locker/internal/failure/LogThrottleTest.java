package io.locker.internal.failure;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class LogThrottleTest {
    @Test
    void theFirstMessagePassesAndThenOnePerInterval() {
        LogThrottle throttle = new LogThrottle(Duration.ofNanos(10));

        assertThat(LongStream.range(-5, 20).filter(throttle::tryAcquire)).containsExactly(-5L, 5L, 15L);
    }
}
