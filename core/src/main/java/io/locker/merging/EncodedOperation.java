package io.locker.merging;

import io.locker.api.LimitReachedException;
import io.locker.api.OperationId;
import io.locker.internal.text.Texts;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** One operation in a batch, as text. For the thread that has the turn. */
final class EncodedOperation {
    private final OperationId id;
    private final String text;
    private final int longestResult;
    private long leastOpen;
    private boolean isNew;
    private @Nullable OperationOutcome outcome;

    EncodedOperation(OperationId id, String text, long leastOpen, int longestResult) {
        this.id = id;
        this.text = text;
        this.leastOpen = leastOpen;
        this.longestResult = longestResult;
    }

    EncodedOperation unsettledCopy() {
        return new EncodedOperation(id, text, leastOpen, longestResult);
    }

    OperationId id() {
        return id;
    }

    String text() {
        return text;
    }

    long leastOpen() {
        return leastOpen;
    }

    /** Records that the operation's client awaits no operation with a lesser number. */
    void raiseLeastOpen(long least) {
        leastOpen = Math.max(leastOpen, least);
    }

    /** Records that no other worker can have seen this operation. */
    void markNew() {
        isNew = true;
    }

    boolean isNew() {
        return isNew;
    }

    boolean isSettled() {
        return outcome != null;
    }

    OperationOutcome outcome() {
        return Objects.requireNonNull(outcome);
    }

    void settle(@Nullable OperationOutcome told) {
        outcome = told;
    }

    /** Settles it with a result, unless that is too long for the backend. */
    void settleWith(String result) {
        if (result.length() > longestResult) {
            throw new LimitReachedException(
                    "The result of an operation is too long. length=" + result.length() + " limit=" + longestResult);
        }
        if (!Texts.isWellFormed(result)) {
            throw new IllegalArgumentException(
                    "The result of an operation must not contain an unpaired surrogate. operation=" + id);
        }
        outcome = OperationOutcome.result(result);
    }
}
