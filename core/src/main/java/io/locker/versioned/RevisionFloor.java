package io.locker.versioned;

import io.locker.internal.concurrent.Uninterruptibly;
import io.locker.spi.VersionedStore.Item;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Issues revisions that keep rising although the keys of free locks are deleted. One shared key, the floor, is at least
 * the revision of every deleted key. This class is thread-safe.
 *
 * <p>The protocol has two rules:
 *
 * <ol>
 *   <li>A client raises the floor to a key's revision before it deletes that version of the key.
 *   <li>For a key's first document, a client reads the floor after it has seen the key exist, and writes on the
 *       condition that the key still has that version. No deletion of the key can then have followed the read.
 * </ol>
 *
 * <p>A {@link io.locker.internal.store.BulkWriteStore} follows the second rule within one request. The client chooses
 * the revision first, and the server stops if the floor has reached it. Other clients see the same states as otherwise.
 *
 * <p>Keeping all keys would fill the store. Three other ways would not be safe:
 *
 * <ul>
 *   <li>If a client read the floor first, another client could create, use and delete the key in between, and a
 *       revision would repeat.
 *   <li>A cached or leased floor would be safe only for a limited time, and tokens must not depend on clocks.
 *   <li>If a client wrote the document first, its revision could be too low, and another client could derive the next
 *       revision from it.
 * </ul>
 */
final class RevisionFloor {
    private record Known(long revision, @Nullable String version) {}

    private final StoreClient client;
    private final StoreTime time;
    private final AtomicLong highestSeen = new AtomicLong();
    private final Semaphore readers;

    /** The number of shared reads that have begun, and the highest number of one that has succeeded. */
    private final AtomicLong begun = new AtomicLong();

    private final AtomicLong succeeded = new AtomicLong();
    private volatile Known known = new Known(0, null);

    RevisionFloor(StoreClient client, StoreTime time) {
        this.client = client;
        this.time = time;
        readers = new Semaphore(client.parallelism(), true);
    }

    /**
     * Reads the floor, which all later revisions of this client then exceed. Returns whether it exists, as it does once
     * a client has opened the store.
     */
    boolean refresh(Deadline deadline) {
        return read(deadline).version() != null;
    }

    /**
     * Acts as {@link #refresh}, for rule 2. Where writes share requests, callers that would queue for a connection
     * share a read too, but only one that began after their call.
     */
    void refreshShared(Deadline deadline) {
        long earlier = begun.get();
        boolean hasTurn = client.timing().waits()
                && client.acceptsBulkWrites()
                && Uninterruptibly.until(
                        client.time(), deadline.end(), nanos -> readers.tryAcquire(nanos, TimeUnit.NANOSECONDS));
        if (!hasTurn) {
            read(deadline);
            return;
        }
        try {
            if (succeeded.get() <= earlier) {
                long number = begun.incrementAndGet();
                read(deadline);
                succeeded.accumulateAndGet(number, Math::max);
            }
        } finally {
            readers.release();
        }
    }

    /** Records a revision that the store has shown. */
    void observe(long revision) {
        highestSeen.accumulateAndGet(revision, Math::max);
    }

    /**
     * Returns the revision for the next document of a key. In case the store was restored from a back-up, it also
     * exceeds the time of day and every revision that this client has seen. If the previous revision is 0, the key has
     * had no document, and rule 2 applies.
     */
    long next(long previous) {
        return Math.max(previous, Math.max(highestSeen.get(), time.timeOfDay())) + 1;
    }

    /** Ensures that the floor exists and is at least the given revision. One write covers all revisions seen so far. */
    void raiseTo(long revision, Deadline deadline) {
        Known current = known;
        while (current.version() == null || current.revision() < revision) {
            long raised = Math.max(revision, highestSeen.get());
            Optional<String> version =
                    client.putRetryable(Keys.FLOOR, current.version(), new ValueHeader(raised, 0).encode(), deadline);
            if (version.isPresent()) {
                known = new Known(raised, version.get());
                return;
            }
            deadline.backOff();
            current = read(deadline);
        }
    }

    private Known read(Deadline deadline) {
        Item item = client.get(Keys.FLOOR, deadline).orElse(null);
        Known current = item == null
                ? new Known(0, null)
                : new Known(ValueHeader.decode(item).first(), item.version());
        observe(current.revision());
        known = current;
        return current;
    }
}
