package io.locker.redis.topology;

import io.locker.api.BackendUnavailableException;
import io.locker.internal.credentials.Credentials;
import io.locker.internal.credentials.LoginBackoff;
import io.locker.internal.failure.Backoff;
import io.locker.spi.TimeSource;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Limits how often a client searches for the primary while its searches fail, however many threads call. Until the next
 * search is due, callers get the error of the last one. Thread-safe.
 */
final class SearchThrottle {
    private static final Backoff PAUSE = Backoff.ofMillis(5, 500);

    private final Credentials login;
    private final LoginBackoff refusals;
    private final TimeSource time;
    private volatile @Nullable FailedSearch last;

    /** The last of several failed searches in a row. */
    private record FailedSearch(BackendUnavailableException error, int count, long started) {}

    SearchThrottle(Credentials login, TimeSource time) {
        this.login = login;
        this.time = time;
        refusals = new LoginBackoff(time);
    }

    /** Runs a search if one is due. */
    <T> T run(Supplier<T> search) {
        FailedSearch before = last;
        long now = time.nanos();
        if (before != null && now - before.started() < PAUSE.delay(before.count())) {
            throw copyOf(before.error());
        }
        // Reading a password may be costly, so this class does it only after a refusal.
        String password = null;
        if (before != null && !before.error().mayPass()) {
            password = login.password();
            refusals.check(password);
        }
        try {
            T found = search.get();
            reset();
            return found;
        } catch (BackendUnavailableException e) {
            refusals.failed(password, e);
            last = new FailedSearch(e, before == null ? 1 : before.count() + 1, now);
            throw e;
        }
    }

    /** Lets the next search start at once, because the primary was reached. */
    void reset() {
        last = null;
        refusals.succeeded();
    }

    private static BackendUnavailableException copyOf(BackendUnavailableException error) {
        String message = String.valueOf(error.getMessage());
        if (error.isLoginRefused()) {
            return BackendUnavailableException.refusedLogin(message, error.getCause());
        }
        return error.mayPass()
                ? new BackendUnavailableException(message, error.getCause())
                : BackendUnavailableException.lasting(message, error.getCause());
    }
}
