package io.locker.protocol;

import io.locker.api.LockName;
import io.locker.statemachine.Claim;
import io.locker.statemachine.ClaimId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The claims of a process, indexed by their id at the backend, by their owners, and by their lock. */
final class ClaimIndex<C extends ProcessWideClaim> {
    /** On a store each lock has an index of its own, mostly with one claim. */
    private static final int FEW = 2;

    private final Map<ClaimId, C> byPlace = new LinkedHashMap<>(FEW);

    /** Leads to a claim through its local queue, so that a whole queue can pass to another claim in one step. */
    private final Map<ClaimId, LocalQueue> byOwner = new LinkedHashMap<>(FEW);

    private final Map<LockName, Set<C>> byLock = new LinkedHashMap<>(FEW);

    /** Adds a new claim for its first owner. */
    void add(C claim) {
        byPlace.put(claim.id, claim);
        byOwner.put(claim.owner.id(), claim.localQueue);
        byLock.computeIfAbsent(claim.name, absent -> new LinkedHashSet<>(FEW)).add(claim);
    }

    /** Puts an owner at the end of the queue behind a claim. */
    void join(C claim, Claim waiting) {
        claim.localQueue.add(waiting);
        byOwner.put(waiting.id(), claim.localQueue);
    }

    /** Moves the local queue of a claim to a new claim, whose own queue is empty. */
    void passQueue(C from, C to) {
        LocalQueue queue = from.localQueue;
        from.localQueue = new LocalQueue(from);
        byOwner.replace(from.owner.id(), queue, from.localQueue);
        queue.claim = to;
        to.localQueue = queue;
        byOwner.put(to.owner.id(), queue);
    }

    /** Removes an owner from the index. */
    void disown(ClaimId owner) {
        byOwner.remove(owner);
    }

    /** Removes a claim; the caller must handle the owners in its local queue. */
    void remove(C claim) {
        byPlace.remove(claim.id, claim);
        byOwner.remove(claim.owner.id(), claim.localQueue);
        Set<C> others = byLock.get(claim.name);
        if (others != null && others.remove(claim) && others.isEmpty()) {
            byLock.remove(claim.name);
        }
    }

    /** The claim that belongs to an owner or has it in its queue. */
    @SuppressWarnings("unchecked") // each queue in the index belongs to one of its claims
    @Nullable
    C of(ClaimId owner) {
        LocalQueue queue = byOwner.get(owner);
        return queue == null ? null : (C) queue.claim;
    }

    /** The claim that the backend knows by an id. */
    @Nullable
    C at(ClaimId place) {
        return byPlace.get(place);
    }

    Set<C> on(LockName name) {
        return byLock.getOrDefault(name, Set.of());
    }

    boolean isEmpty() {
        return byPlace.isEmpty();
    }

    boolean any(Predicate<C> test) {
        for (C claim : byPlace.values()) {
            if (test.test(claim)) {
                return true;
            }
        }
        return false;
    }

    /** Returns a live view of the claims, in order of arrival. The caller must not change it. */
    Collection<C> present() {
        return byPlace.values();
    }

    /** Returns a snapshot of the claims. */
    List<C> all() {
        return byPlace.isEmpty() ? Collections.emptyList() : new ArrayList<>(byPlace.values());
    }
}
