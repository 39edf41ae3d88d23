package io.locker.server.grpc;

import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.locker.api.BackendUnavailableException;
import io.locker.api.CommittedDespiteLossException;
import io.locker.api.DeadlockException;
import io.locker.api.LimitReachedException;
import io.locker.api.LockException;
import io.locker.api.LockLostException;
import io.locker.api.LockTimeoutException;
import io.locker.api.NotPermittedException;
import io.locker.api.OutcomeUnknownException;
import io.locker.server.access.NotAuthenticatedException;
import io.locker.wire.GrpcMetadataKeys;
import java.util.Optional;

/** The gRPC errors with which a stream or a unary call ends. */
final class GrpcErrors {
    private GrpcErrors() {}

    /** Returns the error for a node that no longer serves, with the leader if it is known. */
    static StatusRuntimeException elsewhere(String why, Optional<String> leader) {
        Metadata trailers = new Metadata();
        trailers.put(GrpcMetadataKeys.LEADER, leader.orElse(""));
        return Status.UNAVAILABLE.withDescription(why).asRuntimeException(trailers);
    }

    /** Returns the error for a client that is not authenticated. */
    static StatusRuntimeException unknown(NotAuthenticatedException why) {
        return Status.UNAUTHENTICATED.withDescription(why.getMessage()).asRuntimeException();
    }

    static StatusRuntimeException failed(LockException why) {
        return status(why).withDescription(why.getMessage()).asRuntimeException();
    }

    private static Status status(LockException why) {
        return switch (why) {
            case LimitReachedException _ -> Status.RESOURCE_EXHAUSTED;
            case NotPermittedException _ -> Status.PERMISSION_DENIED;
            case OutcomeUnknownException _ -> Status.UNKNOWN;
            case LockTimeoutException _,
                    LockLostException _,
                    CommittedDespiteLossException _,
                    BackendUnavailableException _,
                    DeadlockException _ -> Status.UNAVAILABLE;
        };
    }

    static StatusRuntimeException slow(int limit) {
        return Status.RESOURCE_EXHAUSTED
                .withDescription("The client is not reading its responses. limit=" + limit)
                .asRuntimeException();
    }

    static StatusRuntimeException large(int bytes, int limit) {
        return Status.RESOURCE_EXHAUSTED
                .withDescription("The message exceeds the maximum frame size. bytes=" + bytes + " limit=" + limit)
                .asRuntimeException();
    }

    static StatusRuntimeException broken() {
        return Status.INTERNAL.withDescription("Internal error in the service.").asRuntimeException();
    }
}
