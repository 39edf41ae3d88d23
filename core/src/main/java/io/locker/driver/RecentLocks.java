package io.locker.driver;

import io.locker.api.LockName;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The locks that a client has used last. A failover may lose the last writes to a store, and with them a release: the
 * hold is then back, under a session that lives and has forgotten it.
 */
final class RecentLocks {
    /** How many locks {@link #trim} leaves. This bounds the reads that each client sends after a longer outage. */
    static final int MOST = 256;

    private final ReentrantLock guard = new ReentrantLock();
    /** The oldest first. */
    private final Map<LockName, Long> lastUsed = new LinkedHashMap<>();

    /** Remembers a lock, and returns whether there are now enough locks for {@link #trim}. */
    boolean add(LockName name, long now) {
        guard.lock();
        try {
            lastUsed.remove(name);
            lastUsed.put(name, now);
            return lastUsed.size() > MOST;
        } finally {
            guard.unlock();
        }
    }

    /**
     * Forgets the locks that were last used before a time, except the latest {@link #MOST} of them. Returns whether a
     * later call can forget more.
     */
    boolean trim(long before) {
        guard.lock();
        try {
            long old =
                    lastUsed.values().stream().takeWhile(at -> at - before < 0).count();
            for (Iterator<LockName> oldest = lastUsed.keySet().iterator(); old > MOST; old--) {
                oldest.next();
                oldest.remove();
            }
            return lastUsed.size() > MOST;
        } finally {
            guard.unlock();
        }
    }

    List<LockName> usedSince(long since) {
        guard.lock();
        try {
            return lastUsed.entrySet().stream()
                    .filter(entry -> entry.getValue() - since >= 0)
                    .map(Map.Entry::getKey)
                    .toList();
        } finally {
            guard.unlock();
        }
    }
}
