package io.locker.client;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.api.AcquireOptions;
import io.locker.protocol.KeptGrant;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** How a client has used one lock lately, and whether that makes the lock worth keeping. */
final class KeptLockHeuristic {

    /** The number of prompt grants in quick succession after which the client keeps the lock. */
    static final int STREAK = 32;

    /** How long the client does not keep a lock that other clients have requested, in nanoseconds. */
    static final long COOLDOWN = 5_000_000_000L;

    private final Object mutex = new Object();
    private volatile @Nullable KeptLock kept;

    @GuardedBy("mutex")
    private AcquireOptions lastOptions = AcquireOptions.defaults();

    @GuardedBy("mutex")
    private int streak;

    @GuardedBy("mutex")
    private int ordinaryAcquires;

    @GuardedBy("mutex")
    private long grantedAt;

    @GuardedBy("mutex")
    private long cooldownEnd;

    KeptLockHeuristic(long now) {
        grantedAt = now;
        cooldownEnd = now;
    }

    /** The latest period of keeping, which may have ended. */
    @Nullable
    KeptLock latest() {
        return kept;
    }

    /** Returns the current period of keeping, if any. */
    @Nullable
    KeptLock current() {
        KeptLock latest = kept;
        return latest == null || latest.hasEnded() ? null : latest;
    }

    /** Returns the current period, or begins one if the lock is worth keeping. */
    @Nullable
    KeptLock keepIfWorthIt(long now, Supplier<KeptLock> period) {
        synchronized (mutex) {
            if (current() == null && streak >= STREAK && now - grantedAt < KeptGrant.IDLE && now - cooldownEnd >= 0) {
                streak = 0;
                kept = period.get();
            }
            return current();
        }
    }

    void ordinaryAcquireBegan() {
        synchronized (mutex) {
            ordinaryAcquires++;
        }
    }

    /** A prompt acquire got the lock quickly, and did not queue at the backend. */
    void ordinaryAcquireEnded(AcquireOptions options, boolean prompt, long now) {
        synchronized (mutex) {
            boolean continues = now - grantedAt < KeptGrant.IDLE && KeptLock.canShareGrant(options, lastOptions);
            int before = continues ? Math.min(streak, STREAK) : 0;
            streak = prompt && current() == null ? before + 1 : 0;
            ordinaryAcquires--;
            lastOptions = options;
            grantedAt = now;
        }
    }

    /**
     * Records that a claim has queued behind a grant. The backend does not identify the claim. When a period begins or
     * ends, this client's kept and ordinary claims queue behind each other, which must not cause a cooldown.
     */
    void contended(boolean grantIsKept, long now) {
        synchronized (mutex) {
            boolean keeping = current() != null;
            if (grantIsKept ? keeping && ordinaryAcquires == 0 : !keeping) {
                cooldownEnd = now + COOLDOWN;
            }
        }
    }

    /** Whether forgetting this changes no decision. */
    boolean isStale(long now) {
        synchronized (mutex) {
            KeptLock latest = kept;
            return (latest == null || (latest.hasEnded() && !latest.isInUse()))
                    && now - grantedAt >= KeptGrant.IDLE
                    && now - cooldownEnd >= 0;
        }
    }
}
