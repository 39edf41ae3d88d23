package io.locker.testsupport.sim.world;

import io.locker.api.Loss;
import io.locker.protocol.ClaimUpdate;
import io.locker.protocol.HoldLifecycle;
import io.locker.protocol.HoldLifecycle.Phase;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.Demand;

/** Drives the real {@link HoldLifecycle}, which alone decides whether the checks count a hold as valid. */
final class SimHold implements HoldChecker.Validity {
    private final Caller caller;
    private final ClientSession session;
    private final ClaimId claim;
    private HoldLifecycle lifecycle;
    private Demand demand;

    SimHold(Caller caller, long token) {
        this.caller = caller;
        session = caller.lease();
        claim = caller.claim();
        demand = caller.demand();
        lifecycle = HoldLifecycle.granted(caller.lock().name(), token, now(), HoldLifecycle.UNLIMITED, 0);
    }

    private long now() {
        return caller.client.host().clock().now();
    }

    long token() {
        return lifecycle.token().value();
    }

    @Override
    public boolean isValid() {
        return lifecycle.isValid(session.holdDeadline(), now());
    }

    @Override
    public boolean isJudged() {
        return session.isJudged();
    }

    /** Whether the session has ended, although the hold has not heard of it. */
    boolean missedLoss() {
        return lifecycle.phase() == Phase.HELD && !session.isValid();
    }

    void changeMode(Demand next, long grantToken) {
        demand = next;
        lifecycle = lifecycle.replace().successor(grantToken);
    }

    /** Gives the hold a maximum hold time. Another thread extends it, perhaps after that time has passed. */
    void limit() {
        extend();
        caller.client.host().after(2 * someTime(), this::extend);
    }

    private long someTime() {
        return 1 + caller.world.habits().hold(caller.dice);
    }

    private void extend() {
        long maxHold = someTime();
        HoldLifecycle before = lifecycle;
        lifecycle = caller.world.has(PlantedBug.EXPIRED_HOLD_EXTENDED) && before.loss() != null && before.isOver(now())
                ? HoldLifecycle.granted(before.name(), token(), now(), maxHold, 0)
                : before.extend(maxHold, 0, session.holdDeadline(), now());
        if (!lifecycle.equals(before)) {
            caller.world.holds().continues(new HoldChecker.Holding(before.name(), claim, demand, token(), this));
            long endsAt = lifecycle.endsAt();
            caller.client.host().atLocal(endsAt, () -> onMaxHoldReached(endsAt));
        }
    }

    private void onMaxHoldReached(long endsAt) {
        HoldLifecycle before = lifecycle;
        lifecycle = before.endsAt() == endsAt ? before.expire() : before;
        if (!lifecycle.equals(before) && caller.has(claim) && caller.state() == Caller.State.HOLDING) {
            caller.release();
        }
    }

    /** A hold whose deadline has passed is lost instead. */
    void release() {
        lifecycle = lifecycle.release(session.holdDeadline(), now());
        if (!isValid()) {
            lifecycle = lifecycle.lose(Loss.Reason.EXPIRED, "The deadline has passed.");
        }
    }

    void onSessionLost() {
        lifecycle = lifecycle.lose(Loss.Reason.EXPIRED, "");
    }

    /** Handles the last update of the claim. */
    void onEnd(ClaimUpdate update) {
        lifecycle = lifecycle.onReleaseResponse(update, !session.isAlive()).lose(Loss.Reason.BROKEN, "");
    }
}
