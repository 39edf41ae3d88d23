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
    void memoryIsMeasured() throws Exception {
        assertThat(BenchmarkOutput.of(temp, "memory", "--count=20")).contains("\"a lock held\":");
    }
}
