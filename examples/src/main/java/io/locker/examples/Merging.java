package io.locker.examples;

import io.locker.Locker;
import io.locker.api.MergeOptions;
import io.locker.api.MergePoint;
import io.locker.api.OperationFailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;

/** What many do at the same time is done by one of them. */
final class Merging {
    private final Locker locker;
    private final Path file;

    /**
     * Takes what it works with.
     *
     * @param locker the client
     * @param file a file to which many write
     */
    Merging(Locker locker, Path file) {
        this.locker = locker;
        this.file = file;
    }

    /**
     * Writes a line into the journal.
     *
     * @throws InterruptedException if interrupted while waiting; it may have been written
     */
    void note() throws InterruptedException {
        // region merge-journal
        MergePoint<String, String> journal = locker.mergePoint("journal", MergeOptions.text(), batch -> {
            batch.settleAll("written"); // counts only if the worker returns
            append(batch.values()); // once for all who wait, on any machine
        });
        journal.submit("order 42 is shipped"); // returns when it is written
        // endregion
    }

    private void append(List<String> lines) throws IOException {
        Files.write(file, lines, StandardOpenOption.CREATE, StandardOpenOption.APPEND, StandardOpenOption.SYNC);
    }

    /**
     * Returns the report, which is computed once for all who want it.
     *
     * @return the report
     * @throws InterruptedException if interrupted while waiting
     * @throws OperationFailedException if it cannot be computed
     */
    String report() throws InterruptedException {
        // region single-flight
        String report = locker.singleFlight("report").get(() -> compute(), Duration.ofMinutes(1));
        // endregion
        return report;
    }

    private String compute() throws IOException {
        return Files.readAllLines(file).size() + " lines";
    }
}
