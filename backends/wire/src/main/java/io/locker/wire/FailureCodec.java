package io.locker.wire;

import io.locker.api.BackendUnavailableException;
import io.locker.api.CommittedDespiteLossException;
import io.locker.api.DeadlockException;
import io.locker.api.LimitReachedException;
import io.locker.api.LockException;
import io.locker.api.LockLostException;
import io.locker.api.LockTimeoutException;
import io.locker.api.NotPermittedException;
import io.locker.api.OutcomeUnknownException;
import io.locker.wire.proto.Proto;
import io.locker.wire.proto.Proto.Failed.Code;
import java.util.Objects;

/** Translates failures. An exception that exists only in clients is encoded by what it implies for the lock. */
final class FailureCodec {
    private FailureCodec() {}

    static Proto.Failed write(long id, LockException why) {
        Proto.Failed.Builder out = Proto.Failed.newBuilder()
                .setId(id)
                .setCode(code(why))
                .setMessage(Objects.requireNonNullElse(why.getMessage(), ""));
        if (why instanceof DeadlockException deadlock) {
            out.addAllCycle(deadlock.cycle());
        }
        return out.build();
    }

    private static Code code(LockException why) {
        return switch (why) {
            case LimitReachedException _ -> Code.LIMIT_REACHED;
            case NotPermittedException _ -> Code.NOT_PERMITTED;
            case DeadlockException _ -> Code.DEADLOCK;
            case LockTimeoutException _,
                    LockLostException _,
                    CommittedDespiteLossException _,
                    BackendUnavailableException _,
                    OutcomeUnknownException _ ->
                why.effect() == LockException.Effect.NOTHING_CHANGED ? Code.UNAVAILABLE : Code.OUTCOME_UNKNOWN;
        };
    }

    static LockException read(Proto.Failed failed) {
        return switch (failed.getCode()) {
            case UNAVAILABLE -> new BackendUnavailableException(failed.getMessage(), null);
            case LIMIT_REACHED -> new LimitReachedException(failed.getMessage());
            case NOT_PERMITTED -> new NotPermittedException(failed.getMessage(), null);
            case DEADLOCK -> new DeadlockException(failed.getCycleList());
            case OUTCOME_UNKNOWN, UNSPECIFIED, UNRECOGNIZED -> new OutcomeUnknownException(failed.getMessage(), null);
        };
    }
}
