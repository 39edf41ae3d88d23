package io.locker.api;

import java.util.Objects;

/**
 * A description of how a hold ended without being released by its holder.
 *
 * @param reason why the hold was lost
 * @param name the name of the lock
 * @param token the token of the hold, which guards refuse as soon as they have seen a later one
 * @param detail further information, as one sentence; may be empty
 */
public record Loss(Reason reason, LockName name, FencingToken token, String detail) {
    /**
     * Validates the components.
     *
     * @param reason why the hold was lost
     * @param name the name of the lock
     * @param token the token of the hold, which guards refuse as soon as they have seen a later one
     * @param detail further information, as one sentence
     */
    public Loss {
        Objects.requireNonNull(reason, "reason");
        Objects.requireNonNull(name, "name");
        Objects.requireNonNull(token, "token");
        Objects.requireNonNull(detail, "detail");
    }

    /** The reason why a hold was lost. */
    public enum Reason {
        /** The lease or the maximum hold time expired, or the backend reported that the session has ended. */
        EXPIRED,
        /** The lock was forcibly broken, or the backend no longer has the grant. */
        BROKEN,
        /** The backend could not be reached for so long that the lease could not be renewed. */
        BACKEND_DOWN,
        /**
         * This process was paused past the end of its lease, for example by a suspended machine or a long garbage
         * collection.
         */
        PAUSED,
        /** The {@code Locker} that the hold came from was closed. */
        CLOSED
    }

    /**
     * Returns this loss as {@code key=value} fields for a message.
     *
     * @return the fields, such as {@code name=orders/42 token=43008 reason=PAUSED detail=...}
     */
    public String explain() {
        return "name=" + name.value() + " token=" + token + " reason=" + reason
                + (detail.isEmpty() ? "" : " detail=" + detail);
    }
}
