package io.locker.statemachine;

import io.locker.api.FencingToken;
import io.locker.api.LockMode;
import io.locker.api.LockName;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The invariants that hold between any two operations. Tests check them after each operation; the checks change
 * nothing.
 *
 * <p>The grants that exist at the end of a write do not conflict, so all open ones may get the same token from that
 * write. No client ever sees a grant that was made and ended within one write.
 */
public final class Invariants {
    private Invariants() {}

    /**
     * Checks all invariants of one lock.
     *
     * @throws IllegalStateException if an invariant is violated
     */
    public static void check(LockView lock) {
        checkHolders(lock);
        checkEachClaimIsHereOnce(lock);
        checkQueue(lock);
        checkUpgrade(lock);
        if (lock.isFree()) {
            require(
                    lock.attached == null || lock.attached.until() != 0,
                    "A free lock has an attached value without an expiry time.",
                    lock);
        }
        if (lock.isIdle()) {
            require(
                    lock.drawn == 0 && lock.attached == null,
                    "An idle lock still has a queue number or an attached value.",
                    lock);
        }
    }

    /**
     * Checks all invariants of a table and its locks.
     *
     * @throws IllegalStateException if an invariant is violated
     */
    public static void check(LockTable table) {
        for (LockState lock : table.locks.all()) {
            check(lock);
            require(!lock.isIdle(), "An idle lock is still in the table.", lock);
            long next = table.locks.schedule().getOrDefault(lock.name(), 0L);
            require(next == lock.nextChange(), "The lock's next timed change is not scheduled.", lock);
            lock.claims().forEach(id -> checkPlace(id, lock, table));
            lock.grants().forEach(grant -> checkGrant(grant, lock, table));
            lock.queue().forEach(claim -> checkWaiter(claim, lock, table));
        }
        List<LockName> sorted =
                table.locks.all().stream().map(LockView::name).sorted().toList();
        if (!table.names("", "", Integer.MAX_VALUE).equals(sorted)) {
            throw new IllegalStateException("The listed names do not match the locks in the table. names=" + sorted);
        }
        for (OpenSessions.Session session : table.sessions.all()) {
            session.places().forEach((number, names) -> {
                ClaimId id = new ClaimId(session.id, number);
                if (names.stream().map(table.locks::open).allMatch(lock -> lock.isDoneWith(id))) {
                    throw new IllegalStateException(
                            "A session has a claim that none of its locks contains. claim=" + id);
                }
            });
        }
    }

    private static void checkPlace(ClaimId id, LockState lock, LockTable table) {
        OpenSessions.Session owner = table.sessions.get(id.session());
        require(
                owner != null && owner.locksOf(id).contains(lock.name()),
                "A claim belongs to no session. claim=" + id,
                lock);
    }

    private static void checkGrant(Grant grant, LockState lock, LockTable table) {
        require(!grant.isOpen(), "A grant in the table has no token.", lock);
        require(grant.token() / FencingToken.STEP <= table.grants(), "A token is above the counter.", lock);
        for (LockName name : grant.claim().together()) {
            Grant other = table.locks.open(name).holders.grant(grant.claim().id());
            require(
                    other != null && other.token() == grant.token(),
                    "A claim holds only some of its locks. claim="
                            + grant.claim().id(),
                    lock);
        }
    }

    private static void checkWaiter(Claim claim, LockState lock, LockTable table) {
        boolean next = lock.isNext(claim);
        for (LockName name : claim.together()) {
            LockState other = table.locks.open(name);
            require(other.queue.get(claim.id()) != null, "A claim is waiting for only some of its locks.", lock);
            next = next && other.isNext(claim);
        }
        require(!next, "A claim that could be granted is still waiting. claim=" + claim.id(), lock);
    }

    private static void checkHolders(LockView lock) {
        int exclusive = 0;
        int update = 0;
        int shared = 0;
        int permits = 0;
        for (Demand demand : demands(lock)) {
            exclusive += demand.mode() == LockMode.EXCLUSIVE ? 1 : 0;
            update += demand.mode() == LockMode.UPDATE ? 1 : 0;
            shared += demand.mode() == LockMode.SHARED ? 1 : 0;
            permits += demand.permits();
            require(demand.limit() == lock.limit(), "The claims disagree on the number of permits.", lock);
        }
        require(exclusive <= 1, "The lock has more than one exclusive holder.", lock);
        require(
                exclusive == 0 || update + shared == 0,
                "The lock has both an exclusive holder and other holders.",
                lock);
        require(update <= 1, "The lock has more than one holder in update mode.", lock);
        require(
                permits <= Math.max(0, lock.holders.limit()),
                "The granted permits exceed the semaphore's limit.",
                lock);
        String taken = exclusive + "+" + update + "+" + shared + " " + permits + "/" + lock.holders.limit();
        require(taken.equals(lock.holders.taken()), "The recorded counts do not match the holders.", lock);
    }

    private static List<Demand> demands(LockView lock) {
        List<Demand> demands = new ArrayList<>();
        lock.holders.living().forEach(grant -> demands.add(grant.claim().demand()));
        lock.holders.lingering().forEach(end -> demands.add(end.grant().claim().demand()));
        return demands;
    }

    private static void checkEachClaimIsHereOnce(LockView lock) {
        Set<ClaimId> seen = new LinkedHashSet<>();
        lock.holders.living().forEach(grant -> see(grant.claim().id(), seen, lock));
        lock.holders.lingering().forEach(end -> see(end.grant().claim().id(), seen, lock));
        lock.queue.all().forEach(waiter -> see(waiter.claim().id(), seen, lock));
        lock.notes().keySet().forEach(id -> see(id, seen, lock));
    }

    private static void see(ClaimId id, Set<ClaimId> seen, LockView lock) {
        require(seen.add(id), "A claim appears twice. claim=" + id, lock);
    }

    private static void checkQueue(LockView lock) {
        long number = 0;
        LockView.@Nullable Waiter last = null;
        for (LockView.Waiter waiter : lock.queue.all()) {
            require(waiter.number() > number, "The queue is not sorted by queue number.", lock);
            require(
                    waiter.claim().demand().limit() == lock.limit(),
                    "The waiting claims disagree on the number of permits.",
                    lock);
            number = waiter.number();
            last = waiter;
        }
        require(
                last == null || lock.queue.inFrontOf(last) == lock.queue.size() - 1,
                "The position of the last waiter does not match the length of the queue.",
                lock);
        require(number <= lock.drawn, "A waiter has a queue number that was never issued.", lock);
        LockView.Waiter head = lock.head();
        if (head != null && lock.upgrading == null && head.claim().together().isEmpty()) {
            require(
                    !lock.holders.admit(head.claim().demand()),
                    "The first waiter could be granted the lock but is still waiting.",
                    lock);
        }
    }

    private static void checkUpgrade(LockView lock) {
        ClaimId id = lock.upgrading;
        if (id == null) {
            return;
        }
        Grant grant = lock.holders.grant(id);
        require(grant != null, "A claim is waiting for an upgrade without holding the lock.", lock);
        require(
                grant != null && grant.claim().demand().mode() == LockMode.UPDATE,
                "A hold that is not in update mode is waiting for an upgrade.",
                lock);
        require(!lock.holders.isAlone(id), "A hold that could be upgraded is still waiting.", lock);
    }

    private static void require(boolean holds, String sentence, LockView lock) {
        if (!holds) {
            throw new IllegalStateException(sentence + " lock=" + lock.name());
        }
    }
}
