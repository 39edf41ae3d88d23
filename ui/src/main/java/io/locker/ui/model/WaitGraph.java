package io.locker.ui.model;

import io.locker.api.Liveness;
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
import org.jspecify.annotations.Nullable;

/**
 * The wait-for graph of sessions. Locks are not read atomically, so only a wait that two reads found unchanged can be
 * part of a cycle. Immutable.
 */
public final class WaitGraph {
    /** Bounds the edges of a lock with many holders and many waiters. Holders that wait themselves come first. */
    private static final int MAX_HOLDERS_PER_WAITER = 16;

    private final List<Edge> edges = new ArrayList<>();
    private final List<Edge> lasting = new ArrayList<>();
    private final List<Cycle> cycles;
    private final Set<Edge> edgesInCycles = new HashSet<>();
    private final Set<LockName> locksInCycles = new HashSet<>();
    private final Set<String> sessionsInCycles = new HashSet<>();

    /** The reason why one session waits for another. */
    public enum Reason {
        /** The other session holds the lock. */
        HOLDS,
        /** The other session is ahead in the queue, and no holder conflicts. */
        QUEUED,
        /** The session is a {@code locker run} whose command started the other. */
        ENCLOSES
    }

    /**
     * An edge from a waiting session to the session that it waits for. The wait is null for {@link Reason#ENCLOSES}.
     */
    public record Edge(
            Reason reason, Client from, Client to, @Nullable Wait waiting) {}

    /** A wait for a lock, which may be a semaphore, by a claim that may be a nested {@code locker run}. */
    public record Wait(LockName lock, Since since, boolean semaphore, boolean nested) {}

    WaitGraph(List<ObservedLock> contended, List<ClientSummary> clients) {
        Set<String> waiting = new HashSet<>();
        contended.forEach(lock ->
                lock.blocked().forEach(waiter -> waiting.add(waiter.who().session())));
        List<Edge> enclosures = enclosures(clients, waiting);
        contended.forEach(lock -> addWaits(lock, waiting));
        edges.addAll(enclosures);
        lasting.addAll(enclosures);
        cycles = CycleFinder.find(lasting);
        for (Cycle cycle : cycles) {
            for (Edge edge : cycle.edges()) {
                edgesInCycles.add(edge);
                sessionsInCycles.add(edge.from().session());
                if (edge.waiting() != null) {
                    locksInCycles.add(edge.waiting().lock());
                }
            }
        }
        edges.sort(Comparator.comparing(edge -> !edgesInCycles.contains(edge)));
    }

    /** Links each waiting run with the runs around it, and adds those to the waiting sessions. */
    private static List<Edge> enclosures(List<ClientSummary> clients, Set<String> waiting) {
        Map<String, ClientSummary> bySession = new HashMap<>();
        clients.forEach(client -> bySession.put(client.client().session(), client));
        List<Edge> enclosures = new ArrayList<>();
        Set<String> linked = new HashSet<>();
        for (ClientSummary client : clients) {
            ClientSummary inner = client;
            while (waiting.contains(inner.client().session())
                    && linked.add(inner.client().session())) {
                ClientSummary outer = inner.inside().map(bySession::get).orElse(null);
                if (outer != null && outer.liveness() != Liveness.DEAD && !outer.equals(inner)) {
                    enclosures.add(new Edge(Reason.ENCLOSES, outer.client(), inner.client(), null));
                    waiting.add(outer.client().session());
                    inner = outer;
                }
            }
        }
        return enclosures;
    }

    private void addWaits(ObservedLock lock, Set<String> waiting) {
        Map<LockMode, List<Holder>> conflicting = new EnumMap<>(LockMode.class);
        Set<List<Client>> pairs = new HashSet<>();
        Waiter ahead = null;
        for (Waiter waiter : lock.blocked()) {
            Claimant who = waiter.who();
            Wait wait = new Wait(lock.name(), waiter.since(), lock.limit() > 0, who.inside() != null);
            List<Holder> blockers =
                    conflicting.computeIfAbsent(who.share().mode(), mode -> blockers(lock, mode, waiting));
            for (Holder holder : blockers) {
                if (pairs.add(List.of(who.client(), holder.who().client()))) {
                    add(
                            new Edge(Reason.HOLDS, who.client(), holder.who().client(), wait),
                            waiter.stalled() && !holder.released());
                }
            }
            if (blockers.isEmpty()
                    && ahead != null
                    && pairs.add(List.of(who.client(), ahead.who().client()))) {
                add(new Edge(Reason.QUEUED, who.client(), ahead.who().client(), wait), waiter.stalled());
            }
            ahead = who.share().mode() == LockMode.SHARED ? ahead : waiter;
        }
    }

    private static List<Holder> blockers(ObservedLock lock, LockMode mode, Set<String> waiting) {
        return lock.holders().stream()
                .filter(holder ->
                        lock.limit() > 0 || holder.who().share().mode().conflictsWith(mode))
                .sorted(Comparator.comparing(
                        holder -> !waiting.contains(holder.who().session())))
                .limit(MAX_HOLDERS_PER_WAITER)
                .toList();
    }

    /** One thread of a client that waits for another is ordinary contention. */
    private void add(Edge edge, boolean lasts) {
        edges.add(edge);
        if (lasts && !edge.from().session().equals(edge.to().session())) {
            lasting.add(edge);
        }
    }

    /** Returns all edges: those in cycles, then the others by the longest wait for their lock. */
    public List<Edge> edges() {
        return Collections.unmodifiableList(edges);
    }

    /** Returns up to 20 cycles that share no edge. */
    public List<Cycle> cycles() {
        return cycles;
    }

    /** Returns whether an edge is part of one of the {@link #cycles}. */
    public boolean isInCycle(Edge edge) {
        return edgesInCycles.contains(edge);
    }

    /** Returns whether a lock is part of one of the {@link #cycles}. */
    public boolean isInCycle(LockName lock) {
        return locksInCycles.contains(lock);
    }

    /** Returns whether a session is part of one of the {@link #cycles}. */
    public boolean isInCycle(Client client) {
        return sessionsInCycles.contains(client.session());
    }
}
