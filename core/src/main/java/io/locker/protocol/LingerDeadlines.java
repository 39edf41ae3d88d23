package io.locker.protocol;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.statemachine.ClaimId;
import java.util.HashMap;
import java.util.Map;

/**
 * The times until which the holds that a process has released must linger. If a store loses such a release, the client
 * repeats it with the remaining time.
 *
 * <p>It outlives the lock clients, which share it. Safe for use by several threads.
 */
public final class LingerDeadlines {
    private static final int FEW = 16;

    private final Object guard = new Object();

    @GuardedBy("guard")
    private final Map<ClaimId, Long> deadlines = new HashMap<>();

    @GuardedBy("guard")
    private int pruneAt = FEW;

    void add(ClaimId claim, long lingerMicros, long now) {
        synchronized (guard) {
            if (deadlines.size() >= pruneAt) {
                deadlines.values().removeIf(deadline -> deadline - now <= 0);
                pruneAt = Math.max(FEW, 2 * deadlines.size());
            }
            deadlines.put(claim, now + lingerMicros * 1_000);
        }
    }

    /** How long a hold should still linger; 0 if it should not. */
    long microsLeft(ClaimId claim, long now) {
        synchronized (guard) {
            return Math.max(0, deadlines.getOrDefault(claim, now) - now) / 1_000;
        }
    }
}
