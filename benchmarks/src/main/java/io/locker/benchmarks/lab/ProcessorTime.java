package io.locker.benchmarks.lab;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The processor time that the threads of some processes have used up to one moment, as Linux reports it.
 *
 * <p>It leaves out the threads of a JVM's compilers, whose work does not grow with the number of cycles.
 */
public final class ProcessorTime {
    private final Map<Path, Long> nanosOfThreads = new HashMap<>();

    private ProcessorTime() {}

    /** Reads the times now. */
    public static ProcessorTime of(List<Long> pids) {
        ProcessorTime time = new ProcessorTime();
        for (long pid : pids) {
            try (DirectoryStream<Path> threads = Files.newDirectoryStream(Path.of("/proc/" + pid + "/task"))) {
                threads.forEach(time::read);
            } catch (IOException | DirectoryIteratorException e) {
                // The process has ended, or this is not Linux.
            }
        }
        return time;
    }

    private void read(Path thread) {
        try {
            String name = Files.readString(thread.resolve("comm"), StandardCharsets.ISO_8859_1);
            if (!name.contains(" CompilerThre")) {
                String times = Files.readString(thread.resolve("schedstat"));
                nanosOfThreads.put(thread, Long.parseLong(times.substring(0, times.indexOf(' '))));
            }
        } catch (IOException e) {
            // The thread has ended.
        }
    }

    /** Returns the nanoseconds since an earlier reading, without threads that have ended; NaN if none was read. */
    public double nanosSince(ProcessorTime earlier) {
        if (nanosOfThreads.isEmpty()) {
            return Double.NaN;
        }
        return (double) nanosOfThreads.entrySet().stream()
                .mapToLong(thread -> thread.getValue() - earlier.nanosOfThreads.getOrDefault(thread.getKey(), 0L))
                .sum();
    }
}
