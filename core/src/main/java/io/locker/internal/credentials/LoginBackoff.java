package io.locker.internal.credentials;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.api.NotPermittedException;
import io.locker.internal.failure.Backoff;
import io.locker.internal.failure.RetryPolicy;
import io.locker.spi.TimeSource;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Limits how often a client repeats a login that the server has refused. A refused login costs the server a handshake,
 * and some servers lock out the account or the host after too many.
 *
 * <p>After a refusal, further logins with the same password fail at once, without a connection. One is let through
 * after a delay that doubles from 250 ms to 4 s. Another password is tried immediately, so a rotation is not delayed.
 * All connections of a client share one instance. This class is thread-safe, and never blocks.
 */
public final class LoginBackoff {

    private static final Backoff DELAYS = Backoff.ofMillis(250, 4_000);

    private final TimeSource time;
    private final AtomicReference<@Nullable Refusal> latest = new AtomicReference<>();

    /** Not a record, whose {@code toString} would show the password. */
    private static final class Refusal {
        private final @Nullable String password;
        private final LockException failure;
        private final int logins;
        private final long retryAt;

        Refusal(@Nullable String password, LockException failure, int logins, long now) {
            this.password = password;
            this.failure = failure;
            this.logins = logins;
            retryAt = now + DELAYS.delay(logins);
        }
    }

    /** Creates a back-off that lets the first login through. */
    public LoginBackoff(TimeSource time) {
        this.time = time;
    }

    /**
     * Returns normally if the caller may log in now.
     *
     * @param password the password or token that the login would use; null for none
     * @throws LockException the last refusal, if this password was refused a moment ago
     */
    public void check(@Nullable String password) {
        while (true) {
            Refusal last = latest.get();
            if (last == null || !Objects.equals(last.password, password)) {
                return;
            }
            long now = time.nanos();
            if (now - last.retryAt < 0) {
                throw repeated(last.failure);
            }
            if (latest.compareAndSet(last, new Refusal(password, last.failure, last.logins + 1, now))) {
                return;
            }
        }
    }

    /** Each caller gets its own exception, with its own stack trace. */
    private static LockException repeated(LockException refusal) {
        String message = String.valueOf(refusal.getMessage());
        if (refusal.isLoginRefused()) {
            return refusal instanceof NotPermittedException
                    ? NotPermittedException.refusedLogin(message, refusal.getCause())
                    : BackendUnavailableException.refusedLogin(message, refusal.getCause());
        }
        return refusal instanceof NotPermittedException
                ? new NotPermittedException(message, refusal.getCause())
                : BackendUnavailableException.lasting(message, refusal.getCause());
    }

    /**
     * Records a failed login with its password or token, which is null for none. Only a
     * {@linkplain RetryPolicy#isRefusal refusal} delays the next one. An outage ends the back-off, so that the client
     * does not report it as a refusal.
     */
    public void failed(@Nullable String password, LockException failure) {
        if (!RetryPolicy.isRefusal(failure)) {
            latest.set(null);
            return;
        }
        long now = time.nanos();
        latest.updateAndGet(last -> new Refusal(
                password, failure, last != null && Objects.equals(last.password, password) ? last.logins : 1, now));
    }

    /** Records that the server has accepted a login. */
    public void succeeded() {
        latest.set(null);
    }
}
