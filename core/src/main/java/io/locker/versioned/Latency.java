package io.locker.versioned;

import io.locker.api.BackendUnavailableException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/**
 * How long the store took for its last read and its last write. The requests of a call share one timeout, so on a slow
 * store the call must waste none of them. This class is thread-safe.
 */
final class Latency {
    private static final int READ_OUTDATED_AFTER_WRITES = 8;

    private final long timeout;
    private final AtomicLong writesSinceRead = new AtomicLong();
    private volatile long read;
    private volatile long write;

    /**
     * The shorter time of the last write and the one that preceded it. A pause of the store delays only one of them.
     */
    private volatile long repeatedWrite;

    Latency(Duration requestTimeout) {
        timeout = requestTimeout.toNanos();
    }

    void readTook(long nanos) {
        read = nanos;
        writesSinceRead.set(0);
    }

    /** Returns the nanoseconds that the last write took; 0 before the first. */
    long lastWrite() {
        return write;
    }

    /** Records a write. {@code previous} is what {@link #lastWrite} returned when it was sent. */
    void writeTook(long nanos, long previous) {
        write = nanos;
        repeatedWrite = previous == 0 ? nanos : Math.min(nanos, previous);
        writesSinceRead.incrementAndGet();
    }

    /** Returns the nanoseconds that a read and a write take together, but at least a millisecond. */
    long attempt() {
        return Math.max(1_000_000, read + write);
    }

    /**
     * Returns the nanoseconds between two requests of a client that awaits a knock. A fixed pause would not relieve a
     * store that such clients have made slow.
     */
    long knockPollInterval() {
        return 4 * attempt();
    }

    /**
     * Returns the nanoseconds that a holder can wait for another client's claim, and still release in time. Clients
     * that take turns rarely read, so the time of the last read may be long out of date.
     */
    long waitForClaim() {
        return Math.min(Math.max(2_000_000, 4 * write), timeout / 10);
    }

    /**
     * Returns how many nanoseconds a call can spend on other clients, and still keep half of its timeout. An outdated
     * read counts as no slower than a write. A client that wins every write reads only knocks, so one stalled read
     * would otherwise keep it from ever reading again.
     */
    long spareTime(Deadline deadline) {
        boolean isOutdated = writesSinceRead.get() >= READ_OUTDATED_AFTER_WRITES;
        long attempt = isOutdated ? Math.min(attempt(), 2 * write) : attempt();
        return deadline.remaining().toNanos() - timeout / 2 - 2 * attempt;
    }

    /** Returns whether a call has no time for requests that it can do without. */
    boolean hasSlowReads() {
        return read > timeout / 10;
    }

    /** Returns whether a call cannot afford a refused write, but can afford the read that avoids it. */
    boolean favoursReading() {
        return repeatedWrite > timeout / 10 && read < write / 2 && read + write < timeout - timeout / 10;
    }

    /** Ends a call whose next write would probably time out, and so have an unknown outcome. A retry has the time. */
    void requireTimeToWrite(Deadline deadline) {
        if (deadline.remaining().toNanos() < Math.min(repeatedWrite, timeout - timeout / 10)) {
            throw new BackendUnavailableException(
                    "The store is too slow to complete the call within the request timeout; retry, or raise the"
                            + " timeout. lastWriteMillis=" + write / 1_000_000,
                    null);
        }
    }
}
