package io.locker.ui.model;

import io.locker.api.LockName;
import io.locker.ui.model.ObservedLock.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The locks of one polling round that a viewer may see, and the data derived from them. Everything is derived from the
 * visible locks alone, so no count or cycle reveals a hidden one. Immutable.
 */
public final class Overview {
    private static final Comparator<ObservedLock> LONGEST_WAIT_FIRST = Comparator.<ObservedLock, Since>comparing(
                    lock -> lock.longestWait().orElseThrow())
            .thenComparingInt(lock -> -lock.waiters().size());

    private final Snapshot snapshot;
    private final @Nullable Predicate<LockName> visible;
    private final List<ObservedLock> locks;
    private final List<ObservedLock> contended;
    private final List<ObservedLock> elections;
    private final List<JobStatus> jobs;
    private final WaitGraph graph;
    private final List<ClientSummary> clients;
    private final List<ShardAssignment> shardGroups;
    private final int held;
    private final int deadHolders;
    private final boolean conclusive;

    Overview(Snapshot snapshot, @Nullable Predicate<LockName> visible) {
        this.snapshot = snapshot;
        this.visible = visible;
        List<ObservedLock> waitedFor = new ArrayList<>();
        List<ObservedLock> abandoned = new ArrayList<>();
        List<ObservedLock> quiet = new ArrayList<>();
        List<ObservedLock> histories = new ArrayList<>();
        for (ObservedLock lock : snapshot.locks()) {
            if (!isVisible(lock.name()) || lock.isInternal()) {
                continue;
            }
            if (lock.job().isPresent()) {
                histories.add(lock);
            } else if (lock.isContended()) {
                waitedFor.add(lock);
            } else {
                (lock.deadHolders() > 0 || lock.leaderless().isPresent() ? abandoned : quiet).add(lock);
            }
        }
        contended = waitedFor.stream().sorted(LONGEST_WAIT_FIRST).toList();
        locks = Stream.of(contended, abandoned, quiet).flatMap(List::stream).toList();
        elections = locks.stream()
                .filter(lock -> lock.kind() == Kind.ELECTION)
                .sorted(Comparator.comparing(lock -> lock.leaderless().isEmpty()))
                .toList();
        jobs = histories.stream()
                .map(history ->
                        JobStatus.of(history, name -> isVisible(name) ? find(snapshot, name) : Optional.empty()))
                .sorted(Comparator.comparing(JobStatus::state))
                .toList();
        clients = ClientSummary.of(locks);
        graph = new WaitGraph(contended, locks, (lock, waiter) -> lock.hasPersisted(waiter.stalledSince()));
        shardGroups = ShardAssignment.of(locks);
        held = (int) locks.stream().filter(lock -> !lock.holders().isEmpty()).count();
        deadHolders = locks.stream().mapToInt(ObservedLock::deadHolders).sum();
        OptionalLong observedBy = snapshot.reading().observedBy();
        conclusive = observedBy.isPresent() && !hasUnconfirmedAlarm(observedBy.getAsLong());
    }

    private static Optional<ObservedLock> find(Snapshot snapshot, LockName name) {
        ObservedLock key = new ObservedLock(name, ObservedLock.Claims.NONE, 0, null, 0);
        int index = Collections.binarySearch(snapshot.locks(), key, Comparator.comparing(ObservedLock::name));
        return Optional.ofNullable(
                index >= 0 ? snapshot.locks().get(index) : snapshot.watched().get(name));
    }

    Snapshot snapshot() {
        return snapshot;
    }

    boolean isVisible(LockName name) {
        return visible == null || visible.test(name);
    }

    /** Returns the progress of the reader. A viewer with limited rights learns nothing about other names. */
    public Scan scan() {
        Scan scan = snapshot.scan();
        return visible == null
                ? scan
                : new Scan(scan.complete(), locks.size() + jobs.size(), null, scan.pass(), Math.min(1, scan.omitted()));
    }

    /** Returns the locks other than job histories: by longest wait, then abandoned ones, then by name. */
    public List<ObservedLock> locks() {
        return locks;
    }

    /** Returns a lock, or empty if it has not been read. An unused lock is read only if it is watched. */
    public Optional<ObservedLock> lock(LockName name) {
        return isVisible(name) ? find(snapshot, name) : Optional.empty();
    }

    /** Returns the locks that have a blocked waiter, ordered by longest wait. */
    public List<ObservedLock> contended() {
        return contended;
    }

    /**
     * Returns whether the order of the {@linkplain #contended() contended} locks is that of their real waits. A wait
     * that began before it was observed may be longer than any that precedes it.
     */
    public boolean isOrderOfWaitsKnown() {
        return contended.stream()
                .skip(1)
                .flatMap(lock -> lock.blocked().stream())
                .noneMatch(waiter -> waiter.since().atLeast());
    }

    /** Returns the programs that others wait for, the worst first. Each call computes them anew. */
    public List<Blocker> blockers() {
        return Blocker.of(contended, graph);
    }

    /** Returns the number of blocked waiters. */
    public int blockedWaiters() {
        return contended.stream().mapToInt(lock -> lock.blocked().size()).sum();
    }

    /** Returns the number of locks that have a holder. */
    public int held() {
        return held;
    }

    /** Returns the number of holders whose sessions have ended. */
    public int deadHolders() {
        return deadHolders;
    }

    /** Returns the wait-for graph of the programs. */
    public WaitGraph graph() {
        return graph;
    }

    /** Returns the programs that hold or await a lock; those with the longest waits come first. */
    public List<ClientSummary> clients() {
        return clients;
    }

    /** Returns the elections; those without a leader come first. */
    public List<ObservedLock> elections() {
        return elections;
    }

    /** Returns the elections that are {@linkplain ObservedLock#leaderless() without a leader}. */
    public List<ObservedLock> leaderless() {
        return elections.stream().filter(lock -> lock.leaderless().isPresent()).toList();
    }

    /**
     * Returns whether the absence of an alarm means something: all locks have been read, and each cycle or vacancy that
     * was found then has either ended or been reported.
     */
    public boolean isConclusive() {
        return conclusive;
    }

    /** Returns whether a state that was observed by the given time would be reported if it persisted for longer. */
    private boolean hasUnconfirmedAlarm(long observedBy) {
        return hasUnconfirmedCycle(observedBy)
                || elections.stream()
                        .filter(lock -> lock.leaderless().isEmpty())
                        .map(lock -> lock.claims().leaderless())
                        .anyMatch(since -> since != null && since.nanos() - observedBy <= 0);
    }

    private boolean hasUnconfirmedCycle(long observedBy) {
        if (contended.stream().allMatch(lock -> lock.hasPersisted(observedBy))) {
            return false;
        }
        WaitGraph suspected =
                new WaitGraph(contended, locks, (lock, waiter) -> waiter.stalledSince() - observedBy <= 0);
        return suspected.cycles().size() > graph.cycles().size()
                || suspected.selfWaits().size() > graph.selfWaits().size();
    }

    /** Returns the shard groups, ordered by name. */
    public List<ShardAssignment> shardGroups() {
        return shardGroups;
    }

    /** Returns the jobs; those that need attention come first. */
    public List<JobStatus> jobs() {
        return jobs;
    }
}
