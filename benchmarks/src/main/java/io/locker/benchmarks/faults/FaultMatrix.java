package io.locker.benchmarks.faults;

import io.locker.benchmarks.faults.FaultTables.Cell;
import io.locker.benchmarks.faults.Lane.Injection;
import io.locker.benchmarks.lab.Report;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/**
 * Collects outcomes. Each one is at once appended to {@code faults.tsv} and counted in the tables of {@code faults.md},
 * so a run that is ended early keeps its results. Safe for use by several threads.
 */
final class FaultMatrix {
    private final Path log;
    private final Path page;
    private final ReentrantLock lock = new ReentrantLock();
    private final Map<FaultSetup, Map<Fault, Cell>> cells = new EnumMap<>(FaultSetup.class);

    FaultMatrix(Path directory) throws IOException {
        log = Files.writeString(
                directory.resolve("faults.tsv"),
                "# contestant\tfault\thold\twait\trecovery in ns\tviolations\thand-overs\n");
        page = Files.writeString(directory.resolve("faults.md"), "");
    }

    void add(FaultSetup setup, Outcome outcome) throws IOException {
        update(setup, outcome.fault(), cell -> cell.victims().add(outcome));
        append(setup + "\t" + outcome.line());
    }

    void addDuration(FaultSetup setup, Injection injection) throws IOException {
        long nanos = injection.ended() - injection.began();
        update(setup, injection.fault(), cell -> cell.outageNanos().add(nanos));
        append("# " + setup + " " + injection.fault() + " lasted " + FaultTables.seconds(nanos) + " s");
    }

    void addLeaderChange(FaultSetup setup, Fault fault, boolean changed) throws IOException {
        update(setup, fault, cell -> cell.leaderChanges().add(changed));
        append("# " + setup + " " + fault + (changed ? " changed the leader" : " kept the leader"));
    }

    private void update(FaultSetup setup, Fault fault, Consumer<Cell> change) throws IOException {
        lock.lock();
        try {
            change.accept(cells.computeIfAbsent(setup, absent -> new EnumMap<>(Fault.class))
                    .computeIfAbsent(fault, absent -> new Cell()));
            Files.writeString(page, FaultTables.of(cells));
        } finally {
            lock.unlock();
        }
    }

    void addRepeatedSetup(FaultSetup setup, IOException failure) throws IOException {
        append("# " + setup + " repeats a setup: " + failure.getMessage());
    }

    private void append(String line) throws IOException {
        Files.writeString(log, line + "\n", StandardOpenOption.APPEND);
    }

    void print(Report report) {
        lock.lock();
        try {
            report.print("\n" + FaultTables.of(cells));
            cells.forEach((setup, row) -> report.keep(
                    setup.name(),
                    FaultTables.victims(row, fault -> true).stream()
                            .map(Outcome::line)
                            .toList()));
        } finally {
            lock.unlock();
        }
    }
}
