package io.locker.internal.concurrent;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ThrottleTest {
    @Test
    void theFirstMessagePassesAndThenOnePerInterval() {
        Throttle throttle = new Throttle(Duration.ofNanos(10));

        assertThat(LongStream.range(-5, 20).filter(throttle::tryAcquire)).containsExactly(-5L, 5L, 15L);
    }
}
