package io.locker.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.statemachine.Command;
import io.locker.statemachine.LockTable;
import io.locker.statemachine.StateMachineLimits;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class SessionExpiryTrackerTest {
    private static final long NOW = TimeUnit.DAYS.toNanos(30);

    private final LockTable table = new LockTable(1_000_000, StateMachineLimits.defaults());
    private final SessionExpiryTracker watch = new SessionExpiryTracker();

    private List<Command> overdueAfter(long leaseMicros, long nanos) {
        table.apply(2_000_000, new Command.OpenSession("s", "tests", leaseMicros));
        watch.begin(table, NOW);
        return watch.overdue(table, NOW + nanos, 0, 1);
    }

    @Test
    void aSessionThatWasSilentForItsLeaseIsOverdue() {
        assertThat(overdueAfter(5_000_000, TimeUnit.SECONDS.toNanos(5))).hasSize(1);
    }

    @Test
    void aSessionThatWasSilentForLessIsNotOverdue() {
        assertThat(overdueAfter(5_000_000, TimeUnit.SECONDS.toNanos(4))).isEmpty();
    }

    @Test
    void aSessionWithTheMaximumLeaseStaysAlive() {
        assertThat(overdueAfter(Long.MAX_VALUE, TimeUnit.DAYS.toNanos(365))).isEmpty();
    }
}
