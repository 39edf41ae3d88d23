package io.locker.merging;

import io.locker.api.OutcomeUnknownException;
import io.locker.internal.text.Texts;
import org.jspecify.annotations.Nullable;

/**
 * What an operation was settled with.
 *
 * @param text the result as the codec writes it, or the reason of a failure
 * @param cause what the worker threw, if that was in this process; does not travel
 */
record OperationOutcome(Kind kind, String text, @Nullable Throwable cause) {
    private static final int LONGEST_REASON = 500;

    /** What can come of an operation, and the first character of an outcome as a text. */
    enum Kind {
        RESULT('+'),
        /** Nothing of it is applied, unless the worker has returned without settling it. */
        FAILURE('-'),
        /** The worker does not know whether it is applied. */
        UNKNOWN('?');

        private final char sign;

        Kind(char sign) {
            this.sign = sign;
        }

        static Kind of(String text) {
            for (Kind kind : values()) {
                if (!text.isEmpty() && text.charAt(0) == kind.sign) {
                    return kind;
                }
            }
            throw new IllegalArgumentException("The text is not a valid operation outcome. length=" + text.length());
        }
    }

    static OperationOutcome result(String text) {
        return new OperationOutcome(Kind.RESULT, text, null);
    }

    static OperationOutcome unknown(String reason) {
        return new OperationOutcome(Kind.UNKNOWN, reason, null);
    }

    /** What it means that the worker threw. */
    static OperationOutcome thrown(Throwable failure) {
        boolean isUnknown = failure instanceof OutcomeUnknownException;
        OperationOutcome told = failure(isUnknown ? String.valueOf(failure.getMessage()) : failure.toString(), failure);
        return isUnknown ? told.asUnknown() : told;
    }

    static OperationOutcome failure(String reason) {
        return failure(reason, null);
    }

    static OperationOutcome failure(String reason, @Nullable Throwable cause) {
        String cut = Texts.truncate(reason, LONGEST_REASON);
        return new OperationOutcome(Kind.FAILURE, Texts.isWellFormed(cut) ? cut : "The reason is no text.", cause);
    }

    OperationOutcome asUnknown() {
        return new OperationOutcome(Kind.UNKNOWN, text, cause);
    }

    boolean isResult() {
        return kind == Kind.RESULT;
    }

    String encode() {
        return kind.sign + text;
    }

    /** The same, with the reason of a failure no longer than given. */
    String encode(int longestReason) {
        return isResult() ? encode() : kind.sign + Texts.truncate(text, longestReason);
    }

    static OperationOutcome parse(String text) {
        return new OperationOutcome(Kind.of(text), text.substring(1), null);
    }
}
