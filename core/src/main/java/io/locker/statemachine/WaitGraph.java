package io.locker.statemachine;

import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.statemachine.LockView.Waiter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The wait-for graph of actors, which is searched for a deadlock before a claim starts to wait.
 *
 * <p>A waiting actor proceeds when all its claims are granted; an actor that is not waiting will eventually release its
 * holds. The search first follows all actors that may block the new claim. If that leads back to the claim's own actor,
 * it assumes that all visited actors are stuck, and then frees, one by one, those whose claims could be granted while
 * the rest stay stuck. If the new claim's actor is still stuck at the end, waiting would deadlock. A semaphore with a
 * permit that will be released is therefore not a deadlock.
 *
 * <p>Claims without an actor and lingering holds are assumed to end by themselves. A search that takes too many steps
 * finds nothing; timeouts and leases still apply.
 */
final class WaitGraph {
    private final ActiveLocks locks;
    private final int maxSteps;
    private final LinkedHashMap<ClaimId, String> actors = new LinkedHashMap<>();
    private final LinkedHashMap<String, TreeMap<ClaimId, List<LockName>>> claims = new LinkedHashMap<>();

    /** A claim that waits at one lock: in the queue, or holding it and waiting to become exclusive. */
    private record WaitingClaim(ClaimId id, Demand demand, LockState lock, boolean upgrade) {}

    /** An edge of the search: an actor has a waiting claim that the visited actor blocks. */
    private record Edge(String from, WaitingClaim want) {}

    WaitGraph(ActiveLocks locks, int maxSteps) {
        this.locks = locks;
        this.maxSteps = maxSteps;
    }

    /** Notes a claim and the locks at which it is. */
    void add(Claim claim, List<LockName> names) {
        String actor = claim.origin().actor();
        if (!actor.isEmpty()) {
            actors.put(claim.id(), actor);
            claims.computeIfAbsent(actor, none -> new TreeMap<>()).put(claim.id(), names);
        }
    }

    /** Forgets a claim. */
    void remove(ClaimId id) {
        String actor = actors.isEmpty() ? null : actors.remove(id);
        TreeMap<ClaimId, List<LockName>> remaining = actor == null ? null : claims.get(actor);
        if (actor != null && remaining != null) {
            remaining.remove(id);
            if (remaining.isEmpty()) {
                claims.remove(actor);
            }
        }
    }

    /** Returns the deadlock that a claim would make if it began to wait for these locks; null if there is none. */
    @Nullable
    Reply search(Claim claim, List<LockState> wanted) {
        String actor = claim.origin().actor();
        if (!claims.containsKey(actor)) {
            return null;
        }
        List<WaitingClaim> wants = new ArrayList<>();
        for (LockState lock : wanted) {
            wants.add(new WaitingClaim(claim.id(), claim.demand(), lock, false));
        }
        return new DeadlockSearch(actor, wants).run();
    }

    /** Returns the deadlock that a hold would make if it began to wait to become exclusive; null if there is none. */
    @Nullable
    Reply searchUpgrade(Claim claim, LockState lock) {
        String actor = claim.origin().actor();
        if (actor.isEmpty() || lock.holders.isAlone(claim.id())) {
            return null;
        }
        return new DeadlockSearch(actor, List.of(new WaitingClaim(claim.id(), Demand.exclusive(), lock, true))).run();
    }

    /** One search. */
    private final class DeadlockSearch {
        private final String newcomer;
        private final List<WaitingClaim> newWants;
        private int steps;

        DeadlockSearch(String newcomer, List<WaitingClaim> newWants) {
            this.newcomer = newcomer;
            this.newWants = newWants;
        }

        @Nullable
        Reply run() {
            Map<String, Edge> met = follow(null);
            if (!met.containsKey(newcomer)) {
                return null;
            }
            Set<String> stuck = new LinkedHashSet<>(met.keySet());
            setFree(stuck);
            Map<String, Edge> ring = follow(stuck);
            boolean stays = stuck.contains(newcomer) && ring.containsKey(newcomer) && steps <= maxSteps;
            return stays ? new Reply.Deadlock(cycle(ring)) : null;
        }

        /** Removes the actors that can proceed even if the others in the set never release anything. */
        private void setFree(Set<String> stuck) {
            boolean changed = true;
            while (changed) {
                changed = false;
                for (String actor : List.copyOf(stuck)) {
                    if (!isStuck(actor, stuck)) {
                        stuck.remove(actor);
                        changed = true;
                    }
                }
            }
        }

        /**
         * Follows blockers from the new claim until its actor is reached again. Returns the edge to each waiting actor
         * that was visited; the new claim's actor is included only if it was reached again.
         */
        private Map<String, Edge> follow(@Nullable Set<String> among) {
            Map<String, Edge> met = new LinkedHashMap<>();
            ArrayDeque<String> next = new ArrayDeque<>(List.of(newcomer));
            for (String actor = next.poll(); actor != null && steps <= maxSteps; actor = next.poll()) {
                for (WaitingClaim want : actor.equals(newcomer) ? newWants : wantsOf(actor)) {
                    for (String other : inTheWayOf(want)) {
                        boolean counts = among == null ? !wantsOf(other).isEmpty() : among.contains(other);
                        if (counts
                                && met.putIfAbsent(other, new Edge(actor, want)) == null
                                && !other.equals(newcomer)) {
                            next.add(other);
                        }
                    }
                }
            }
            return met;
        }

