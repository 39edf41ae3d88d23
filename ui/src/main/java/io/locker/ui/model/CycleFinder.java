package io.locker.ui.model;

import io.locker.ui.model.WaitGraph.Edge;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Finds cycles that share no edge, by a depth-first search that follows each edge once. */
final class CycleFinder {
    private static final int MAX_CYCLES = 20;

    private final Map<String, Deque<Edge>> unfollowed = new TreeMap<>();
    private final List<Cycle> cycles = new ArrayList<>();

    private CycleFinder() {}

    static List<Cycle> find(List<Edge> edges) {
        CycleFinder finder = new CycleFinder();
        for (Edge edge : edges) {
            finder.unfollowed
                    .computeIfAbsent(edge.from().session(), session -> new ArrayDeque<>())
                    .add(edge);
        }
        finder.unfollowed.keySet().forEach(finder::searchFrom);
        return List.copyOf(finder.cycles);
    }

    private void searchFrom(String start) {
        List<Edge> path = new ArrayList<>();
        Map<String, Integer> depths = new HashMap<>(Map.of(start, 0));
        while (cycles.size() < MAX_CYCLES) {
            String at = path.isEmpty() ? start : path.get(path.size() - 1).to().session();
            Deque<Edge> out = unfollowed.get(at);
            Edge next = out == null ? null : out.poll();
            if (next != null) {
                path.add(next);
                Integer depth = depths.putIfAbsent(next.to().session(), path.size());
                if (depth != null) {
                    List<Edge> loop = path.subList(depth, path.size());
                    add(new ArrayList<>(loop));
                    loop.stream()
                            .skip(1)
                            .forEach(edge -> depths.remove(edge.from().session()));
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
