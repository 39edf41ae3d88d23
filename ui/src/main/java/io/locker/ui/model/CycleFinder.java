package io.locker.ui.model;

import io.locker.ui.model.Claimant.Client;
import io.locker.ui.model.WaitGraph.Edge;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds cycles that share no edge, by a depth-first search that follows each edge once. */
final class CycleFinder {
    private static final int MAX_CYCLES = 20;

    private final Map<String, Deque<Edge>> unfollowed = new TreeMap<>();
    private final List<Cycle> cycles = new ArrayList<>();
    private final Function<Client, String> nodeOf;

    private CycleFinder(Function<Client, String> nodeOf) {
        this.nodeOf = nodeOf;
    }

    /**
     * Finds the cycles of sessions, and among the other waits those of programs. Sessions tell apart programs that
     * share a name, and names connect the sessions of one program.
     */
    static List<Cycle> find(List<Edge> edges) {
        List<Cycle> ofSessions = new CycleFinder(Client::session).search(edges);
        Set<List<String>> seen = new HashSet<>();
        ofSessions.forEach(cycle -> cycle.edges().forEach(edge -> seen.add(betweenPrograms(edge))));
        List<Edge> others =
                edges.stream().filter(edge -> seen.add(betweenPrograms(edge))).toList();
        return Stream.concat(ofSessions.stream(), new CycleFinder(Client::program).search(others).stream())
                .limit(MAX_CYCLES)
                .toList();
    }

    private static List<String> betweenPrograms(Edge edge) {
        return List.of(edge.from().program(), lockOf(edge), edge.to().program());
    }

    /** One thread of a program that waits for another is ordinary contention. */
    private List<Cycle> search(List<Edge> edges) {
        for (Edge edge : edges) {
            String from = nodeOf.apply(edge.from());
            if (!from.equals(nodeOf.apply(edge.to()))) {
                unfollowed.computeIfAbsent(from, node -> new ArrayDeque<>()).add(edge);
            }
        }
        unfollowed.keySet().forEach(this::searchFrom);
        return cycles;
    }

    private void searchFrom(String start) {
        List<Edge> path = new ArrayList<>();
        Map<String, Integer> depths = new HashMap<>(Map.of(start, 0));
        while (cycles.size() < MAX_CYCLES) {
            String at = path.isEmpty() ? start : nodeOf.apply(path.getLast().to());
            Deque<Edge> out = unfollowed.get(at);
            Edge next = out == null ? null : out.poll();
            if (next != null) {
                path.add(next);
                Integer depth = depths.putIfAbsent(nodeOf.apply(next.to()), path.size());
                if (depth != null) {
                    List<Edge> loop = path.subList(depth, path.size());
                    add(new ArrayList<>(loop));
                    loop.stream().skip(1).forEach(edge -> depths.remove(nodeOf.apply(edge.from())));
                    loop.clear();
                }
            } else if (path.isEmpty()) {
                return;
            } else {
                depths.remove(at);
                path.remove(path.size() - 1);
            }
        }
    }

    /** A cycle starts at its first lock by name, so that it looks the same in each round. */
    private void add(List<Edge> loop) {
        IntStream.range(0, loop.size())
                .boxed()
                .filter(index -> !lockOf(loop.get(index)).isEmpty())
                .min(Comparator.comparing(index -> lockOf(loop.get(index))))
                .ifPresent(first -> {
                    Collections.rotate(loop, -first);
                    cycles.add(new Cycle(List.copyOf(loop)));
                });
    }

    private static String lockOf(Edge edge) {
        return edge.waiting() == null ? "" : edge.waiting().lock().value();
    }
}
