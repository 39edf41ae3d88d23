package io.locker.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The benchmarks of the server run; what they measure here says nothing. */
@Tag("slow")
class ServerBenchmarksTest {
    @TempDir
    Path temp;

    @Test
    void aCrowdOnOneNodeIsMeasured() throws Exception {
        assertThat(BenchmarkOutput.of(
                        temp,
                        "crowd",
                        "--lines=4",
                        "--sessions=100",
                        "--locks=2000",
                        "--beat-millis=300",
                        "--rounds=1",
                        "--waiting-sessions=50",
                        "--waiters=500",
                        "--few=10",
                        "--handovers=8",
                        "--warmup=10"))
                .contains("\"a hand-over, and a claim that joins, of 10, words\":24")
                .contains("\"a hand-over, and a claim that joins, of 500, words\":24")
                .contains("\"backup\":[")
                .contains("\"restore\":[")
                .contains("\"restart\":[");
    }

    @Test
    void multiLocksAreMeasuredBesideRedisson() throws Exception {
        assertThat(BenchmarkOutput.of(
                        temp,
                        "multi-locks",
                        "--peers=redis",
                        "--names=3",
                        "--overlapping=3",
                        "--clients=2",
                        "--millis=100",
                        "--warmup=1"))
                .contains("locker-redis free 1", "locker-redis free 3", "redisson-rlock overlapping 3");
    }

    /** A lost update fails the benchmark. */
    @Test
    void guardedOrdersAreMeasuredBesideRowLocks() throws Exception {
        assertThat(BenchmarkOutput.of(
                        temp, "orders", "--items=50", "--size=10", "--rounds=1", "--millis=1", "--warmup-millis=1"))
                .contains("\"ROW_LOCKS\":{", "\"GUARDED\":{");
    }

    @Test
    void aGuardedTransactionIsMeasuredBesideItsPeers() throws Exception {
        assertThat(BenchmarkOutput.of(
                        temp,
                        "transactions",
                        "--setups=postgresql,mariadb,redis",
                        "--rounds=1",
                        "--millis=1",
                        "--warmup-millis=1"))
                .contains("`pg_advisory_xact_lock`", "`GET_LOCK`", "Redisson's `RLock`", "with `guard = true`");
    }

    @Test
    void theHoldsLostInAFailoverAreCounted() throws Exception {
        assertThat(BenchmarkOutput.of(temp, "failover", "--clients=2", "--sessions=6", "--locks=60", "--kills=1"))
                .contains("2 clients hold 60 locks in 6 sessions")
                .contains("\"lost holds\":0");
    }
}
