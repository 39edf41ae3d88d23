package io.locker.server.engine;

import static io.locker.server.engine.NodeTestClient.acquire;
import static io.locker.server.engine.NodeTestClient.release;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.statemachine.ClaimId;
import io.locker.statemachine.Command;
import io.locker.statemachine.LockTable;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class QueueStatisticsTest {
    private final LockTable table = new LockTable(0, ServerLimits.TABLE);
    private final QueueWaitRecorder timer = new QueueWaitRecorder();
    private final TableStatisticsCollector scanner = new TableStatisticsCollector();
    private final List<Long> waits = new ArrayList<>();

    @BeforeEach
    void aHoldsAndThreeWait() {
        timer.recordTo(waits::add);
        for (String session : List.of("a", "b", "c", "d")) {
            apply(10, new Command.OpenSession(session, "", 1_000_000));
            apply(10, acquire(session, 1, "z"));
        }
    }

    private void apply(long now, Command command) {
        timer.applied(command, table.apply(now, command), table, now);
    }

    @Test
    void aWaitIsTimedOnceHoweverItEnds() {
        apply(11, acquire("b", 1, "z"));
        apply(12, new Command.CloseSession("c"));
        apply(13, new Command.Withdraw(new Command.RequestId("d", 2, 0), new ClaimId("d", 1)));
        apply(14, acquire("d", 1, "z"));
        apply(17, release("a", 2, 1));
        List.of("a", "b", "d").forEach(session -> apply(99, new Command.CloseSession(session)));

        assertThat(waits).containsExactly(2L, 3L, 7L);
    }

    @Test
    void aLargeTableIsScannedRepeatedlyInPages() {
        for (int i = 0; i < TableStatisticsCollector.PAGE; i++) {
            apply(20, acquire("a", i + 2, "lock-" + i));
        }
        apply(20, acquire("b", 2, "lock-0"));

        assertThat(scanner.advance(table, 100)).isEqualTo(TableStatistics.EMPTY);
        assertThat(scanner.advance(table, 100))
                .extracting(TableStatistics::waiters, TableStatistics::longestQueue, TableStatistics::oldestHoldMicros)
                .containsExactly(4L, 3, 90L);

        List.of("a", "b", "c", "d").forEach(session -> apply(101, new Command.CloseSession(session)));
        assertThat(scanner.advance(table, 102)).isEqualTo(TableStatistics.EMPTY);
    }
}
