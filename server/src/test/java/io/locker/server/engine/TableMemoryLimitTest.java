package io.locker.server.engine;

import static io.locker.server.engine.NodeTestClient.acquire;
import static io.locker.server.engine.NodeTestClient.release;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.statemachine.Command;
import io.locker.statemachine.LockTable;
import org.junit.jupiter.api.Test;

/** Tests the memory limit of a node's table. */
final class TableMemoryLimitTest {
    private static final long BYTES = 100_000;
    private static final long LATER = 1_000_000_000L;

    private final LockTable table = new LockTable(0, ServerLimits.TABLE);
    private final TableMemoryLimit room = new TableMemoryLimit(BYTES);
    private long now;

    private boolean take(Command command) {
        now += LATER;
        boolean has = room.has(command, table, now);
        if (has) {
            table.apply(0, command);
        }
        return has;
    }

    private int fill() {
        assertThat(take(new Command.OpenSession("s", "", LATER))).isTrue();
        int taken = 0;
        while (take(acquire("s", taken + 1, "lock-" + taken))) {
            taken++;
        }
        return taken;
    }

    @Test
    void releasingALockMakesRoomAgain() {
        int most = fill();
        assertThat(most).isBetween(100, 200);
        assertThat(take(new Command.OpenSession("other", "", LATER))).isFalse();

        assertThat(take(release("s", most + 1, 1))).isTrue();

        assertThat(take(acquire("s", most + 2, "another"))).isTrue();
        assertThat(take(acquire("s", most + 3, "one-more"))).isFalse();
    }

    /** The sender may already hold the lock, and would otherwise never learn that. */
    @Test
    void aRepeatedCommandIsAnsweredEvenWhenMemoryIsFull() {
        int most = fill();

        assertThat(take(acquire("s", most, "lock-" + (most - 1)))).isTrue();
        assertThat(take(new Command.OpenSession("s", "", LATER))).isTrue();
    }

    @Test
    void aNewLeaderCountsWhatEarlierLeadersAccepted() {
        fill();
        TableMemoryLimit fresh = new TableMemoryLimit(BYTES);

        assertThat(fresh.has(new Command.OpenSession("other", "", LATER), table, 0))
                .isFalse();
    }

    @Test
    void longNamesTakeMoreRoom() {
        assertThat(take(new Command.OpenSession("s", "", LATER))).isTrue();
        int taken = 0;
        while (take(acquire("s", taken + 1, "x".repeat(250) + taken))) {
            taken++;
        }

        assertThat(taken).isBetween(50, 120);
    }

    @Test
    void aSmallHeapHasSmallLimits() {
        assertThat(ServerLimits.of(64L << 20).tableBytes()).isEqualTo(20L << 20);
        assertThat(ServerLimits.of(64L << 20).calls()).isEqualTo(16_384);
        assertThat(ServerLimits.of(4L << 30).calls()).isEqualTo(200_000);
    }
}
