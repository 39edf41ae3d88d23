package io.locker.driver;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The sessions that a store has lately reported as dead. A process often dies with many locks, so a waiter that finds
 * such a session among the holders asks the store at once, and not only at its next poll. This is only a hint: it
 * decides when a client asks, and never the answer. Thread-safe.
 */
final class RecentDeaths {
    private static final int CAPACITY = 1_024;

    private final Set<String> sessions = ConcurrentHashMap.newKeySet();

    /** Records the store's answer to a question for dead sessions. */
    void onAnswer(Set<String> suspects, Set<String> dead) {
        suspects.forEach(sessions::remove);
        if (sessions.size() + dead.size() > CAPACITY) {
            sessions.clear();
        }
        dead.stream().limit(CAPACITY).forEach(sessions::add);
    }

    Set<String> sessions() {
        return sessions;
    }
}
