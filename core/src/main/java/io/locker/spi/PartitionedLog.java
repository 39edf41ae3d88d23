package io.locker.spi;

import io.locker.api.LockName;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.zip.CRC32;

/**
 * Several logs among which the locks are divided by name, so that a client need not read entries about unrelated locks.
 *
 * <p>Each name belongs to the same log for as long as the logs exist. A client follows only the logs whose names it
 * uses, and has a session in each of them.
 */
public non-sealed interface PartitionedLog extends Backend {

    /**
     * Returns the logs. The result never changes. No I/O. Their number and order are the same for all clients and never
     * change; if they could change, the implementation must refuse to open changed logs.
     *
     * @return the logs, at least one; it is safe to close a log that its user has already closed
     */
    List<LogBackend> partitions();

    /**
     * Returns the capabilities of the first log, except those that require a single order across all names.
     *
     * @return the capabilities
     */
    @Override
    default Capabilities capabilities() {
        Capabilities each = partitions().getFirst().capabilities();
        return partitions().size() == 1 ? each : each.without(Capability.DEADLOCK_SEARCH);
    }

    /** Suspends all logs. */
    @Override
    default void suspend() {
        partitions().forEach(LogBackend::suspend);
    }

    /** Closes all logs. */
    @Override
    default void close() {
        partitions().forEach(LogBackend::close);
    }

    /**
     * Returns the partition of a name: the CRC-32 of its UTF-8 bytes, modulo the number of logs.
     *
     * @param name the name of a lock
     * @param partitions the number of logs
     * @return the position of its log in {@link #partitions()}
     */
    static int partitionOf(LockName name, int partitions) {
        CRC32 sum = new CRC32();
        sum.update(name.value().getBytes(StandardCharsets.UTF_8));
        return (int) (sum.getValue() % partitions);
    }

    /**
     * Combines logs into one backend.
     *
     * @param partitions the logs, at least one, in the same order for all clients
     * @return the logs as one backend
     */
    static PartitionedLog of(List<LogBackend> partitions) {
        List<LogBackend> logs = List.copyOf(partitions);
        if (logs.isEmpty()) {
            throw new IllegalArgumentException("There must be at least one partition.");
        }
        return () -> logs;
    }
}
