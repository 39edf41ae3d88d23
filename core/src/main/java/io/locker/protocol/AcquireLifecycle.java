package io.locker.protocol;

import io.locker.api.BackendUnavailableException;
import io.locker.api.OutcomeUnknownException;
import io.locker.internal.failure.Backoff;
import io.locker.protocol.LockOperation.WaitMode;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One acquire, from the call to its result, as a state machine without threads, clocks or I/O. An acquire sends one
 * claim at a time, and sends another when it polls or retries. Each event returns the {@link Action} that the driver
 * must perform. This class is not thread-safe.
 */
public final class AcquireLifecycle {
    private static final Backoff RETRIES = Backoff.ofMillis(50, 800);

    /** The progress of the acquire. */
    public enum Phase {
        /** The driver is opening a session for the first claim. */
        STARTING,
        /** The backend has not responded to the current claim. */
        SENT,
        /** The current claim is in the queue. */
        QUEUED,
        /** The acquire is between two claims. */
        PAUSED,
        /** The driver is creating the hold. */
        GRANTED,
        /** The result is final. */
        DONE
    }

    /** A property of the way in which an acquire waits. A try has neither kind of wait. */
    public enum Trait {
        /** The acquire waits until the driver reports a timeout. */
        LIMITED_WAIT,
        /** The acquire waits until it is granted or cancelled. */
        UNLIMITED_WAIT,
        /** The acquire repeats a try instead of queuing. */
        POLLS,
        /** The wait is too short to detect a dead holder, so the acquire ends with a try, which does detect one. */
        FINAL_TRY,
        /** The acquire recalls a kept lock that it finds busy. */
        RECALLS,
        /** The wait is shorter than a recall, so the acquire may start one after the timeout. */
        RECALLS_LATE
    }

    /** The action that the driver must perform next. */
    public enum Action {
        /** Wait for the next event. */
        NONE,
        /** Send another claim now. */
        SEND,
        /** Send another claim after the polling interval. */
        POLL,
        /** Send another claim after {@link #retryDelay}. */
        RETRY,
        /** Recall a kept lock, and report the result as a grant, a busy lock or a failure. */
        RECALL,
        /** Give the caller its ticket number. */
        PUBLISH_NUMBER,
        /** Create the hold, then call {@link #deliver}. */
        CREATE_HOLD,
        /** Withdraw the claim, and call {@link #giveUp} after a grace period. */
        WITHDRAW,
        /** Call {@link #giveUp} after a grace period; the claim is already being withdrawn, or the lock recalled. */
        AWAIT_WITHDRAWAL,
        /** Withdraw the claim unless the first response grants it; call {@link #onDeadline} after a request timeout. */
        AWAIT_RESPONSE,
        /** Withdraw the claim, and {@link #abort} because the backend has not responded. */
        ABANDON,
        /** Finish without the lock. */
        NOT_GRANTED,
        /** Finish as cancelled. */
        CANCELLED,
        /** Finish because the closing client withdrew the claim. */
        CLOSED,
        /** Finish with {@link #failure}. */
        FAIL;

        public boolean endsWithoutHold() {
            return this == NOT_GRANTED || this == CANCELLED || this == CLOSED || this == FAIL;
        }
    }

    /** Whether the caller still wants to wait. */
    private enum Intent {
        WAITING,
        TIMED_OUT,
        ABANDONED,
        CANCELLED
    }

    private final WaitMode mode;
    private final Set<Trait> traits;
    private Phase phase = Phase.STARTING;
    private Intent intent = Intent.WAITING;
    private boolean finalTry;
    private boolean numbered;
    private int failures;
    private @Nullable RuntimeException failure;

    public AcquireLifecycle(WaitMode mode, Set<Trait> traits) {
        this.mode = mode;
        this.traits = traits;
    }

    /** Returns the latest failure, or null if the backend has responded since. */
    public @Nullable RuntimeException failure() {
        return failure;
    }

    /** Returns the delay before the next retry, in nanoseconds. */
    public long retryDelay() {
        return RETRIES.delay(failures);
    }

    /** Returns whether a claim that is being withdrawn may still be granted to the caller. */
    public boolean acceptsLateGrant() {
        return intent == Intent.TIMED_OUT;
    }

    /** Starts a claim and returns how it waits, or null if the acquire has finished. */
    public @Nullable WaitMode beginClaim() {
        if (phase == Phase.DONE) {
            return null;
        }
        phase = Phase.SENT;
        finalTry = intent != Intent.WAITING;
        return waits() && !finalTry && !traits.contains(Trait.POLLS) ? mode : WaitMode.TRY;
    }

    private boolean waits() {
        return traits.contains(Trait.LIMITED_WAIT) || traits.contains(Trait.UNLIMITED_WAIT);
    }

    /** Returns whether the current claim was sent after the timeout. */
    public boolean isFinalTry() {
        return finalTry;
    }

    /** Returns whether the caller has stopped waiting since the current claim began. */
    public boolean mustWithdraw() {
        return intent != Intent.WAITING && !(finalTry && intent == Intent.TIMED_OUT);
    }

