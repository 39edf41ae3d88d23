package io.locker.internal.hosts;

import java.util.HashMap;
import java.util.Map;

/**
 * What one server shows of its locks. A counter that is lower or missing proves that the server lacks a write, and so
 * does a lower number of a holder. A missing holder proves nothing, because it may have ended.
 *
 * @param holders the sessions or claims, each with a positive number that only rises, or with zero if it has expired
 * @param counters the revision counters, which only rise and are never deleted
 * @param inUse whether a holder is alive, and is not known to be left over from before the server's start
 * @param mayReplicate false if the server is known to apply no other server's writes
 * @param reserved how many numbers a counter may show beyond those issued; only a greater lead proves a write
 */
public record LiveLocks(
        Map<String, Long> holders, Map<String, Long> counters, boolean inUse, boolean mayReplicate, int reserved) {
    /** Creates the locks of a server whose counters are exact. */
    public LiveLocks(Map<String, Long> holders, Map<String, Long> counters, boolean inUse, boolean mayReplicate) {
        this(holders, counters, inUse, mayReplicate, 0);
    }

    /** Returns whether this server lacks writes of the other one, and that cannot be a healthy lag. */
    boolean isStaleBeside(LiveLocks other) {
        if (other.mayReplicate) {
            // Its holders may be copies of this server's.
            return other.inUse && !mayReplicate && lacksWritesOf(other) && lacksHoldersOf(other);
        }
        return lacksWritesOf(other) && (other.inUse || (!inUse && !mayReplicate && !other.lacksWritesOf(this)));
    }

    /** Returns whether this server is idle and ahead, and lacks a holder that may be live or may have ended here. */
    boolean isInDoubtBeside(LiveLocks other) {
        return !inUse && !mayReplicate && !other.mayReplicate && !canReplace(other) && other.lacksWritesOf(this);
    }

    /** Returns whether this server knows each lock that may be held on the other one. */
    boolean canReplace(LiveLocks other) {
        return !other.inUse || !(lacksNumbersOf(other) || lacksHoldersOf(other));
    }

    boolean lacksWritesOf(LiveLocks other) {
        return lacksNumbersOf(other)
                || holders.entrySet().stream()
                        .anyMatch(own -> own.getValue() < other.holders.getOrDefault(own.getKey(), 0L));
    }

    private boolean lacksNumbersOf(LiveLocks other) {
        return isBehind(counters, other.counters, other.reserved);
    }

    private boolean lacksHoldersOf(LiveLocks other) {
        return isBehind(holders, other.holders, 0);
    }

    private static boolean isBehind(Map<String, Long> own, Map<String, Long> other, int margin) {
        return other.entrySet().stream()
                .anyMatch(entry -> own.getOrDefault(entry.getKey(), 0L) < entry.getValue() - margin);
    }

    /** Returns what the server has had all the time until a later reading. */
    LiveLocks until(LiveLocks later) {
        return new LiveLocks(
                common(holders, later.holders),
                common(counters, later.counters),
                inUse && later.inUse,
                later.mayReplicate,
                reserved);
    }

    private static Map<String, Long> common(Map<String, Long> earlier, Map<String, Long> later) {
        Map<String, Long> both = new HashMap<>(earlier);
        both.replaceAll((key, value) -> Math.min(value, later.getOrDefault(key, 0L)));
        return both;
    }
}
