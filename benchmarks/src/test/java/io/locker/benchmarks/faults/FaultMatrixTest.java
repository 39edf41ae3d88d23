package io.locker.benchmarks.faults;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.benchmarks.faults.Lane.Injection;
import io.locker.benchmarks.lab.ChildProcess;
import io.locker.benchmarks.lab.Report;
import io.locker.testkit.Await;
import io.locker.testkit.ChildJvm;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class FaultMatrixTest {
    /** Two processes share no in-memory locks, so both are granted the same name. */
    @Test
    void theCheckFindsAPlantedSecondHolder(@TempDir Path directory) throws IOException {
        try (ChildProcess one = host(directory);
                ChildProcess other = host(directory)) {
            ContendedLock lock =
                    new ContendedLock(FaultSetup.FILE.open(one, "memory:"), FaultSetup.FILE.open(other, "memory:"));
            lock.awaitGrant(Await.EVENTUALLY).orThrow();

            Await.until("the overlap is found", () -> lock.violation().equals(Optional.of("two valid holders")));
            assertThat(lock.isStillHeld()).isFalse();
        }
    }

    /** The two processes act like the clients of two leaders after a split. */
    @Test
    void theProbeOfAFailoverFindsAPlantedSecondLeader(@TempDir Path directory) throws IOException {
        try (ChildProcess one = host(directory);
                ChildProcess other = host(directory)) {
            HandOverProbe probe = new HandOverProbe(
                    FaultSetup.FILE.open(one, "memory:"), FaultSetup.FILE.open(other, "memory:"), Await.EVENTUALLY);

            Await.until("the overlap is found", () -> {
                probe.handOver();
                return probe.violations().contains("two valid holders");
            });
        }
    }

    @Test
    void theProbeFindsNoViolationWhereLocksAreShared(@TempDir Path directory) throws IOException {
        String address = "file:" + directory.resolve("locks");
        try (ChildProcess one = host(directory);
                ChildProcess other = host(directory)) {
            HandOverProbe probe = new HandOverProbe(
                    FaultSetup.FILE.open(one, address), FaultSetup.FILE.open(other, address), Await.EVENTUALLY);

            Await.until("three locks were handed over", () -> {
                probe.handOver();
                return probe.handOvers() == 3;
            });
            assertThat(probe.violations()).isEmpty();
        }
    }

    @Test
    void theCheckFindsATokenThatDoesNotRise() {
        assertThat(ContendedLock.tokenViolation(7, 8)).isEmpty();
        assertThat(ContendedLock.tokenViolation(7, 7)).contains("token 7 after 7");
        assertThat(ContendedLock.tokenViolation(7, 6)).contains("token 6 after 7");
    }

    private static ChildProcess host(Path directory) {
        return ChildProcess.start(ChildJvm.QUICK_START, directory.resolve("log").toString());
    }

    @Test
    void theTablesShowLossesTimeoutsAndViolations(@TempDir Path directory) throws IOException {
        FaultMatrix matrix = new FaultMatrix(directory);
        OptionalLong notRecovered = OptionalLong.of(Outcome.NOT_RECOVERED);
        for (Outcome outcome : List.of(
                new Outcome(Fault.RESET, true, Optional.empty(), OptionalLong.of(1_500_000_000), List.of(), 0),
                new Outcome(Fault.RESET, false, Optional.empty(), OptionalLong.empty(), List.of("planted"), 0),
                new Outcome(Fault.RESET, false, Optional.of("threw"), notRecovered, List.of(), 0))) {
            matrix.add(FaultSetup.REDIS, outcome);
        }
        matrix.addDuration(FaultSetup.REDIS, new Injection(Fault.RESTART, 0, 2_500_000_000L));
        assertThat(Files.readAllLines(directory.resolve("faults.tsv")))
                .contains("REDIS\tRESET\tlost\tgranted\t\tplanted\t0");

        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        matrix.print(new Report("faults", new PrintStream(printed, true, UTF_8)));

        assertThat(printed.toString(UTF_8).lines())
                .contains(
                        "| `redis:` | 1 of 3 | 2 of 3 | reset: 2 of 3 holds lost, 1 of 3 waiters failed,"
                                + " 1 of 3 with a violation | 2.5 | **1** |",
                        "| `redis:` | timeout | - | - | - | - | - | - | - | - | - |");
    }

    @Test
    void aHoldThatMustEndIsAnExceptionOnlyIfItSurvives(@TempDir Path directory) throws IOException {
        FaultMatrix matrix = new FaultMatrix(directory);
        for (Outcome outcome : List.of(
                new Outcome(Fault.KILL, false, Optional.of("ended"), OptionalLong.empty(), List.of(), 0),
                new Outcome(Fault.LONG_STALL, false, Optional.empty(), OptionalLong.empty(), List.of(), 0),
                new Outcome(Fault.LONG_STALL, true, Optional.empty(), OptionalLong.empty(), List.of(), 0))) {
            matrix.add(FaultSetup.REDIS, outcome);
        }

        assertThat(Files.readAllLines(directory.resolve("faults.md")))
                .contains("| `redis:` | - | 2 of 2 | stall beyond the lease: 1 of 2 holds not ended | - | 0 |");
    }

    @Test
    void theFailoverTableIsOnDiskBeforeTheRunEnds(@TempDir Path directory) throws IOException {
        FaultMatrix matrix = new FaultMatrix(directory);
        matrix.addLeaderChange(FaultSetup.ETCD_CLUSTER, Fault.LEADER_KILLED, true);
        matrix.addLeaderChange(FaultSetup.ETCD_CLUSTER, Fault.ROLLING_RESTART, false);
        for (long nanos : List.of(44_000_000_000L, 41_000_000_000L)) {
            matrix.addDuration(FaultSetup.ETCD_CLUSTER, new Injection(Fault.LEADER_KILLED, 0, nanos));
        }
        for (Fault fault : List.of(Fault.LEADER_KILLED, Fault.LEADER_KILLED, Fault.ROLLING_RESTART)) {
            matrix.add(
                    FaultSetup.ETCD_CLUSTER,
                    new Outcome(fault, false, Optional.empty(), OptionalLong.of(2_000_000_000), List.of(), 7));
        }

        assertThat(Files.readAllLines(directory.resolve("faults.md")))
                .contains(
                        "| `etcd:`, three nodes | leader killed | 41 to 44 | 1 of 1 | 0 of 2 | 2 of 2 | 2.0 | 14 | 0 |",
                        "| `etcd:`, three nodes | rolling restart | - | 0 of 1 | 0 of 1 | 1 of 1 | 2.0 | 7 | 0 |");
    }
}
