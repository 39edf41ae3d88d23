package io.locker.ui.model;

import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.ui.model.Claimant.Client;
import io.locker.ui.model.ObservedLock.Holder;
import io.locker.ui.model.ObservedLock.Waiter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The wait-for graph of programs. Programs with several threads wait for each other all the time, and locks are not
 * read atomically. So a wait is part of a cycle only if its lock has had the same grants for
 * {@link ObservedLock#PERSISTENCE}. Immutable.
 *
 * <p>A longer time would raise fewer false alarms for long holds, but {@code locker top --once} has to wait for it.
 *
 * <p>A semaphore is part of a cycle only if all its holders wait. The page calls a cycle of programs a possible
 * deadlock, and a cycle of nested {@code locker run} commands a likely one. The graph lacks these waiters, and so any
 * cycle that one of them is part of:
 *
 * <ul>
 *   <li>a client that polls or repeats {@code tryAcquire} instead of queuing, as every waiter does on {@code nis:};
 *   <li>a holder that waits to upgrade its lock to exclusive mode;
 *   <li>a thread that waits for an exclusive lock which another thread of the same process already holds or awaits;
 *   <li>a call that waits for permits or for update mode inside its client, because that client already has too many
 *       waiters in the queue.
 * </ul>
 */
public final class WaitGraph {
    /** Bounds the edges of a lock with many holders and many waiters. Holders that wait themselves come first. */
    private static final int MAX_HOLDERS_PER_WAITER = 16;

    private final List<Edge> edges = new ArrayList<>();

    /** The edges that can be part of a cycle. */
    private final List<Edge> stuck = new ArrayList<>();

    private final Set<String> waitingPrograms = new HashSet<>();
    private final List<Cycle> cycles;
    private final Set<Edge> edgesInCycles = new HashSet<>();
    private final Set<LockName> locksInCycles = new HashSet<>();
    private final Set<String> programsInCycles = new HashSet<>();

    /** The reason why one client waits for another. */
    public enum Reason {
        /** The other client holds the lock. */
        HOLDS,
        /** The other client is ahead in the queue, and no holder conflicts. */
        QUEUED,
        /** The client is a {@code locker run} whose command started the other. */
        ENCLOSES
    }

    /** An edge from a waiting client to the client that it waits for. The wait is null for {@link Reason#ENCLOSES}. */
    public record Edge(
            Reason reason, Client from, Client to, @Nullable Wait waiting) {}

    /** A wait for a lock, which may be a semaphore, by a claim that may be a nested {@code locker run}. */
    public record Wait(LockName lock, Since since, boolean semaphore, boolean nested) {
        static Wait of(ObservedLock lock, Waiter waiter) {
            return new Wait(
                    lock.name(), waiter.since(), lock.limit() > 0, waiter.who().inside() != null);
        }
    }

    /**
     * A name that waits for several locks that are held under the same name. The backend does not show which of the
     * threads or clients behind the name holds which lock, so this may be contention or a deadlock.
     */
    public record SelfWait(String client, List<LockName> locks) {}

    /** Creates the graph. The predicate selects the waits that have lasted long enough to count for cycles. */
    WaitGraph(List<ObservedLock> contended, List<ObservedLock> all, BiPredicate<ObservedLock, Waiter> lasts) {
        List<Claimant> waiting = contended.stream()
                .flatMap(lock -> lock.blocked().stream())
                .map(Waiter::who)
                .toList();
        List<Edge> enclosures = enclosures(waiting, all);
        waiting.forEach(who -> waitingPrograms.add(who.client().program()));
        enclosures.forEach(edge -> waitingPrograms.add(edge.from().program()));
        contended.forEach(lock -> addWaits(lock, lasts));
        edges.addAll(enclosures);
        stuck.addAll(enclosures);
        cycles = CycleFinder.find(stuck);
        for (Cycle cycle : cycles) {
            for (Edge edge : cycle.edges()) {
                edgesInCycles.add(edge);
                programsInCycles.add(edge.from().program());
                if (edge.waiting() != null) {
                    locksInCycles.add(edge.waiting().lock());
                }
            }
        }
        edges.sort(Comparator.comparing(edge -> !edgesInCycles.contains(edge)));
    }

    /** Links each waiting run with the runs around it. */
    private static List<Edge> enclosures(List<Claimant> waiting, List<ObservedLock> all) {
        if (waiting.stream().allMatch(who -> who.inside() == null)) {
            return List.of();
        }
        Map<String, Claimant> bySession = new HashMap<>();
        all.stream()
                .flatMap(ObservedLock::claimants)
                .forEach(who -> bySession.merge(who.session(), who, (one, other) -> other.isDead() ? other : one));
        List<Edge> enclosures = new ArrayList<>();
        Set<String> linked = new HashSet<>();
        for (Claimant start : waiting) {
            Claimant inner = start;
            while (inner.inside() != null && linked.add(inner.session())) {
                Claimant outer = bySession.get(inner.inside());
                if (outer != null && !outer.isDead() && !outer.session().equals(inner.session())) {
                    enclosures.add(new Edge(Reason.ENCLOSES, outer.client(), inner.client(), null));
                    inner = outer;
                }
            }
        }
        return enclosures;
    }

    /** Any holder of a semaphore can end a wait for it, so that wait is stuck only if all of them wait. */
    private void addWaits(ObservedLock lock, BiPredicate<ObservedLock, Waiter> lasts) {
        boolean canBeStuck = lock.limit() == 0 || lock.holders().stream().allMatch(this::waits);
        Map<LockMode, List<Holder>> conflicting = new EnumMap<>(LockMode.class);
        Set<List<Client>> pairs = new HashSet<>();
        Waiter ahead = null;
        for (Waiter waiter : lock.blocked()) {
            Claimant who = waiter.who();
            Wait wait = Wait.of(lock, waiter);
            boolean isStuck = canBeStuck && lasts.test(lock, waiter);
            List<Holder> blockers = conflicting.computeIfAbsent(who.share().mode(), mode -> blockers(lock, mode));
            for (Holder holder : blockers) {
                if (pairs.add(List.of(who.client(), holder.who().client()))) {
                    add(new Edge(Reason.HOLDS, who.client(), holder.who().client(), wait), isStuck && waits(holder));
                }
            }
            if (blockers.isEmpty()
                    && ahead != null
                    && pairs.add(List.of(who.client(), ahead.who().client()))) {
                add(new Edge(Reason.QUEUED, who.client(), ahead.who().client(), wait), isStuck);
            }
            ahead = who.share().mode() == LockMode.SHARED ? ahead : waiter;
        }
    }

    /** A dead holder waits for nothing, even if a restarted program has its name. */
    private boolean waits(Holder holder) {
        return !holder.released()
                && !holder.who().isDead()
                && waitingPrograms.contains(holder.who().client().program());
    }

    private List<Holder> blockers(ObservedLock lock, LockMode mode) {
        return lock.holdersAgainst(mode)
                .sorted(Comparator.comparing(holder -> !waits(holder)))
                .limit(MAX_HOLDERS_PER_WAITER)
                .toList();
    }

    private void add(Edge edge, boolean isStuck) {
        edges.add(edge);
        if (isStuck) {
            stuck.add(edge);
        }
    }

    /** Returns the edges: those in cycles, then the others by the longest wait for their lock. */
    public List<Edge> edges() {
        return Collections.unmodifiableList(edges);
    }

    /** Returns up to 20 cycles that share no edge. */
    public List<Cycle> cycles() {
        return cycles;
    }

    /** Returns the names that have persistently waited for themselves, other than in the {@link #cycles}. */
    public List<SelfWait> selfWaits() {
        Map<String, Set<LockName>> locks = new TreeMap<>();
        Map<String, String> names = new HashMap<>();
        for (Edge edge : stuck) {
            Wait wait = edge.waiting();
            String program = edge.from().program();
            if (edge.reason() == Reason.HOLDS
                    && wait != null
                    && !wait.semaphore()
                    && !isInCycle(wait.lock())
                    && program.equals(edge.to().program())) {
                locks.computeIfAbsent(program, key -> new TreeSet<>()).add(wait.lock());
                names.put(program, edge.from().name());
            }
        }
        return locks.entrySet().stream()
                .filter(own -> own.getValue().size() > 1)
                .map(own -> new SelfWait(names.getOrDefault(own.getKey(), ""), List.copyOf(own.getValue())))
                .toList();
    }

    /** Returns whether an edge is part of one of the {@link #cycles}. */
    public boolean isInCycle(Edge edge) {
        return edgesInCycles.contains(edge);
    }

    /** Returns whether a lock is part of one of the {@link #cycles}. */
    public boolean isInCycle(LockName lock) {
        return locksInCycles.contains(lock);
    }

    /** Returns whether the program of a session is part of one of the {@link #cycles}. */
    public boolean isInCycle(Client client) {
        return programsInCycles.contains(client.program());
    }
}
