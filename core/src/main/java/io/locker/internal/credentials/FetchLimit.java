package io.locker.internal.credentials;

import io.locker.spi.TimeSource;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The time limit for fetching credentials. It differs from the request timeout, because a source may have to start a
 * program and ask an identity provider. This class is thread-safe.
 */
public final class FetchLimit {
    /** The limit, unless the request timeout is longer. */
    public static final Duration USUAL = Duration.ofMinutes(1);

    private static volatile @Nullable Long processDeadline;

    private FetchLimit() {}

    /** Returns how many nanoseconds one fetch may take. */
    public static long nanos(Duration requestTimeout) {
        return Math.max(USUAL.toNanos(), requestTimeout.toNanos());
    }

    /** Returns until when a client that opens waits for the fetch that began at the given time. */
    public static long openingDeadline(TimeSource time, long startedAt, Duration requestTimeout) {
        long now = time.nanos();
        long left = startedAt + nanos(requestTimeout) - now;
        Long end = processDeadline;
        if (end != null) {
            left = Math.min(left, end - TimeSource.system().nanos());
        }
        return now + Math.max(left, requestTimeout.toNanos());
    }

    /**
     * Shortens the wait of every client that opens in this process, but not below its request timeout. Only the command
     * may call this method, because it has the process to itself.
     *
     * @param deadline a time of the system's monotonic clock; null for none
     */
    public static void setProcessDeadline(@Nullable Long deadline) {
        processDeadline = deadline;
    }
}
