package io.locker.versioned;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.BackendUnavailableException;
import io.locker.memory.VirtualTime;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Whether a call may write again, and how, after a write has taken most of its time. */
final class LatencyTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final long QUICK = Duration.ofMillis(10).toNanos();
    private static final long SLOW = Duration.ofSeconds(3).toNanos();

    private final Latency latency = new Latency(TIMEOUT);
    private final Deadline rest = new Deadline(new Timing(new VirtualTime(), TIMEOUT, false), TIMEOUT.minusNanos(SLOW));

    @Test
    void itMayAfterAPauseHasDelayedAllWritesInFlight() {
        latency.writeTook(SLOW, QUICK);
        latency.writeTook(SLOW, QUICK);

        assertThatNoException().isThrownBy(() -> latency.requireTimeToWrite(rest));
    }

    @Test
    void onlyTwoSlowWritesInSuccessionMakeACallReadFirst() {
        latency.readTook(QUICK);
        latency.writeTook(SLOW, QUICK);
        assertThat(latency.favoursReading()).isFalse();

        latency.writeTook(SLOW, latency.lastWrite());
        assertThat(latency.favoursReading()).isTrue();
    }

    @Test
    void itMayNotAfterTwoSlowWritesInSuccession() {
        latency.writeTook(SLOW, QUICK);
        latency.writeTook(SLOW, latency.lastWrite());

        assertThatThrownBy(() -> latency.requireTimeToWrite(rest)).isInstanceOf(BackendUnavailableException.class);
    }
}