        private List<Reply.DeadlockStep> cycle(Map<String, Edge> ring) {
            List<Reply.DeadlockStep> cycle = new ArrayList<>();
            String actor = newcomer;
            do {
                Edge edge = ring.get(actor);
                if (edge == null) {
                    break;
                }
                actor = edge.from();
                cycle.add(new Reply.DeadlockStep(
                        actor, edge.want().id(), edge.want().lock().name()));
            } while (!actor.equals(newcomer));
            Collections.reverse(cycle);
            return cycle;
        }

        private List<WaitingClaim> wantsOf(String actor) {
            List<WaitingClaim> wants = new ArrayList<>();
            claims.getOrDefault(actor, new TreeMap<>()).forEach((id, names) -> {
                for (LockName name : names) {
                    steps++;
                    LockState lock = locks.open(name);
                    Waiter waiter = lock.queue.get(id);
                    if (waiter != null) {
                        wants.add(new WaitingClaim(id, waiter.claim().demand(), lock, false));
                    } else if (id.equals(lock.upgrading)) {
                        wants.add(new WaitingClaim(id, Demand.exclusive(), lock, true));
                    }
                }
            });
            if (actor.equals(newcomer)) {
                wants.addAll(newWants);
            }
            return wants;
        }

        /**
         * Returns the actors of the claims in front, and of the holders that exclude the claim. A claim in front that
         * has no actor to be followed is followed itself: to the holders that exclude it, here and in its other locks.
         */
        private Set<String> inTheWayOf(WaitingClaim want) {
            Set<String> found = new LinkedHashSet<>();
            EnumSet<LockMode> modes = EnumSet.of(want.demand().mode());
            ClaimId upgrading = want.upgrade() ? null : want.lock().upgrading;
            if (upgrading != null) {
                found.add(actors.getOrDefault(upgrading, ""));
                modes.add(LockMode.EXCLUSIVE);
            }
            for (Waiter waiter :
                    want.upgrade() ? List.<Waiter>of() : want.lock().queue.all()) {
                Claim front = waiter.claim();
                if (front.id().equals(want.id()) || steps++ > maxSteps) {
                    break;
                }
                String actor = front.origin().actor();
                found.add(actor);
                if (actor.isEmpty()) {
                    modes.add(front.demand().mode());
                    front.together().forEach(name -> found.addAll(inTheWayOf(at(name, front))));
                }
            }
            addHolders(want, modes, found);
            found.remove("");
            return found;
        }

        private void addHolders(WaitingClaim want, EnumSet<LockMode> modes, Set<String> found) {
            for (Grant grant : want.lock().holders.living()) {
                Demand held = grant.claim().demand();
                boolean own = want.upgrade() && grant.claim().id().equals(want.id());
                if (!own && (held.limit() > 0 || modes.stream().anyMatch(held.mode()::conflictsWith))) {
                    found.add(grant.claim().origin().actor());
                }
                if (steps++ > maxSteps) {
                    break;
                }
            }
        }

        private WaitingClaim at(LockName name, Claim claim) {
            return new WaitingClaim(claim.id(), claim.demand(), locks.open(name), false);
        }

        private boolean isStuck(String actor, Set<String> stuck) {
            return wantsOf(actor).stream().anyMatch(want -> !canBeGranted(want, stuck));
        }

        /** Returns whether a claim is eventually granted even if these actors never release anything. */
        private boolean canBeGranted(WaitingClaim want, Set<String> stuck) {
            LockGrants staying = new LockGrants();
            for (Grant grant : want.lock().holders.living()) {
                boolean own = want.upgrade() && grant.claim().id().equals(want.id());
                if (!own && stuck.contains(grant.claim().origin().actor())) {
                    staying.add(grant);
                }
                steps++;
            }
            if (want.upgrade()) {
                return staying.isEmpty();
            }
            if (want.lock().upgrading != null && !staying.isEmpty()) {
                return false;
            }
            for (Waiter waiter : want.lock().queue.all()) {
                Claim front = waiter.claim();
                if (front.id().equals(want.id()) || steps++ > maxSteps) {
                    break;
                }
                if (!staying.admit(front.demand()) || !canBeGrantedElsewhere(front, stuck)) {
                    return false;
                }
                if (stuck.contains(front.origin().actor())) {
                    staying.add(new Grant(front, 0, 0));
                }
            }
            return staying.admit(want.demand());
        }

        private boolean canBeGrantedElsewhere(Claim claim, Set<String> stuck) {
            for (LockName name : claim.together()) {
                if (!canBeGranted(at(name, claim), stuck)) {
                    return false;
                }
            }
            return true;
        }
    }
}
