package io.locker.api;

import java.security.GeneralSecurityException;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when the backend could not be reached or refused to serve the request, and it is certain that nothing was
 * changed. A retry is safe.
 *
 * <p>During an outage, a waiting acquire keeps waiting instead of throwing this exception. But if the outage outlasts
 * the lease, a waiting ticket or upgrade loses its place in the queue, and fails.
 *
 * <p>If a backend's own code has a bug, a call fails instead of waiting. It throws this exception, for which
 * {@link #mayPass()} is then false, or an {@link OutcomeUnknownException}. The logger {@code io.locker.client.Backend}
 * has the stack trace.
 */
public final class BackendUnavailableException extends LockException {
    private static final long serialVersionUID = 1L;

    private final boolean lasts;

    /**
     * Creates an exception for a transient failure, such as a server that is restarting.
     *
     * @param message the detail message: a fixed sentence, followed by {@code key=value} fields
     * @param cause the error from the driver, or null
     */
    public BackendUnavailableException(String message, @Nullable Throwable cause) {
        this(message, cause, false, false);
    }

    private BackendUnavailableException(
            String message, @Nullable Throwable cause, boolean lasts, boolean loginRefused) {
        super(message, Effect.NOTHING_CHANGED, cause, loginRefused);
        this.lasts = lasts;
    }

    /**
     * Creates an exception for a permanent failure, such as a wrong setting. A waiting acquire does not retry it.
     *
     * @param message the detail message: a fixed sentence, followed by {@code key=value} fields
     * @param cause the error from the driver, or null
     * @return the exception
     */
    public static BackendUnavailableException lasting(String message, @Nullable Throwable cause) {
        return new BackendUnavailableException(message, cause, true, false);
    }

    /**
     * Creates an exception for a {@linkplain #isLoginRefused() refused login}, which is a {@linkplain #lasting
     * permanent failure}.
     *
     * @param message the detail message: a fixed sentence, followed by {@code key=value} fields
     * @param cause the error from the driver, or null
     * @return the exception
     */
    public static BackendUnavailableException refusedLogin(String message, @Nullable Throwable cause) {
        return new BackendUnavailableException(message, cause, true, true);
    }

    /**
     * Returns whether the failure is transient, so that the same call may succeed later without intervention: for
     * example, the backend is restarting, electing a leader or overloaded. A waiting acquire retries such failures.
     *
     * @return false if this exception or one of its causes reports a wrong password, certificate, setting or name
     */
    public boolean mayPass() {
        Throwable cause = this;
        for (int depth = 0; cause != null && depth < DEEPEST; depth++) {
            if (lasts(cause)) {
                return false;
            }
            cause = cause.getCause();
        }
        return true;
    }

    private static boolean lasts(Throwable cause) {
        if (cause instanceof SSLException) {
            // A server that stops during a handshake produces none of these messages.
            String said = String.valueOf(cause.getMessage());
            return said.contains("fatal alert")
                    || said.startsWith("Unsupported or unrecognized")
                    || said.startsWith("not an SSL/TLS record");
        }
        return (cause instanceof BackendUnavailableException known && known.lasts)
                || cause instanceof NotPermittedException
                || cause instanceof GeneralSecurityException;
    }
}
