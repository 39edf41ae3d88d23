package io.locker.internal.hosts;

import java.util.HashMap;
import java.util.Map;

/**
 * What one server shows of the locks that are in use on it. Each number only rises, so a server with a lower one, or
 * with none, lacks a write.
 *
 * @param holders the sessions or claims that are alive, each with the end of its lease or with zero
 * @param counters the revision counters, which are never deleted
 */
public record LiveLocks(Map<String, Long> holders, Map<String, Long> counters, Replicates replicates) {
    /** Whether a server applies the writes of another one. */
    public enum Replicates {
        NO,
        UNKNOWN,
        YES
    }

    /**
     * Returns whether the other server is in use, and has a write that this one lacks. A missing holder proves that
     * only if neither server replicates, because a copy that lags still shows holders that have ended.
     */
    boolean lacksWritesOf(LiveLocks other) {
        if (other.holders.isEmpty() || (replicates == Replicates.YES && other.replicates == Replicates.YES)) {
            return false;
        }
        return isBehind(counters, other.counters)
                || (replicates == Replicates.NO
                        && other.replicates == Replicates.NO
                        && isBehind(holders, other.holders));
    }

    private static boolean isBehind(Map<String, Long> own, Map<String, Long> other) {
        return other.entrySet().stream().anyMatch(entry -> own.getOrDefault(entry.getKey(), -1L) < entry.getValue());
    }

    /** Returns what the server has had all the time until a later reading. */
    LiveLocks until(LiveLocks later) {
        return new LiveLocks(common(holders, later.holders), common(counters, later.counters), replicates);
    }

    private static Map<String, Long> common(Map<String, Long> earlier, Map<String, Long> later) {
        Map<String, Long> both = new HashMap<>(earlier);
        both.keySet().retainAll(later.keySet());
        both.replaceAll((key, value) -> Math.min(value, later.getOrDefault(key, value)));
        return both;
    }
}
