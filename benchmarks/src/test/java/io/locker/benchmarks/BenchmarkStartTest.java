package io.locker.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A benchmark starts, measures, and says what it measured; {@link BenchmarksTest} has all of them. */
@Tag("ci")
class BenchmarkStartTest {
    @TempDir
    Path temp;

    @Test
    void commitsAreMeasured() throws Exception {
        assertThat(BenchmarkOutput.of(temp, "commits", "--rounds=2", "--warmup=1", "--cycles=2"))
                .contains("\"two bare commits\":[[")
                .contains("\"acquire and release\":[[");
    }
}
