package io.locker.versioned;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The last known values of recently used locks, which spare the read before a write. An entry is only a guess: the
 * store refuses a write that rests on a wrong one. This class is thread-safe.
 */
final class VersionCache {
    /** In characters. */
    private static final long CAPACITY = 4_000_000;

    /** Accounts for the objects of an entry, and so limits their number to 10,000. */
    private static final int ENTRY_OVERHEAD = 400;

    private final Object mutex = new Object();

    @GuardedBy("mutex")
    private final Map<String, KnownLock> entries = new LinkedHashMap<>();

    @GuardedBy("mutex")
    private long size;

    KnownLock get(String key) {
        synchronized (mutex) {
            return entries.getOrDefault(key, KnownLock.ABSENT);
        }
    }

    void put(String key, KnownLock known) {
        synchronized (mutex) {
            KnownLock old = entries.remove(key);
            size -= old == null ? 0 : sizeOf(key, old);
            if (known.version() != null) {
                entries.put(key, known);
                size += sizeOf(key, known);
            }
            Iterator<Map.Entry<String, KnownLock>> oldest = entries.entrySet().iterator();
            while (size > CAPACITY) {
                Map.Entry<String, KnownLock> entry = oldest.next();
                size -= sizeOf(entry.getKey(), entry.getValue());
                oldest.remove();
            }
        }
    }

    private static long sizeOf(String key, KnownLock known) {
        return (long) ENTRY_OVERHEAD + key.length() + known.value().length();
    }
}
