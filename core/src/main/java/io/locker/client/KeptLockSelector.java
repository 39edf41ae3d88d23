package io.locker.client;

import io.locker.api.AcquireOptions;
import io.locker.api.LockName;
import io.locker.driver.ClientContext;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.protocol.KeptGrant;
import io.locker.spi.Capability;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Selects the locks that a client watches and may keep, and returns the kept ones when the process exits. */
final class KeptLockSelector {

    /** A crashed keeper blocks an unused lock for one lease, so this bounds that delay. */
    static final Duration LONGEST_LEASE = Duration.ofSeconds(30);

    /** How many locks a client watches at one time. It does not keep further ones. */
    static final int MOST = 1_024;

    private final ClientContext client;
    private final @Nullable Thread exitHook;
    private volatile boolean enabled;
    private final Map<LockName, KeptLockHeuristic> usages = new ConcurrentHashMap<>();
    private volatile long sweptAt;

    KeptLockSelector(ClientContext client, boolean wanted) {
        this.client = client;
        // Others recall a lock by queuing, and the keeper must hear of that at once.
        enabled = wanted
                && client.capabilities().has(Capability.FIFO)
                && client.capabilities().has(Capability.PUSH);
        sweptAt = client.time().nanos();
        exitHook = enabled ? DaemonThreads.create("locker-exit", this::returnAll) : null;
        if (exitHook != null) {
            try {
                Runtime.getRuntime().addShutdownHook(exitHook);
            } catch (IllegalStateException exiting) {
                enabled = false;
            }
        }
    }

    boolean isEnabled() {
        return enabled;
    }

    /** Stops keeping and releases the unused grants, which would otherwise block others for a lease after the exit. */
    void returnAll() {
        enabled = false;
        long deadline = client.time().nanos() + client.requestTimeout().toNanos();
        List<KeptLock> kept = usages.values().stream()
                .map(KeptLockHeuristic::latest)
                .filter(Objects::nonNull)
                .toList();
        kept.forEach(KeptLock::end);
        kept.forEach(lock -> lock.awaitReturn(deadline));
    }

    void close() {
        if (exitHook != null) {
            try {
                Runtime.getRuntime().removeShutdownHook(exitHook);
            } catch (IllegalStateException exiting) {
                // The hook is already running.
            }
        }
    }

    /** Holds with their own time limits need timers, and actors must be visible to deadlock detection. */
    private boolean mayKeep(AcquireParameters target) {
        AcquireOptions options = target.options();
        return enabled
                && target.demand().isExclusive()
                && options.renewal()
                && options.maxHold().isEmpty()
                && options.holdAtLeast().isZero()
                && options.actor().isEmpty()
                && options.lease().orElse(client.lease()).compareTo(LONGEST_LEASE) <= 0;
    }

    /** Returns how the client has used a lock lately; null if this acquire must not keep it. */
    @Nullable
    KeptLockHeuristic usage(AcquireParameters target, long now) {
        if (!mayKeep(target)) {
            return null;
        }
        LockName name = target.name();
        KeptLockHeuristic usage = usages.get(name);
        if (usage != null) {
            return usage;
        }
        if (usages.size() >= MOST && now - sweptAt >= KeptGrant.IDLE) {
            sweptAt = now;
            usages.values().removeIf(other -> other.isStale(now));
        }
        return usages.size() < MOST ? usages.computeIfAbsent(name, absent -> new KeptLockHeuristic(now)) : null;
    }

    /** Records that a claim has queued behind a grant of this client. Does not block. */
    void contended(LockName name, boolean grantIsKept) {
        KeptLockHeuristic usage = usages.get(name);
        if (usage != null) {
            usage.contended(grantIsKept, client.time().nanos());
        }
    }

    /** Whether a hold of this client uses a kept grant, so that recalling it is of no use. */
    boolean isInUse(LockName name) {
        KeptLockHeuristic usage = usages.get(name);
        KeptLock latest = usage == null ? null : usage.latest();
        return latest != null && latest.isInUse();
    }
}
