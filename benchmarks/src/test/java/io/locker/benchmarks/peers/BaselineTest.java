package io.locker.benchmarks.peers;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.benchmarks.clients.Competitor;
import io.locker.benchmarks.lab.ChildProcess;
import io.locker.benchmarks.workload.ChildClient;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class BaselineTest {
    @TempDir
    Path temp;

    @Test
    void aMissingEntryIsRefusedBeforeTheRun() {
        assertThatThrownBy(() -> Baseline.parse(temp + "/absent/*"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("An entry of the baseline's class path is missing.");
    }

    @Test
    void aClientOfTheBaselineCannotFallBackOnTodaysLocker() throws IOException {
        try (ChildProcess child = ChildProcess.start(Baseline.parse(temp + "/*").clientOptions(temp))) {
            assertThatThrownBy(() -> ChildClient.open(child, Competitor.LOCKER_FILE, "memory:"))
                    .hasMessageContaining("NoClassDefFoundError: io/locker/");
        }
    }
}