    /** Handles an update of the current claim. Failures and refusals go to {@link #onFailure} instead. */
    public Action onUpdate(ClaimUpdate update) {
        if (phase == Phase.DONE) {
            return update instanceof ClaimUpdate.Granted ? Action.CREATE_HOLD : Action.NONE; // to release it
        }
        failures = 0;
        failure = null;
        if (update instanceof ClaimUpdate.Granted granted) {
            phase = Phase.GRANTED;
            numbered |= granted.number() != 0;
            return Action.CREATE_HOLD;
        }
        return switch (update) {
            case ClaimUpdate.Queued _ -> {
                phase = Phase.QUEUED;
                numbered |= intent == Intent.WAITING;
                yield intent == Intent.WAITING ? Action.PUBLISH_NUMBER : Action.AWAIT_WITHDRAWAL;
            }
            case ClaimUpdate.Busy busy -> busy.mayBeKept() && mayRecall() ? pause(Action.RECALL) : onBusy();
            case ClaimUpdate.Withdrawn _ -> onWithdrawn();
            case ClaimUpdate.Refused _,
                    ClaimUpdate.Failed _,
                    ClaimUpdate.Released _,
                    ClaimUpdate.Settled _,
                    ClaimUpdate.Converted _,
                    ClaimUpdate.Lost _,
                    ClaimUpdate.Contended _,
                    ClaimUpdate.Done _ -> giveUp();
            case ClaimUpdate.Granted _ -> throw new AssertionError(update);
        };
    }

    private boolean mayRecall() {
        return traits.contains(Trait.RECALLS)
                && (intent == Intent.WAITING || (intent == Intent.TIMED_OUT && traits.contains(Trait.RECALLS_LATE)));
    }

    private Action onWithdrawn() {
        return switch (intent) {
            case WAITING -> finish(Action.CLOSED);
            case TIMED_OUT -> traits.contains(Trait.FINAL_TRY) && !finalTry ? pause(Action.SEND) : giveUp();
            case ABANDONED ->
                abort(new BackendUnavailableException("The request could not be sent to the backend in time.", null));
            case CANCELLED -> giveUp();
        };
    }

    /** Handles a lock that is not free. */
    public Action onBusy() {
        return traits.contains(Trait.POLLS) && intent == Intent.WAITING ? pause(Action.POLL) : giveUp();
    }

    /**
     * Handles a failure. An unlimited wait does not retry a backend that the client has never reached, which may not
     * exist. A ticket is not retried once the caller knows its number, because a new claim would get another.
     */
    public Action onFailure(RuntimeException cause, boolean backendWasReached) {
        boolean patient =
                traits.contains(Trait.LIMITED_WAIT) || (traits.contains(Trait.UNLIMITED_WAIT) && backendWasReached);
        boolean replaceable = phase != Phase.DONE && !(mode == WaitMode.TICKET && numbered);
        if (!patient || !replaceable || intent != Intent.WAITING || !isTransient(cause)) {
            return abort(cause);
        }
        failure = cause;
        failures++;
        return pause(Action.RETRY);
    }

    /** A retry is safe after an unknown outcome too, because the client withdraws any claim that was left behind. */
    private static boolean isTransient(RuntimeException failure) {
        Throwable cause = failure;
        while (cause instanceof OutcomeUnknownException && cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause instanceof BackendUnavailableException unavailable
                ? unavailable.mayPass()
                : failure instanceof OutcomeUnknownException;
    }

    /** Fails without a retry. */
    public Action abort(RuntimeException cause) {
        if (phase != Phase.DONE) {
            failure = cause;
        }
        return finish(Action.FAIL);
    }

    /** Handles the end of the wait. The first response is still awaited, so a slow backend can grant a free lock. */
    public Action onTimeout() {
        if (intent != Intent.WAITING) {
            return Action.NONE;
        }
        intent = Intent.TIMED_OUT;
        return switch (phase) {
            case STARTING, GRANTED, DONE -> Action.NONE;
            case SENT -> Action.AWAIT_RESPONSE;
            case QUEUED -> Action.WITHDRAW;
            case PAUSED -> giveUp();
        };
    }

    /** Handles a cancellation or an interrupt. */
    public Action cancel() {
        intent = Intent.CANCELLED;
        return phase == Phase.SENT || phase == Phase.QUEUED ? Action.WITHDRAW : giveUp();
    }

    /**
     * Handles the end of the request timeout that the backend has to decide a try, or a claim whose wait is over. The
     * timeout covers all requests of that claim together.
     */
    public Action onDeadline() {
        if (intent != Intent.TIMED_OUT && (intent != Intent.WAITING || waits())) {
            return Action.NONE;
        }
        if (phase == Phase.SENT) {
            intent = Intent.ABANDONED;
            return Action.ABANDON;
        }
        return phase == Phase.PAUSED ? Action.AWAIT_WITHDRAWAL : Action.NONE;
    }

    /** Finishes without the lock, and without waiting for the backend. */
    public Action giveUp() {
        if (intent == Intent.CANCELLED) {
            return finish(Action.CANCELLED);
        }
        return finish(failure == null ? Action.NOT_GRANTED : Action.FAIL);
    }

    /** Finishes with a hold. Returns false if the acquire has already finished; the driver then releases the hold. */
    public boolean deliver() {
        boolean wanted = phase != Phase.DONE;
        phase = Phase.DONE;
        return wanted;
    }

    private Action pause(Action next) {
        return moveTo(Phase.PAUSED, next);
    }

    private Action finish(Action result) {
        return moveTo(Phase.DONE, result);
    }

    private Action moveTo(Phase next, Action action) {
        if (phase == Phase.DONE) {
            return Action.NONE;
        }
        phase = next;
        return action;
    }
}
