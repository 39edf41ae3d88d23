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
import org.jspecify.annotations.Nullable;

/** A session, with the locks that it holds and waits for. Does not change after {@link #of} has returned. */
public final class ClientSummary {
    private final List<LockName> holds = new ArrayList<>();
    private final List<LockName> waitsFor = new ArrayList<>();
    private Claimant who;
    private @Nullable Since longestWait;

    private ClientSummary(Claimant who) {
        this.who = who;
    }

    static List<ClientSummary> of(List<ObservedLock> locks) {
        Map<String, ClientSummary> bySession = new HashMap<>();
        for (ObservedLock lock : locks) {
            for (ObservedLock.Holder holder : lock.holders()) {
                if (!holder.released()) {
                    summary(bySession, holder.who()).holds.add(lock.name());
                }
            }
            for (ObservedLock.Waiter waiter : lock.waiters()) {
                summary(bySession, waiter.who()).waitsFor.add(lock.name());
            }
            for (ObservedLock.Waiter waiter : lock.blocked()) {
                ClientSummary client = summary(bySession, waiter.who());
                if (client.longestWait == null || waiter.since().compareTo(client.longestWait) < 0) {
                    client.longestWait = waiter.since();
                }
            }
        }
        return bySession.values().stream()
                .sorted(Comparator.comparing((ClientSummary client) -> client.longestWait == null)
                        .thenComparing(client -> client.longestWait().orElse(new Since(0, false)))
                        .thenComparing(client -> client.client().name())
                        .thenComparing(client -> client.client().session()))
                .toList();
    }

    /** Locks are read at different times, and a session that has ended stays dead. */
    private static ClientSummary summary(Map<String, ClientSummary> bySession, Claimant who) {
        ClientSummary client = bySession.computeIfAbsent(who.session(), session -> new ClientSummary(who));
        if (who.isDead()) {
            client.who = who;
        }
        return client;
    }

    /** Returns the session and its name. */
    public Claimant.Client client() {
        return who.client();
    }

    /** Returns the liveness of the session, as reported by the backend. */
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

    /** Returns the start of the longest wait in which the session is blocked. */
    public Optional<Since> longestWait() {
        return Optional.ofNullable(longestWait);
    }
}
