package io.locker.hold;

import io.locker.api.BackendUnavailableException;
import io.locker.api.CommittedDespiteLossException;
import io.locker.api.DeadlockException;
import io.locker.api.LimitReachedException;
import io.locker.api.LockException;
import io.locker.api.LockLostException;
import io.locker.api.LockName;
import io.locker.api.LockTimeoutException;
import io.locker.api.Loss;
import io.locker.api.NotPermittedException;
import io.locker.api.OutcomeUnknownException;
import io.locker.statemachine.RefusalMessages;
import io.locker.statemachine.Reply;
import org.jspecify.annotations.Nullable;

/** Converts backend failures into exceptions that name the lock. */
public final class LockFailureTranslator {
    private LockFailureTranslator() {}

    /** Returns the failure with the given fields appended, unless it already names a lock. */
    public static LockException about(String fields, LockException why) {
        String message = why.getMessage() + " " + fields;
        if (String.valueOf(why.getMessage()).contains(" name=")) {
            return why;
        }
        return switch (why) {
            case BackendUnavailableException _ -> new BackendUnavailableException(message, why);
            case OutcomeUnknownException _ -> new OutcomeUnknownException(message, why);
            case NotPermittedException _ -> new NotPermittedException(message, why);
            case LockTimeoutException _,
                    LockLostException _,
                    CommittedDespiteLossException _,
                    LimitReachedException _,
                    DeadlockException _ -> why;
        };
    }

    /** Adds the name of the lock to a failure of Locker's, and returns any other failure unchanged. */
    public static RuntimeException withName(LockName name, RuntimeException failure) {
        return failure instanceof LockException known ? about("name=" + name.value(), known) : failure;
    }

    /** Returns the cause of a failed acquire as an unchecked exception. */
    public static RuntimeException of(LockName name, @Nullable Throwable cause) {
        if (cause instanceof RuntimeException known) {
            return known;
        }
        return BackendUnavailableException.lasting(
                "The acquire failed with an unexpected error. name=" + name.value() + " fault=" + cause, cause);
    }

    /** Returns the exception for waiters whose client is closed. */
    public static BackendUnavailableException closedMeanwhile(LockName name) {
        return new BackendUnavailableException(
                "The client was closed while the claim was waiting. name=" + name.value(), null);
    }

    /** Returns the exception for a part of a multi-lock that was lost before the program could receive the whole. */
    public static BackendUnavailableException lostBeforeDelivery(ClientHold part) {
        Loss loss = part.loss();
        return new BackendUnavailableException(
                "A lock of the multi-lock was lost before the call could return, so the others were released; acquire"
                        + " again. name=" + part.name().value() + " reason=" + loss.reason() + " detail="
                        + loss.detail(),
                null);
    }

    /** Returns the exception for a refusal by the lock state machine. */
    public static LockException refused(LockName name, Reply.Refused refused) {
        String message = RefusalMessages.of(refused) + " name=" + name.value();
        return switch (refused.reason()) {
            case LIMIT_REACHED, TOO_LARGE -> new LimitReachedException(message);
            default -> new NotPermittedException(message, null);
        };
    }

    /** Returns the exception for a grant that arrived after its session ended. */
    public static BackendUnavailableException sessionEndedFirst(ClientHold hold) {
        return new BackendUnavailableException(
                "The session ended before the lock was granted; acquire again. name="
                        + hold.name().value() + " session=" + hold.session(),
                null);
    }
}
