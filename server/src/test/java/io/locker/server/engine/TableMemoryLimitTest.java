package io.locker.server.engine;

import static io.locker.server.engine.NodeTestClient.acquire;
import static io.locker.server.engine.NodeTestClient.release;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.LockName;
import io.locker.statemachine.Claim;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.ClaimOrigin;
import io.locker.statemachine.Command;
import io.locker.statemachine.Demand;
import io.locker.statemachine.LockTable;
import io.locker.statemachine.TableSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the memory limit of a node's table. */
final class TableMemoryLimitTest {
    private static final long BYTES = 100_000;
    private static final long LATER = 1_000_000_000L;

    private final LockTable table = new LockTable(0, ServerLimits.TABLE);
    private long unapplied;
    private final TableMemoryLimit room = new TableMemoryLimit(BYTES, () -> this.unapplied);
    private long now;

    private boolean take(Command command) {
        now += LATER;
        boolean has = room.has(command, table, now);
        if (has) {
            room.applied(command, table.apply(0, command).reply());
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
        assertThat(take(release("s", most + 2, 2))).isTrue();

        assertThat(take(acquire("s", most + 3, "another"))).isTrue();
        assertThat(take(acquire("s", most + 4, "one-more")) && take(acquire("s", most + 5, "two-more")))
                .isFalse();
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
        TableMemoryLimit fresh = new TableMemoryLimit(BYTES, () -> 0);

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

        assertThat(taken).isBetween(50, 100);
    }

    private static Command.Acquire claim(long number, String payload, List<LockName> together) {
        Claim claim = new Claim(new ClaimId("s", number), Demand.exclusive(), ClaimOrigin.NONE, payload, together);
        return new Command.Acquire(new Command.RequestId("s", number, number - 1), new LockName("a"), claim, true);
    }

    private static List<LockName> names(long number, int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> new LockName(number + "/" + i))
                .toList();
    }

    private long takeAll(LongFunction<Command> commands) {
        take(new Command.OpenSession("s", "", LATER));
        long taken = 0;
        while (taken < 10_000 && take(commands.apply(taken + 1))) {
            taken++;
        }
        return taken;
    }

    @Test
    void eachNameOfAMultiLockIsCharged() {
        assertThat(takeAll(number -> claim(number, "", names(number, 19)))).isBetween(4L, 8L);
    }

    @Test
    void theWorkOfAWaiterIsCharged() {
        assertThat(takeAll(number -> claim(number, "x".repeat(10_000), List.of())))
                .isBetween(3L, 5L);
    }

    @Test
    void commandsThatAreNotAppliedYetCount() {
        unapplied = BYTES;

        assertThat(take(new Command.OpenSession("s", "", LATER))).isFalse();
    }

    @Test
    void unacknowledgedRepliesAreChargedUntilARequestAcknowledgesThem() {
        long replies = takeAll(number -> release("s", number, 1));
        assertThat(replies).isLessThan(2_000);

        assertThat(take(claim(replies + 2, "", List.of()))).isTrue();
    }

    @Test
    void aFewRepliesBuyNoRoomInAFullTable() {
        long taken = takeAll(number -> {
            Command.Acquire plain = acquire("s", number, "lock-" + number);
            Command.RequestId request = new Command.RequestId("s", number, Math.max(0, number - 10));
            return new Command.Acquire(request, plain.lock(), plain.claim(), true);
        });
        Command.RequestId acknowledging = new Command.RequestId("s", taken + 2, taken);
        Command.Acquire another = acquire("s", taken + 2, "another");

        assertThat(take(new Command.Acquire(acknowledging, another.lock(), another.claim(), true)))
                .isFalse();
    }

    @Test
    void aTableFarAboveTheLimitStillLetsEachClaimEnd() {
        int most = fill();
        unapplied = BYTES;
        room.countAnew();

        assertThat(take(release("s", most + 1, 1))).isTrue();
        assertThat(take(release("s", most + 2, 1))).isFalse();
        assertThat(take(new Command.CloseSession("s"))).isTrue();
    }

    @Test
    void largeClaimsThatComeAndGoAreNeverRefused() {
        take(new Command.OpenSession("s", "", LATER));
        for (long number = 1; number < 100; number += 2) {
            now -= 2 * LATER; // the clock stands still
            assertThat(take(claim(number, "x".repeat(5_000), List.of()))).isTrue();
            assertThat(take(release("s", number + 1, number))).isTrue();
        }
    }

    /** A snapshot lists each name of a multi-lock once for each other name. */
    @Test
    void aTableFromASnapshotHasOneCopyOfEachName() {
        takeAll(number -> claim(number, "", names(number, 2)));
        List<String> lines = new ArrayList<>();
        TableSnapshot.write(table, lines::add);

        LockTable read = TableSnapshot.read(lines.iterator(), ServerLimits.TABLE);

        assertThat(Stream.of("1/0", "1/1")
                        .map(name -> read.lock(new LockName(name)).orElseThrow())
                        .map(lock -> lock.grants().get(0).claim().together().get(1))
                        .toList())
                .satisfies(both -> assertThat(both.get(0)).isSameAs(both.get(1)));
    }

    @Test
    void aSmallHeapHasSmallLimits() {
        assertThat(ServerLimits.of(64L << 20).tableBytes()).isEqualTo(20L << 20);
        assertThat(ServerLimits.of(64L << 20).calls()).isEqualTo(16_384);
        assertThat(ServerLimits.of(4L << 30).calls()).isEqualTo(200_000);
    }
}
