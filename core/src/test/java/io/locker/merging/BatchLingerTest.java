package io.locker.merging;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.spi.TimeSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class BatchLingerTest {
    private final List<Long> delays = new ArrayList<>();
    private final BatchLinger linger = new BatchLinger(new RecordingTime());
    private long now;
    private int comeMeanwhile;
    private boolean endedEarly;

    private final class RecordingTime implements TimeSource {
        @Override
        public long nanos() {
            return now;
        }

        @Override
        public Timer at(long atNanos, Runnable task) {
            throw new AssertionError("A linger needs no timer.");
        }

        @Override
        public boolean await(long atNanos, CompletableFuture<?> done) {
            delays.add(atNanos - now);
            for (int i = 0; i < comeMeanwhile; i++) {
                linger.submitted();
            }
            endedEarly = done.isDone();
            return endedEarly;
        }
    }

    private void round(long nanos, int answered) {
        now += nanos;
        for (int i = 0; i < answered; i++) {
            linger.answered();
        }
        linger.await();
    }

    @Test
    void theDelayIsHalfTheLastBatchsTimeUpToOneMillisecond() {
        round(400_000, 1);
        round(60_000_000, 1);

        assertThat(delays).containsExactly(200_000L, 1_000_000L);
    }

    @Test
    void endsWhenAllAnsweredCallersHaveSubmittedAgain() {
        comeMeanwhile = 2;

        round(400_000, 3);
        assertThat(endedEarly).isFalse();
        round(400_000, 2);
        assertThat(endedEarly).isTrue();
    }

    @Test
    void doesNotDelayAFirstOperation() {
        linger.submitted();
        round(400_000, 0);

        assertThat(delays).isEmpty();
    }
}
