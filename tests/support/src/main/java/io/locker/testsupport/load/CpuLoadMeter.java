package io.locker.testsupport.load;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Measures how many threads of the whole machine want each processor, averaged over the last few samples. The system's
 * own load average spans a minute, which is too long to pace tests. For one thread.
 */
final class CpuLoadMeter {
    /** Where Linux tells it. In a container, the threads and the processors in this file are both the host's. */
    static final Path OF_LINUX = Path.of("/proc/stat");

    private static final String RUNNABLE = "procs_running ";
    private static final double WEIGHT_OF_NEWEST = 0.4;

    private final Path statistics;
    private double average;

    CpuLoadMeter(Path statistics) {
        this.statistics = statistics;
    }

    /** Takes a sample and returns the average. Where the system does not tell, the machine counts as idle. */
    double sample() {
        average += WEIGHT_OF_NEWEST * (threadsPerProcessor() - average);
        return average;
    }

    private double threadsPerProcessor() {
        List<String> lines;
        try {
            lines = Files.readAllLines(statistics);
        } catch (IOException unknown) {
            return 0;
        }
        int processors = 0;
        int runnable = 0;
        for (String line : lines) {
            if (line.startsWith("cpu") && !line.startsWith("cpu ")) {
                processors++;
            } else if (line.startsWith(RUNNABLE)) {
                runnable = Integer.parseInt(line.substring(RUNNABLE.length()).strip());
            }
        }
        // The thread that reads the file is one of them.
        return processors == 0 ? 0 : Math.max(0, runnable - 1) / (double) processors;
    }
}
