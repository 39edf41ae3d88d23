package io.locker.internal.holding;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * Searches repeatedly for a cycle of waits that leads back to one wait. A search reads the waits at different times, so
 * a cycle counts only if two consecutive searches find it. Not safe for use by several threads.
 *
 * @param <W> a wait, which equals no earlier or later wait of the same thread
 */
public final class WaitCycleSearch<W> {
    private final W own;
    private final Function<W, List<W>> blockers;
    private List<W> previous = List.of();

    /**
     * Creates a search, without I/O, for cycles that begin and end at {@code own}. The function reads the waits of
     * those who hold what a wait is for.
     */
    public WaitCycleSearch(W own, Function<W, List<W>> blockers) {
        this.own = own;
        this.blockers = blockers;
    }

    /** Searches once, and returns the cycle if the previous search found it too; otherwise an empty list. */
    public List<W> search() {
        List<W> before = previous;
        previous = List.of(); // a search that throws confirms nothing
        List<W> path = new ArrayList<>();
        previous = leadsBack(own, path, new HashSet<>()) ? List.copyOf(path) : List.of();
        return previous.equals(before) ? previous : List.of();
    }

    /** Returns whether the last search found a cycle. */
    public boolean hasSuspect() {
        return !previous.isEmpty();
    }

    private boolean leadsBack(W wait, List<W> path, Set<W> visited) {
        path.add(wait);
        for (W next : blockers.apply(wait)) {
            if (next.equals(own) || (visited.add(next) && leadsBack(next, path, visited))) {
                return true;
            }
        }
        path.remove(path.size() - 1);
        return false;
    }
}
