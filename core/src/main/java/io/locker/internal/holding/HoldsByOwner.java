package io.locker.internal.holding;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The holds of threads or of transactions. An owner without holds takes no space. Thread-safe.
 *
 * @param <H> a hold with what a framework knows about it
 */
public final class HoldsByOwner<H> {
    private final Map<Object, List<H>> holds = new ConcurrentHashMap<>();

    public List<H> of(Object owner) {
        return holds.getOrDefault(owner, List.of());
    }

    public void addFirst(Object owner, H hold) {
        holds.merge(owner, List.of(hold), (older, added) -> concat(added, older));
    }

    public void addLast(Object owner, H hold) {
        holds.merge(owner, List.of(hold), this::concat);
    }

    private List<H> concat(List<H> first, List<H> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    /** Removes the first occurrence of a hold. */
    public void remove(Object owner, H hold) {
        holds.computeIfPresent(owner, (same, all) -> {
            List<H> rest = new ArrayList<>(all);
            rest.remove(hold);
            return rest.isEmpty() ? null : List.copyOf(rest);
        });
    }
}
