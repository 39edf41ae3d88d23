package io.locker.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.locker.internal.payload.SharedResult;
import io.locker.internal.payload.TextSize;
import io.locker.spi.LockRecord;
import io.locker.spi.StoreProfile;
import io.locker.statemachine.InboxRequest;
import io.locker.statemachine.LockDocumentCodec;
import io.locker.statemachine.LockState;
import io.locker.statemachine.Reply;
import io.locker.statemachine.StoredResults;
import org.jspecify.annotations.Nullable;

/**
 * Admits the claims and values of one planned write while they fill at most half of the store's largest record. The
 * other half is for what cannot be refused: releases, withdrawals, tokens and results.
 *
 * <p>The store cannot enforce this, because only the client can tell a new claim from a release that adds tokens.
 */
final class RecordSizeLimit {
    static final Reply.Refused FULL = new Reply.Refused(
            Reply.Refusal.LIMIT_REACHED,
            "The lock has no room in the store for another claim or a value of this size; try again when fewer threads"
                    + " hold or await it, or use shorter texts.");

    private final int limit;

    /** An upper bound of the size in bytes, which spares a small lock the exact count. */
    private long estimate;

    private RecordSizeLimit(LockRecord record, int limit) {
        this.limit = limit;
        estimate = record.document() == null ? 0 : 3L * record.document().length();
        record.inbox().forEach(entry -> estimate += 3L * entry.request().length());
    }

    /** Returns the limit for a write on top of a record; null if the store has none. */
    static @Nullable RecordSizeLimit of(LockRecord record, StoreProfile profile) {
        int maxBytes = profile.maxRecordBytes();
        return maxBytes == Integer.MAX_VALUE ? null : new RecordSizeLimit(record, maxBytes / 2);
    }

    /** Returns whether there is room to apply an operation to a state. */
    boolean admits(PendingOperation pending, LockState state) {
        long growth = growth(pending, state);
        estimate += Math.max(0, growth);
        if (growth <= 0 || estimate <= limit) {
            return true;
        }
        String document = LockDocumentCodec.encode(StoredResults.pack(state, SharedResult::isMarked));
        return document.getBytes(UTF_8).length + growth <= limit;
    }

    private static long growth(PendingOperation pending, LockState state) {
        if (pending.operation instanceof LockOperation.Acquire acquire) {
            return state.standing(pending.at) instanceof Reply.Unknown
                    ? InboxRequest.claim(acquire.claim()).encode().getBytes(UTF_8).length
                    : 0;
        }
        if (pending.operation instanceof LockOperation.Release) {
            return 0;
        }
        return switch (pending.operation) {
            case LockOperation.Attach attach ->
                (long) TextSize.escapedBytes(attach.text())
                        - state.attached()
                                .map(old -> TextSize.escapedBytes(old.text()))
                                .orElse(0);
            case LockOperation.Withdraw _,
                    LockOperation.Convert _,
                    LockOperation.Settle _,
                    LockOperation.BreakHolds _ -> 0;
            case LockOperation.Acquire _, LockOperation.Release _ -> throw new AssertionError(pending.operation);
        };
    }
}
