package io.locker.benchmarks.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The benchmarks measure the node that users get. */
final class LockerNodesTest {
    @Test
    void aNodeHasTheCompilerOptionsOfTheLauncher() {
        assertThat(Path.of("..", "locker"))
                .content()
                .contains("inlining=\"" + String.join(" ", LockerNodes.INLINING) + '"');
    }
}
