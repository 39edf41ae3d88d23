package io.locker.remote;

import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import io.locker.api.BackendUnavailableException;
import io.locker.internal.failure.Causes;
import io.locker.spi.HostPort;
import io.locker.wire.GrpcMetadataKeys;
import java.net.ConnectException;
import org.jspecify.annotations.Nullable;

/** Translates gRPC failures into Locker's exceptions. */
final class RemoteErrors {
    private RemoteErrors() {}

    /** Returns the exception for a stream that could not be opened. */
    static BackendUnavailableException unreachable(HostPort node, Throwable why) {
        String trust = TlsErrors.sentence(why);
        String sentence = trust == null ? "The Locker server cannot be reached." : trust;
        return new BackendUnavailableException(sentence + " address=" + node + " detail=" + detail(why), why);
    }

    /** Returns the exception for a node that responded that it does not serve. */
    static BackendUnavailableException refused(HostPort node, Throwable why) {
        return unavailable(refusal(why), node, why);
    }

    private static String refusal(Throwable why) {
        boolean unavailable = Status.fromThrowable(why).getCode() == Status.Code.UNAVAILABLE;
        return unavailable ? "The Locker server is temporarily unavailable." : sentence(why);
    }

    /** Returns whether the failure is the node's own response, and not a network failure. */
    static boolean isRefusal(Throwable why) {
        Metadata trailers = Status.trailersFromThrowable(why);
        return isFinal(why) || (trailers != null && trailers.containsKey(GrpcMetadataKeys.LEADER));
    }

    /** Returns a refusal like that of a node that knows no leader, after which the next node may be tried. */
    static StatusRuntimeException notServing(String why) {
        Metadata trailers = new Metadata();
        trailers.put(GrpcMetadataKeys.LEADER, "");
        return Status.UNAVAILABLE.withDescription(why).asRuntimeException(trailers);
    }

    /** Returns the exception for an established stream that has ended. */
    static BackendUnavailableException ended(HostPort node, @Nullable Throwable why) {
        if (why == null) {
            return new BackendUnavailableException("The Locker server ended the connection. address=" + node, null);
        }
        return unavailable(sentence(why), node, why);
    }

    private static BackendUnavailableException unavailable(String sentence, HostPort node, Throwable why) {
        String message = sentence + " address=" + node + " detail=" + detail(why);
        if (Status.fromThrowable(why).getCode() == Status.Code.UNAUTHENTICATED) {
            return BackendUnavailableException.refusedLogin(message, why);
        }
        return isFinal(why)
                ? BackendUnavailableException.lasting(message, why)
                : new BackendUnavailableException(message, why);
    }

    private static String sentence(Throwable why) {
        return switch (Status.fromThrowable(why).getCode()) {
            case UNAUTHENTICATED -> "The Locker server could not authenticate this client.";
            case PERMISSION_DENIED -> "The Locker server denies this user access.";
            case RESOURCE_EXHAUSTED -> "The Locker server disconnected this client for exceeding a limit.";
            case UNIMPLEMENTED -> "The service at this address is not a Locker server.";
            default -> {
                String trust = TlsErrors.sentence(why);
                yield trust == null ? "The connection to the Locker server ended." : trust;
            }
        };
    }

    /** Returns the leader that the failure names; null if it names none. */
    static @Nullable HostPort leader(Throwable why) {
        Metadata trailers = Status.trailersFromThrowable(why);
        String named = trailers == null ? null : trailers.get(GrpcMetadataKeys.LEADER);
        return named == null ? null : HostPort.parse(named, RemoteAddress.PORT).orElse(null);
    }

    /** Returns whether a retry at this node is pointless. */
    static boolean isFinal(Throwable why) {
        return switch (Status.fromThrowable(why).getCode()) {
            case UNAUTHENTICATED, PERMISSION_DENIED, UNIMPLEMENTED -> true;
            default -> false;
        };
    }

    /** Returns the message of the innermost cause, because gRPC's wrappers add nothing useful. */
    private static String detail(Throwable why) {
        Throwable inner = Causes.root(why);
        if (inner instanceof ConnectException) {
            return "Connection refused";
        }
        String said = inner instanceof StatusRuntimeException || inner instanceof StatusException
                ? Status.fromThrowable(inner).getDescription()
                : inner.getMessage();
        return said == null
                ? inner.getClass().getSimpleName()
                : said.lines().findFirst().orElse("");
    }
}
