package io.locker.etcd;

import io.locker.spi.LockRecord;
import io.locker.spi.LockRecord.InboxEntry;
import io.locker.spi.TimeSource;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Remembers which part of each busy lock's inbox is permanently empty, so that requests can skip it. Until it compacts,
 * etcd walks over every deleted key in a range, and a request's id must never be used again.
 *
 * <p>An <em>ordered</em> id begins with a revision. etcd accepts its post only while the lock has a document that is
 * less than {@link #WINDOW} revisions newer. The revision of a document only rises, so a record gives a lower bound for
 * all ordered ids that exist or can still be posted. All other ids sort before the ordered ones, and are never skipped.
 *
 * <p>Once a minute, a client reads all keys of a busy lock, because a restore that it has not noticed may have put
 * requests before the bound.
 *
 * <p>If a request's id were used again, a late swap could remove the wrong request.
 */
final class EtcdInboxBounds {
    static final String ORDERED = "~";
    static final long WINDOW = 256;

    /**
     * A restore of etcd invalidates the bounds, and a client does not always notice one. Until they expire, it may
     * overlook a restored request, which the client that posted it still sees. Each expiry costs one walk per lock.
     */
    private static final long MAX_AGE = TimeUnit.MINUTES.toNanos(1);

    private final TimeSource time;
    private volatile Bounds current;

    /** The bounds of one period, and the documents that had a bound in the period before. */
    private record Bounds(long createdAt, Map<String, String> byDocument, Set<String> busyBefore) {}

    EtcdInboxBounds(TimeSource time) {
        this.time = time;
        current = new Bounds(time.nanos(), new ConcurrentHashMap<>(), Set.of());
    }

    /** Returns the start of the ordered ids for a revision. */
    static String orderedPrefix(long revision) {
        return ORDERED.concat(HexFormat.of().toHexDigits(Math.max(0, revision)));
    }

    /** Returns the keys of a lock, for a request whose result need not advance the bound. */
    EtcdLockKeys keys(String document) {
        return keys(unexpired(), document);
    }

    /** Runs a request with the keys of a lock, and advances the lock's bound by the record in its result. */
    <T> T with(String document, Function<EtcdLockKeys, T> request, Function<T, LockRecord> recordOf) {
        Bounds bounds = unexpired();
        T result = request.apply(keys(bounds, document));
        LockRecord record = recordOf.apply(result);
        // A lock that has had no waiters needs no bound, and is cheaper to read as one range.
        boolean busy = !record.inbox().isEmpty()
                || bounds.byDocument().containsKey(document)
                || bounds.busyBefore().contains(document);
        if (record.document() != null && busy) {
            bounds.byDocument().put(document, lowerBound(record));
        }
        return result;
    }

    private Bounds unexpired() {
        Bounds bounds = current;
        if (time.nanos() - bounds.createdAt() >= MAX_AGE) {
            bounds = new Bounds(
                    time.nanos(), new ConcurrentHashMap<>(), bounds.byDocument().keySet());
            current = bounds;
        }
        return bounds;
    }

    private static EtcdLockKeys keys(Bounds bounds, String document) {
        return new EtcdLockKeys(document, bounds.byDocument().getOrDefault(document, ORDERED));
    }

    private static String lowerBound(LockRecord record) {
        String bound = orderedPrefix(record.revision() - WINDOW);
        for (InboxEntry entry : record.inbox()) {
            if (entry.id().startsWith(ORDERED) && entry.id().compareTo(bound) < 0) {
                bound = entry.id();
            }
        }
        return bound;
    }
}
