package io.locker.ui.model;

import io.locker.api.Liveness;
import io.locker.api.LockName;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A program, with the locks that it holds and waits for. Its dead sessions have a summary of their own, because a
 * restarted program may have the same name. Does not change after {@link #of} has returned.
 *
 * <p>A program is a holder name. It has a session for each lease and partition, and over HTTP for each hold, and the
 * name is the only link between them that every version stores.
 */
public final class ClientSummary {
    private final List<LockName> holds = new ArrayList<>();
    private final List<LockName> waitsFor = new ArrayList<>();
    private final Set<String> sessions = new TreeSet<>();
    private final Claimant who;
    private @Nullable Since longestWait;

    private ClientSummary(Claimant who) {
        this.who = who;
    }

    static List<ClientSummary> of(List<ObservedLock> locks) {
        // Locks are read at different times, and a session that has ended stays dead.
        Map<String, Claimant> dead = new HashMap<>();
        locks.stream()
                .flatMap(ObservedLock::claimants)
                .filter(Claimant::isDead)
                .forEach(who -> dead.put(who.session(), who));
        Map<List<Object>, ClientSummary> programs = new HashMap<>();
        Function<Claimant, ClientSummary> summary = who -> summary(programs, dead.getOrDefault(who.session(), who));
        for (ObservedLock lock : locks) {
            for (ObservedLock.Holder holder : lock.holders()) {
                if (!holder.released()) {
                    summary.apply(holder.who()).holds.add(lock.name());
                }
            }
            for (ObservedLock.Waiter waiter : lock.waiters()) {
                summary.apply(waiter.who()).waitsFor.add(lock.name());
            }
            for (ObservedLock.Waiter waiter : lock.blocked()) {
                ClientSummary client = summary.apply(waiter.who());
                if (client.longestWait == null || waiter.since().compareTo(client.longestWait) < 0) {
                    client.longestWait = waiter.since();
                }
            }
        }
        return programs.values().stream()
                .sorted(Comparator.comparing((ClientSummary client) -> client.longestWait == null)
                        .thenComparing(client -> client.longestWait().orElse(new Since(0, false)))
                        .thenComparing(client -> client.client().name())
                        .thenComparing(client -> client.client().session()))
                .toList();
    }

    private static ClientSummary summary(Map<List<Object>, ClientSummary> programs, Claimant who) {
        ClientSummary client =
                programs.computeIfAbsent(List.of(who.client().program(), who.isDead()), key -> new ClientSummary(who));
        client.sessions.add(who.session());
        return client;
    }

    /** Returns the sessions that hold or await a lock. */
    public Set<String> sessions() {
        return Collections.unmodifiableSet(sessions);
    }

    /** Returns the name, and one of the sessions. */
    public Claimant.Client client() {
        return who.client();
    }

    /** Returns the liveness of the sessions, as reported by the backend. */
    public Liveness liveness() {
        return who.liveness();
    }

    /** Returns the session of the enclosing {@code locker run}. */
    public Optional<String> inside() {
        return Optional.ofNullable(who.inside());
    }

    /** Returns the lock of each hold. */
    public List<LockName> holds() {
        return Collections.unmodifiableList(holds);
    }

    /** Returns the lock of each waiting claim. */
    public List<LockName> waitsFor() {
        return Collections.unmodifiableList(waitsFor);
    }

    /** Returns the start of the longest wait in which the program is blocked. */
    public Optional<Since> longestWait() {
        return Optional.ofNullable(longestWait);
    }
}
