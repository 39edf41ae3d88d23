package io.locker.internal.failure;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BackoffTest {
    @Test
    void theDelayDoublesUpToTheMaximumAndNeverOverflows() {
        assertThat(IntStream.of(0, 1, 2, 3, 4, 64, 65, Integer.MAX_VALUE).mapToLong(new Backoff(20, 100)::delay))
                .containsExactly(0L, 20L, 40L, 80L, 100L, 100L, 100L, 100L);
    }
}
