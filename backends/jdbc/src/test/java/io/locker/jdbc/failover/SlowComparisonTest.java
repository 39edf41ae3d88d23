package io.locker.jdbc.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.memory.VirtualTime;
import io.locker.testkit.Await;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A write meets another server, and the comparison that follows must fit into the write's request timeout. */
final class SlowComparisonTest implements ServerRecordStore {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private final VirtualTime time = new VirtualTime();
    private final FailoverPause pause = new FailoverPause(this, null, TIMEOUT, time);
    private Duration timeOfReplacement = Duration.ZERO;
    private volatile String stored = "";
    private int writes;

    @Test
    void theWriteIsRepeatedAfterAQuickComparison() {
        write(Duration.ZERO);

        assertThat(writes).isEqualTo(2);
    }

    @Test
    void theWriteIsNotRepeatedAfterASlowComparison() {
        timeOfReplacement = TIMEOUT.minusMillis(1);

        assertThatExceptionOfType(BackendUnavailableException.class).isThrownBy(() -> write(Duration.ZERO));
        assertThat(writes).isOne();
        assertThat(stored).isNotEmpty();
    }

    @Test
    void aSlowWriteIsNotRepeatedButStillStartsTheComparison() {
        assertThatExceptionOfType(BackendUnavailableException.class).isThrownBy(() -> write(TIMEOUT.minusMillis(1)));

        assertThat(writes).isOne();
        Await.until("the server is recorded", () -> !stored.isEmpty());
    }

    private void write(Duration takes) {
        pause.writeAll(List.of(), () -> {
            time.advance(takes);
            if (++writes == 1) {
                throw new BackendUnavailableException("The server has changed.", null);
            }
            return List.of();
        });
    }

    @Override
    public Reading read() {
        return new Reading(new Server("a/1", "a", false), "true", stored, 0, 1);
    }

    @Override
    public void replace(Reading reading, String record) {
        stored = record;
        time.advance(timeOfReplacement);
    }

    @Override
    public boolean isUnmetCondition(LockException failure) {
        return true;
    }
}
