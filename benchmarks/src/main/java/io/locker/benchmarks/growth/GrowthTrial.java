package io.locker.benchmarks.growth;

import com.sun.management.ThreadMXBean;
import io.locker.benchmarks.lab.ProcessorTime;
import io.locker.benchmarks.lab.Report;
import io.locker.benchmarks.lab.Settings;
import io.locker.benchmarks.lab.Trial;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.logging.LogManager;
import java.util.stream.Stream;

/**
 * Measures each operation at two sizes, and divides its processor time and its allocation by the size. Both figures are
 * equal at the two sizes if the operation is linear.
 */
public final class GrowthTrial implements Trial {
    private static final List<Operation> ALL = Stream.concat(
                    ManyLocks.OPERATIONS.stream(), CrowdedLock.OPERATIONS.stream())
            .toList();

    private final String address;
    private final List<Long> processes =
            new ArrayList<>(List.of(ProcessHandle.current().pid()));
    private final List<Operation> operations;
    private final int small;
    private final int large;
    private final int rounds;

    /** The cost for each lock or claim. */
    private record Cost(double micros, double kilobytes) {
        Cost least(Cost other) {
            return new Cost(Math.min(micros, other.micros), Math.min(kilobytes, other.kilobytes));
        }
    }

    /** Reads the settings. */
    public GrowthTrial(Settings settings) {
        address = settings.text("address", "memory:");
        settings.optional("server-pid").map(Long::valueOf).ifPresent(processes::add);
        List<String> names = ALL.stream().map(Operation::name).toList();
        List<String> chosen = settings.choices("operations", String.join(",", names), names);
        operations = ALL.stream().filter(one -> chosen.contains(one.name())).toList();
        small = settings.number("small", 1_000);
        large = settings.number("large", 10_000);
        rounds = settings.number("rounds", 2);
    }

    @Override
    public void run(Report report) throws Exception {
        LogManager.getLogManager().reset(); // each broken hold would log a warning
        report.print(Report.markdown(
                List.of("Operation", "µs at " + small, "µs at " + large, "Ratio", "kB at " + small, "kB at " + large),
                List.of()));
        for (Operation operation : operations) {
            Cost many = leastCost(operation, large); // first, because it warms up the code for the shorter run
            Cost few = leastCost(operation, small);
            List<String> row = List.of(
                    operation.name(),
                    Report.format("%.1f", few.micros),
                    Report.format("%.1f", many.micros),
                    Report.format("%.1f", many.micros / few.micros),
                    Report.format("%.1f", few.kilobytes),
                    Report.format("%.1f", many.kilobytes));
            report.print("| " + String.join(" | ", row) + " |");
            report.keep(operation.name(), row.subList(1, row.size()));
        }
    }

    private Cost leastCost(Operation operation, int size) throws Exception {
        Cost least = cost(operation, size);
        for (int round = 1; round < rounds; round++) {
            least = least.least(cost(operation, size));
        }
        return least;
    }

    private Cost cost(Operation operation, int size) throws Exception {
        try (Stage stage = new Stage(address, size)) {
            Operation.Work work = operation.preparation().prepare(stage);
            System.gc();
            Map<Long, Long> allocatedBefore = allocatedByThread();
            ProcessorTime before = ProcessorTime.of(processes);
            work.run();
            double nanos = ProcessorTime.of(processes).nanosSince(before);
            long bytes = allocatedByThread().entrySet().stream()
                    .mapToLong(thread ->
                            Math.max(0, thread.getValue() - allocatedBefore.getOrDefault(thread.getKey(), 0L)))
                    .sum();
            return new Cost(nanos / 1e3 / size, bytes / 1e3 / size);
        }
    }

    private static Map<Long, Long> allocatedByThread() {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        Map<Long, Long> allocated = new HashMap<>();
        for (long thread : threads.getAllThreadIds()) {
            allocated.put(thread, threads.getThreadAllocatedBytes(thread));
        }
        return allocated;
    }
}
