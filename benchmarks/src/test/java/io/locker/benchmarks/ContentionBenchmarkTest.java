package io.locker.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import io.locker.testsupport.server.ZooKeeperLaunchConfig;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The benchmark of contention runs; what it measures here says nothing. */
@Tag("slow")
class ContentionBenchmarkTest {
    @Test
    void lockerOnZooKeeperIsComparedWithCurator(@TempDir Path temp) throws Exception {
        TestServer unused = TestServers.shared(ZooKeeperLaunchConfig.PLAIN); // skips the test without one
        assertThat(BenchmarkOutput.of(
                        temp,
                        "server",
                        "--who=locker-on-zookeeper,curator",
                        "--nodes=1",
                        "--parts=contention",
                        "--threads=2",
                        "--rounds=1",
                        "--warmup=3",
                        "--millis=2000"))
                .contains("\"one node contention 2 threads locker-on-zookeeper round 1\":{")
                .contains("\"one node contention 2 threads curator round 1\":{");
    }
}
