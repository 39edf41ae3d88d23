package io.locker.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A benchmark starts, measures, and says what it measured; {@link BenchmarksTest} has the others. */
@Tag("ci")
class BenchmarkStartTest {
    @TempDir
    Path temp;

    @Test
    void aFirstLockIsMeasured() throws Exception {
        assertThat(BenchmarkOutput.of(temp, "first-lock", "--rounds=1", "--peers=locker-h2,spring-h2"))
                .containsPattern("locker-h2.u0009COLD.u0009FIRST_LOCK_MILLIS.u0009[1-9]")
                .containsPattern("spring-h2.u0009COLD.u0009FIRST_LOCK_MILLIS.u0009[1-9]");
    }
}
