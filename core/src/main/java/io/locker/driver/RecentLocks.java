package io.locker.driver;

import io.locker.api.LockName;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The locks that a client has used last. A failover may lose the last writes to a store, and with them a release: the
 * hold is then back, under a session that lives and has forgotten it.
 */
final class RecentLocks {
    /** Bounds the reads with which each client greets a store that has just come back. */
    static final int MOST = 256;

    private final ReentrantLock guard = new ReentrantLock();
    /** The oldest first. */
    private final Map<LockName, Long> lastUsed = new LinkedHashMap<>();

    void add(LockName name, long now) {
        guard.lock();
        try {
            lastUsed.remove(name);
            lastUsed.put(name, now);
            if (lastUsed.size() > MOST) {
                lastUsed.remove(lastUsed.keySet().iterator().next());
            }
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
