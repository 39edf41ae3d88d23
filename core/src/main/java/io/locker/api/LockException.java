package io.locker.api;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The sealed base class of lock failures. Each exception reports whether {@linkplain #effect() anything was changed}
 * and whether {@linkplain #retryIsSafe() a retry is safe}.
 *
 * <p>The message begins with a fixed sentence, followed by {@code key=value} fields.
 */
public abstract sealed class LockException extends RuntimeException
        permits LockTimeoutException,
                LockLostException,
                CommittedDespiteLossException,
                BackendUnavailableException,
                OutcomeUnknownException,
                LimitReachedException,
                NotPermittedException,
                DeadlockException {
    private static final long serialVersionUID = 1L;

    /** The effect of a failed call on the lock. */
    public enum Effect {
        /** The call did not change the lock. */
        NOTHING_CHANGED,
        /** The lock was changed. */
        CHANGED,
        /** The lock may have been changed, or may be later. */
        UNKNOWN
    }

    /** The maximum number of causes to examine, because a chain of causes may be cyclic. */
    static final int DEEPEST = 20;

    private final Effect effect;
    private final boolean loginRefused;

    LockException(String message, Effect effect, @Nullable Throwable cause) {
        this(message, effect, cause, false);
    }

    LockException(String message, Effect effect, @Nullable Throwable cause, boolean loginRefused) {
        super(Objects.requireNonNull(message, "message"), cause);
        this.effect = effect;
        this.loginRefused = loginRefused;
    }

    /**
     * Returns the effect of the failed call on the lock.
     *
     * @return the effect
     */
    public final Effect effect() {
        return effect;
    }

    /**
     * Returns whether the same call can safely be repeated. It can, unless the outcome is unknown or work was done
     * under a lock that was lost.
     *
     * @return whether a retry is safe
     */
    public final boolean retryIsSafe() {
        return effect == Effect.NOTHING_CHANGED;
    }

    /**
     * Returns whether the backend has refused this client's login, because the credentials are wrong, expired or
     * missing. The type of such an exception depends on the backend; this method works on all of them.
     *
     * <p>A missing permission is not a refused login, except on ZooKeeper, which reports a wrong password in the same
     * way. Neither is a failed TLS handshake, or a password file that cannot be read.
     *
     * <p>A server that admits anonymous clients, as Kubernetes can, reports missing credentials as a missing
     * permission. On Kafka, a wrong {@code security.protocol} looks like an outage, because the broker does not
     * respond. The result is false in both cases. On NIS, it is true if the client has the wrong secret.
     *
     * <p>The backends throw these types:
     *
     * <ul>
     *   <li>{@code postgresql:}, {@code mysql:}, {@code jdbc:}, {@code nis:} and {@code kubernetes:} throw a
     *       {@link NotPermittedException}, for a refused login and for a missing permission.
     *   <li>{@code mongodb:}, {@code dynamodb:}, {@code rabbitmq:} and {@code locker:} throw a
     *       {@link BackendUnavailableException} for a refused login, and a {@code NotPermittedException} for a missing
     *       permission.
     *   <li>The others throw a {@code BackendUnavailableException} for both.
     * </ul>
     *
     * <p>On {@code mongodb:}, {@code dynamodb:}, {@code zookeeper:} and {@code etcd:}, that
     * {@code BackendUnavailableException} has a {@code NotPermittedException} as its cause. If the client has no
     * password at all, {@code postgresql:} throws a {@code BackendUnavailableException}, and {@code mongodb:} a
     * {@code NotPermittedException}.
     *
     * @return true if this exception or one of its causes reports a refused login
     */
    public final boolean isLoginRefused() {
        Throwable cause = this;
        for (int depth = 0; cause != null && depth < DEEPEST; depth++) {
            if (cause instanceof LockException known && known.loginRefused) {
                return true;
            }
            cause = cause.getCause();
        }
        return false;
    }
}
