package io.locker.testsupport.sim.world;

import io.locker.api.FencingToken;
import io.locker.protocol.KeptGrant;
import io.locker.protocol.KeptGrant.Phase;
import io.locker.protocol.LockOperation;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.Demand;
import io.locker.testsupport.sim.world.HoldChecker.Holding;

/** A caller that keeps its grant and takes the lock again and again, as far as the real {@link KeptGrant} lets it. */
final class SimKeptLock {

    private static final int ONE_IN = 5;
    private static final int LONGEST_BURST = 1_500;

    /** How often it comes back just when the period is due to end, as if before its timer. */
    private static final int MOST_LATE_STEPS = 8;

    private static final long LONGEST_STEP = 20 * EventScheduler.MILLI;

    private final Caller caller;
    private final CallerEnvironment world;
    private final KeptGrant period;
    private int stepsLeft = 4;
    private long token;

    SimKeptLock(Caller caller) {
        this.caller = caller;
        world = caller.world;
        period = new KeptGrant(now());
    }

    /** Which claims are kept. Safety must not depend on the rule by which a real client chooses them. */
    static boolean isChosen(ClaimId claim) {
        return claim.number() % ONE_IN == 0;
    }

    private long now() {
        return caller.client.host().clock().now();
    }

    /** Begins the first hold of a grant; false if the period is over, so that it is an ordinary hold. */
    boolean granted(long first) {
        if (!period.granted(first) || !take()) {
            period.end();
            return false;
        }
        soon(this::endHold);
        return true;
    }

    private void soon(Runnable act) {
        caller.later(caller.dice.between(0, LONGEST_STEP), act);
    }

    private boolean take() {
        token = period.take(now(), caller.lease().deadline());
        return token != 0;
    }

    /** Takes and releases many times in no time, so that tokens run out, and stays in the last hold. */
    private void burst() {
        boolean taken = take();
        for (int left = caller.dice.below(LONGEST_BURST);
                taken && left > 0 && (token + 1) % FencingToken.STEP != 0;
                left--) {
            period.release();
            taken = take();
        }
        if (!taken) {
            end();
            return;
        }
        ClientSession session = caller.lease();
        if (!session.isValid()) {
            throw new Violation(
                    CheckedProperty.EXCLUSION, "A kept lock was acquired after its lease had expired. token=" + token);
        }
        ClaimId own = new ClaimId(session.id(), session.nextClaim());
        Holding holding = new Holding(caller.lock().name(), own, Demand.exclusive(), token, caller.hold());
        caller.holdings().add(holding);
        world.holds().begins(holding);
        world.write(caller.client, holding);
        soon(this::endHold);
    }

    private void endHold() {
        caller.endHolding();
        period.release();
        if (period.phase() == Phase.WANTED && world.has(PlantedBug.KEPT_TOKENS_OVERRUN)) {
            period.granted(token + 1);
        }
        if (period.phase() == Phase.ENDED) {
            caller.release();
        } else if (period.phase() == Phase.WANTED) {
            caller.replaceGrant();
        } else if (stepsLeft-- > 0) {
            soon(this::burst);
        } else {
            caller.later(Math.max(0, period.due() - now()), stepsLeft > -MOST_LATE_STEPS ? this::burst : this::end);
        }
    }

    /** Somebody queues behind the grant. */
    void recalled() {
        if (period.phase() == Phase.IN_USE && world.has(PlantedBug.KEPT_RECALLED_IN_USE)) {
            caller.later(
                    0,
                    () -> caller.client.want(
                            caller.lock().name(), new LockOperation.Release(caller.claim(), 0), caller));
        } else {
            caller.later(0, this::end);
        }
    }

    private void end() {
        if (!world.has(PlantedBug.KEPT_FOR_EVER) && period.end() == Phase.UNUSED) {
            caller.release();
        }
    }
}
