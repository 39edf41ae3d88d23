package io.locker.ui.model;

import io.locker.api.LockMode;
import io.locker.ui.model.Claimant.Client;
import io.locker.ui.model.WaitGraph.Edge;
import io.locker.ui.model.WaitGraph.Reason;
import io.locker.ui.model.WaitGraph.Wait;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A program that others wait for. Does not change after {@link #of} has returned.
 *
 * <p>The {@link WaitGraph} omits edges of a lock with many holders. Here those holders share one list of waits, so that
 * all of them are counted, and only the edges that are shown are created.
 */
public final class Blocker {
    private final Client client;
    private final List<List<Blocked>> groups = new ArrayList<>();
    private int waitCount;

    /** An edge without its end. */
    private record Blocked(
            Reason reason, Client client, @Nullable Wait waiting) {}

    private Blocker(Client client) {
        this.client = client;
    }

    /** Returns the blockers: those in cycles, then by the number of waits, then in the order of the locks. */
    static List<Blocker> of(List<ObservedLock> contended, WaitGraph graph) {
        Map<String, Blocker> blockers = new LinkedHashMap<>();
        for (ObservedLock lock : contended) {
            waitsByMode(lock).forEach((mode, waits) -> {
                Set<String> programs = new HashSet<>();
                lock.holdersAgainst(mode)
                        .map(holder -> holder.who().client())
                        .filter(holder -> programs.add(holder.program()))
                        .forEach(holder -> add(blockers, holder, waits));
            });
        }
        for (Edge edge : graph.edges()) {
            if (edge.reason() != Reason.HOLDS) {
                add(blockers, edge.to(), List.of(new Blocked(edge.reason(), edge.from(), edge.waiting())));
            }
        }
        return blockers.values().stream()
                .sorted(Comparator.comparing((Blocker blocker) -> !graph.isInCycle(blocker.client))
                        .thenComparingInt(blocker -> -blocker.waitCount))
                .toList();
    }

    /** A session counts once for a lock, with its first place in the queue. */
    private static Map<LockMode, List<Blocked>> waitsByMode(ObservedLock lock) {
        Map<LockMode, List<Blocked>> waits = new EnumMap<>(LockMode.class);
        Set<Client> seen = new HashSet<>();
        for (ObservedLock.Waiter waiter : lock.blocked()) {
            if (seen.add(waiter.who().client())) {
                waits.computeIfAbsent(waiter.who().share().mode(), mode -> new ArrayList<>())
                        .add(new Blocked(Reason.HOLDS, waiter.who().client(), Wait.of(lock, waiter)));
            }
        }
        return waits;
    }

    private static void add(Map<String, Blocker> blockers, Client client, List<Blocked> waits) {
        Blocker blocker = blockers.computeIfAbsent(client.program(), program -> new Blocker(client));
        blocker.groups.add(waits);
        blocker.waitCount += waits.size();
    }

    /** Returns the name, and one of the sessions. */
    public Client client() {
        return client;
    }

    /** Returns the number of {@link #edges}. */
    public int waitCount() {
        return waitCount;
    }

    /** Returns the number of programs that wait for this one. */
    public long clientCount() {
        return blocked().map(each -> each.client().program()).distinct().count();
    }

    /** Returns the waits for this program. */
    public Stream<Edge> edges() {
        return blocked().map(each -> new Edge(each.reason(), each.client(), client, each.waiting()));
    }

    private Stream<Blocked> blocked() {
        return groups.stream().flatMap(List::stream);
    }
}
