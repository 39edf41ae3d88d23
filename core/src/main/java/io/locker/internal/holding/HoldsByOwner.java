package io.locker.internal.holding;

import io.locker.api.LockName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * The holds of threads or of transactions. An owner without holds takes no space. Only {@link #of} takes time in
 * proportion to an owner's holds, of which a multi-lock may give it thousands. Thread-safe.
 *
 * @param <H> a hold with what a framework knows about it
 */
public final class HoldsByOwner<H> {
    private final Function<H, LockName> names;
    private final Map<Object, Holds> owners = new ConcurrentHashMap<>();

    /** The holds of one owner. Each has a position, by which they are ordered. */
    private final class Holds {
        private final Map<Long, H> byPosition = new TreeMap<>();
        private final Map<LockName, List<Long>> positions = new HashMap<>();
        private long additions;

        synchronized List<H> all() {
            return List.copyOf(byPosition.values());
        }

        synchronized List<H> named(LockName name) {
            return positions.getOrDefault(name, List.of()).stream()
                    .map(position -> Objects.requireNonNull(byPosition.get(position)))
                    .toList();
        }

        synchronized Holds add(H hold, boolean asFirst) {
            additions++;
            long position = asFirst ? -additions : additions;
            byPosition.put(position, hold);
            List<Long> ofName = positions.computeIfAbsent(names.apply(hold), name -> new ArrayList<>(1));
            ofName.add(asFirst ? 0 : ofName.size(), position);
            return this;
        }

        /** Returns whether any hold is left. */
        synchronized boolean remove(H hold) {
            int index = named(names.apply(hold)).indexOf(hold);
            if (index >= 0) {
                positions.computeIfPresent(names.apply(hold), (name, ofName) -> {
                    byPosition.remove(ofName.remove(index));
                    return ofName.isEmpty() ? null : ofName;
                });
            }
            return !byPosition.isEmpty();
        }
    }

    /** Creates an instance that finds the name of a hold with the given function. */
    public HoldsByOwner(Function<H, LockName> names) {
        this.names = names;
    }

    public List<H> of(Object owner) {
        Holds holds = owners.get(owner);
        return holds == null ? List.of() : holds.all();
    }

    /** Returns an owner's holds of one lock, in the order of {@link #of}. */
    public List<H> named(Object owner, LockName name) {
        Holds holds = owners.get(owner);
        return holds == null ? List.of() : holds.named(name);
    }

    public void addFirst(Object owner, H hold) {
        owners.compute(owner, (same, holds) -> (holds == null ? new Holds() : holds).add(hold, true));
    }

    public void addLast(Object owner, H hold) {
        owners.compute(owner, (same, holds) -> (holds == null ? new Holds() : holds).add(hold, false));
    }

    /** Removes the first occurrence of a hold. */
    public void remove(Object owner, H hold) {
        owners.computeIfPresent(owner, (same, holds) -> holds.remove(hold) ? holds : null);
    }
}
