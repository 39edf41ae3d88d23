package io.locker.statemachine;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * The context of one application of operations to a lock: its time, its limits, the source of tokens, and the resulting
 * events.
 *
 * <p>On a store, one context corresponds to one write. All its grants get the revision of that write. That is safe
 * because the grants that remain at the end do not conflict, and no client sees the others.
 */
public final class OperationContext {
    /** Supplies tokens, and decides about claims on several locks. */
    interface GrantPolicy {
        /** Returns the token of the grant that is being made; 0 leaves it open. */
        long token(Claim claim);

        /** Returns when a grant that is made now was made; 0 leaves it open. */
        long since(long now);

        /** Returns whether a claim over several locks, now first in this lock, can be granted in all of them. */
        boolean admits(LockState lock, Claim claim);

        /** Returns whether claims over several locks are possible at all. */
        boolean ordersLocks();
    }

    private static final GrantPolicy STORE = new GrantPolicy() {
        @Override
        public long token(Claim claim) {
            return 0;
        }

        @Override
        public long since(long now) {
            return 0;
        }

        @Override
        public boolean admits(LockState lock, Claim claim) {
            return false;
        }

        @Override
        public boolean ordersLocks() {
            return false;
        }
    };

    private final long now;
    private final StateMachineLimits limits;
    private final GrantPolicy policy;
    private final boolean paused;
    private final List<Event> events = new ArrayList<>(2);

    OperationContext(long now, StateMachineLimits limits, GrantPolicy policy, boolean paused) {
        this.paused = paused;
        this.now = now;
        this.limits = limits;
        this.policy = policy;
    }

    /**
     * Creates the context for one write to a store. Tokens and times of grants stay open until the write that carries
     * them is done.
     *
     * @param now the store's time in microseconds; 0 if it is not known, in which case no scheduled change is due
     * @param paused whether the store has paused its grants, so that every claim waits
     */
    public static OperationContext atStore(long now, StateMachineLimits limits, boolean paused) {
        return new OperationContext(now, limits, STORE, paused);
    }

    /** Returns the events so far, in order. */
    public List<Event> events() {
        return Collections.unmodifiableList(events);
    }

    long now() {
        return now;
    }

    StateMachineLimits limits() {
        return limits;
    }

    boolean isDue(long time) {
        return time != 0 && time <= now;
    }

    boolean isPaused() {
        return paused;
    }

    boolean ordersLocks() {
        return policy.ordersLocks();
    }

    boolean admits(LockState lock, Claim claim) {
        return claim.together().isEmpty() || policy.admits(lock, claim);
    }

    Grant grant(Claim claim) {
        return new Grant(claim, policy.token(claim), policy.since(now));
    }

    void addEvent(Event event) {
        events.add(event);
    }
}
