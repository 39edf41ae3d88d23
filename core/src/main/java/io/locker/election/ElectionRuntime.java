package io.locker.election;

import io.locker.api.AcquireOptions;
import io.locker.api.CandidateStatus;
import io.locker.api.DistributedLock;
import io.locker.api.Election;
import io.locker.internal.concurrent.BackgroundPool;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.internal.concurrent.Throttle;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/**
 * The threads and the poller that all elections of one client share. Idle threads end, so there is nothing to close.
 *
 * <p>A program can therefore run an election for each tenant. Elections avoid the client's callback thread, where a
 * slow callback would leave the lock held without a leader.
 */
public final class ElectionRuntime {
    private static final Duration IDLE = Duration.ofMillis(1_500);

    private final ElectionLocks locks;
    private final LockElection.Settings defaults;
    private final Executor candidates = boundedPool("locker-election");
    private final Executor listeners = BackgroundPool.onDemand(IDLE, DaemonThreads.factory("locker-election-listener"));
    private final Throttle campaignWarnings = new Throttle();
    private final Set<LockCandidate> joined = ConcurrentHashMap.newKeySet();
    private final ObserverPoller poller;

    /** Creates the runtime, but no thread. A backend {@code readsInBatches} if one request can inspect many locks. */
    public ElectionRuntime(ElectionLocks locks, LockElection.Settings defaults, boolean readsInBatches) {
        this.locks = locks;
        this.defaults = defaults;
        poller = new ObserverPoller(locks, defaults, boundedPool("locker-election-poll"), readsInBatches ? 100 : 1);
    }

    private static Executor boundedPool(String name) {
        return BackgroundPool.bounded(4, IDLE, DaemonThreads.factory(name));
    }

    /** Returns the election on a lock, which must be in update mode. */
    public Election election(DistributedLock lock) {
        return new LockElection(lock, this, defaults, AcquireOptions.defaults());
    }

    /** Returns the status of each candidate that has not left, beginning with the failing ones. */
    public List<CandidateStatus> statuses() {
        return joined.stream()
                .map(LockCandidate::status)
                .filter(status -> status.state() != CandidateStatus.State.LEFT)
                .sorted(Comparator.comparing((CandidateStatus status) -> !status.failing())
                        .thenComparing(CandidateStatus::election)
                        .thenComparing(CandidateStatus::candidate))
                .toList();
    }

    /** Reports every candidate to the client's observers, one of which is new. */
    public void reportCandidates() {
        joined.forEach(LockCandidate::report);
    }

    /** Returns the candidates that have not finished leaving. */
    Set<LockCandidate> joined() {
        return joined;
    }

    ElectionLocks locks() {
        return locks;
    }

    /** Returns the executor for candidates' requests. It never runs a body or a listener. */
    Executor candidates() {
        return candidates;
    }

    /** Returns the executor for listeners. It grows, so that a blocked listener does not stop the others. */
    Executor listeners() {
        return listeners;
    }

    Throttle campaignWarnings() {
        return campaignWarnings;
    }

    ObserverPoller poller() {
        return poller;
    }
}
