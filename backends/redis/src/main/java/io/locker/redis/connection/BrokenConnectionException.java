package io.locker.redis.connection;

import org.jspecify.annotations.Nullable;

/** Thrown if a connection has become unusable, with the consequence for one request. */
public final class BrokenConnectionException extends Exception {
    private static final long serialVersionUID = 1L;

    /** What is known about the delivery of a request. */
    public enum DeliveryStatus {
        /** The request did not leave this process. */
        NOT_SENT,
        /** The connection was lost, and the request may have arrived. */
        CUT_OFF,
        /** No response came in time, and the request may have arrived. */
        TIMED_OUT
    }

    private final DeliveryStatus kind;

    public BrokenConnectionException(DeliveryStatus kind, @Nullable Throwable cause) {
        super(kind + " " + cause, cause);
        this.kind = kind;
    }

    public DeliveryStatus kind() {
        return kind;
    }
}
