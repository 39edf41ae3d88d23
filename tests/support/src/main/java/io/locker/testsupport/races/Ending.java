package io.locker.testsupport.races;

import io.locker.api.LockException;
import io.locker.api.LockLostException;
import io.locker.api.OperationFailedException;
import java.util.concurrent.CancellationException;

/** What happens to the subject while its operation is under way. */
enum Ending {
    /** The program closes the client. */
    CLOSE,
    /** The clock jumps past the subject's lease, but not past the rival's. */
    SESSION_LOSS,
    /** The rival breaks the lock. */
    BREAK,
    /** The clock jumps past the limits of waits and requests, but past no lease. */
    TIMEOUT,
    /** Another thread cancels the operation, and releases what the subject holds. */
    CANCEL,
    /** Another thread interrupts the subject's threads. */
    INTERRUPT;

    /** Returns whether this ending is a valid reason for a call of the subject, or of the rival, to fail. */
    boolean explains(Throwable failure, boolean ofSubject) {
        return switch (this) {
            case CLOSE -> ofSubject && (failure instanceof LockException || isRefusal(failure, "client is closed"));
            case SESSION_LOSS, TIMEOUT -> failure instanceof LockException;
            case BREAK -> failure instanceof LockLostException || failure instanceof OperationFailedException;
            case CANCEL ->
                ofSubject && (failure instanceof CancellationException || isRefusal(failure, "hold was released"));
            case INTERRUPT -> ofSubject && failure instanceof InterruptedException;
        };
    }

    private static boolean isRefusal(Throwable failure, String reason) {
        return failure instanceof IllegalStateException
                && String.valueOf(failure.getMessage()).contains(reason);
    }
}
