package io.locker.testsupport.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CpuLoadMeterTest {
    @TempDir
    Path folder;

    @Test
    void theAverageConvergesToTheRunnableThreadsPerProcessor() throws IOException {
        Path statistics = Files.writeString(folder.resolve("stat"), """
                cpu  30 0 10 500
                cpu0 10 0 5 250
                cpu1 20 0 5 250
                ctxt 12345
                procs_running 13
                procs_blocked 40
                """);
        CpuLoadMeter load = new CpuLoadMeter(statistics);

        assertThat(load.sample()).isBetween(1.0, 5.0);
        for (int i = 0; i < 20; i++) {
            load.sample();
        }
        assertThat(load.sample()).isCloseTo(6, within(0.01));
    }

    @Test
    void aSystemWithoutLoadStatisticsCountsAsIdle() {
        assertThat(new CpuLoadMeter(folder.resolve("missing")).sample()).isZero();
    }
}
