package io.locker.testsupport.sim.world;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.api.OutcomeUnknownException;
import io.locker.protocol.AcquireLifecycle;
import io.locker.protocol.AcquireLifecycle.Action;
import io.locker.protocol.AcquireLifecycle.Trait;
import io.locker.protocol.ClaimPhase;
import io.locker.protocol.ClaimUpdate;
import io.locker.protocol.LockOperation.WaitMode;
import java.util.EnumSet;
import java.util.Objects;
import java.util.Set;

/** Drives the real {@link AcquireLifecycle}, and checks that a wait does not end early, nor a try late. */
final class SimAcquire {
    private final Caller caller;
    private final WaitMode mode;
    private final AcquireLifecycle lifecycle;
    private ClaimPhase claim = ClaimPhase.PENDING;
    private boolean stoppedWaiting;
    private Action next = Action.NONE;

    SimAcquire(Caller caller, WaitMode mode, boolean limited) {
        this.caller = caller;
        this.mode = mode;
        lifecycle = new AcquireLifecycle(mode, traits(mode, limited));
    }

    private static Set<Trait> traits(WaitMode mode, boolean limited) {
        if (mode == WaitMode.TRY) {
            return EnumSet.noneOf(Trait.class);
        }
        return limited ? EnumSet.of(Trait.LIMITED_WAIT, Trait.FINAL_TRY) : EnumSet.of(Trait.UNLIMITED_WAIT);
    }

    WaitMode beginClaim() {
        claim = ClaimPhase.PENDING;
        if (mode == WaitMode.TRY) {
            caller.later(caller.world.habits().requestTimeout(), this::onDeadline);
        }
        return Objects.requireNonNull(lifecycle.beginClaim());
    }

    /** Reports a timeout or a cancellation, and returns whether there is a claim to withdraw. */
    boolean stopWaiting(boolean timedOut) {
        stoppedWaiting = true;
        next = timedOut ? lifecycle.onTimeout() : lifecycle.cancel();
        if (next == Action.AWAIT_RESPONSE) {
            caller.later(caller.world.habits().requestTimeout(), this::onDeadline);
        }
        return next == Action.WITHDRAW || next == Action.AWAIT_RESPONSE;
    }

    /** Runs only if the caller is still waiting. */
    private void onDeadline() {
        boolean ignored = mode == WaitMode.TRY && caller.world.has(PlantedBug.TRY_WITHOUT_DEADLINE);
        if (!ignored && lifecycle.onDeadline() == Action.ABANDON) {
            next = lifecycle.abort(new OutcomeUnknownException("The backend did not respond in time.", null));
            caller.abandon();
        } else if (mode == WaitMode.TRY) {
            throw new Violation(CheckedProperty.ANSWERED, "A try outlasted the request timeout. " + caller);
        }
    }

    void onUpdate(ClaimUpdate update) {
        if (claim == ClaimPhase.PENDING
                && update instanceof ClaimUpdate.Busy
                && mode != WaitMode.TRY
                && !stoppedWaiting) {
            throw new Violation(CheckedProperty.LIVENESS, "A waiter was turned away before its time limit. " + caller);
        }
        if (claim == ClaimPhase.PENDING && update instanceof ClaimUpdate.Failed failed) {
            onFailure(failed.why());
        } else if (claim == ClaimPhase.PENDING && !(update instanceof ClaimUpdate.Contended)) {
            next = lifecycle.onUpdate(update);
        }
        claim = claim.after(update);
    }

    void onSessionMissing() {
        onFailure(new BackendUnavailableException("The process has no live session.", null));
    }

    private void onFailure(LockException failure) {
        next = lifecycle.onFailure(failure, !caller.world.has(PlantedBug.UNLIMITED_WAIT_GIVES_UP));
        boolean isTransient = failure instanceof BackendUnavailableException unavailable && unavailable.mayPass();
        if (isTransient && mode == WaitMode.QUEUE && !stoppedWaiting && next != Action.RETRY) {
            throw new Violation(CheckedProperty.LIVENESS, "A waiter gave up after a transient failure. " + caller);
        }
    }

    /** Schedules another claim if the state machine has asked for one, and returns whether it has. */
    boolean continues() {
        if (next != Action.RETRY && next != Action.SEND) {
            return false;
        }
        caller.later(next == Action.RETRY ? lifecycle.retryDelay() : 0, () -> caller.resend(this));
        next = Action.NONE;
        return true;
    }
}
