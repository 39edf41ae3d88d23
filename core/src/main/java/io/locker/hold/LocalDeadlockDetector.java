package io.locker.hold;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.api.DeadlockException;
import io.locker.api.LockMode;
import io.locker.api.LockName;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Detects deadlocks among the actors of one client, for backends that do not detect them.
 *
 * <p>A waiting actor proceeds only when every conflicting hold has ended. If the owners of those holds wait, directly
 * or indirectly, for a lock that the actor holds, all of them wait forever, unless a timeout or a {@code maxHold} ends
 * the wait. That is true regardless of other claims on these locks. The holds of other clients and the order of the
 * queue are not known here, so not every cycle is found. Semaphore permits are ignored, because another holder may
 * release one.
 */
public final class LocalDeadlockDetector {
    private final Object mutex = new Object();

    @GuardedBy("mutex")
    private final Map<LockName, List<ActorHold>> holds = new HashMap<>();

    @GuardedBy("mutex")
    private final Map<String, List<Wait>> waits = new HashMap<>();

    /** A claim that waits: an upgrade of the given hold, or a new claim if that is null. */
    public record Wait(
            String actor,
            LockName name,
            LockMode mode,
            @Nullable ClientHold upgraded) {
        private boolean isExcludedBy(ClientHold hold) {
            return hold != upgraded && mode.conflictsWith(hold.mode()) && hold.isHeld();
        }
    }

    private record ActorHold(String actor, ClientHold hold) {}

    /** Records a hold, until it {@linkplain #ended ends}. */
    void held(String actor, ClientHold hold) {
        if (actor.isEmpty() || hold.claim().demand().limit() > 0) {
            return;
        }
        synchronized (mutex) {
            holds.computeIfAbsent(hold.name(), none -> new ArrayList<>()).add(new ActorHold(actor, hold));
        }
    }

    void ended(String actor, ClientHold hold) {
        if (actor.isEmpty()) {
            return;
        }
        synchronized (mutex) {
            remove(holds, hold.name(), new ActorHold(actor, hold));
        }
    }

    /**
     * Records that an actor begins to wait, until it {@linkplain #end stops}.
     *
     * @throws DeadlockException if the wait would complete a cycle; nothing is recorded
     */
    public void begin(Wait wait) {
        if (wait.actor.isEmpty()) {
            return;
        }
        synchronized (mutex) {
            List<String> cycle = findCycle(wait);
            if (!cycle.isEmpty()) {
                throw new DeadlockException(cycle);
            }
            waits.computeIfAbsent(wait.actor, none -> new ArrayList<>()).add(wait);
        }
    }

    public void end(Wait wait) {
        if (wait.actor.isEmpty()) {
            return;
        }
        synchronized (mutex) {
            remove(waits, wait.actor, wait);
        }
    }

    private static <K, V> void remove(Map<K, List<V>> all, K key, V value) {
        all.computeIfPresent(key, (same, values) -> values.remove(value) && values.isEmpty() ? null : values);
    }

    /** Searches the wait-for graph for a path from the new waiter back to itself; empty if there is none. */
    @GuardedBy("mutex")
    private List<String> findCycle(Wait newcomer) {
        Map<String, Wait> reachedBy = new HashMap<>();
        Deque<Wait> next = new ArrayDeque<>(List.of(newcomer));
        for (Wait wait = next.poll(); wait != null; wait = next.poll()) {
            for (ActorHold other : holds.getOrDefault(wait.name, List.of())) {
                if (wait.isExcludedBy(other.hold) && reachedBy.putIfAbsent(other.actor, wait) == null) {
                    if (other.actor.equals(newcomer.actor)) {
                        return steps(newcomer.actor, reachedBy);
                    }
                    next.addAll(waits.getOrDefault(other.actor, List.of()));
                }
            }
        }
        return List.of();
    }

    /** Lists the steps of the cycle, by walking the search's path backwards from the new waiter. */
    private static List<String> steps(String newcomer, Map<String, Wait> reachedBy) {
        List<String> steps = new ArrayList<>();
        Wait wait = reachedBy.get(newcomer);
        while (wait != null) {
            steps.add(wait.actor + " waits for " + wait.name.value());
            wait = wait.actor.equals(newcomer) ? null : reachedBy.get(wait.actor);
        }
        Collections.reverse(steps);
        return steps;
    }
}
