package io.locker.redis;

import io.locker.api.BackendUnavailableException;
import io.locker.internal.Backoff;
import io.locker.internal.Credentials;
import io.locker.spi.TimeSource;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Limits how often a client searches for the primary while its searches fail, however many threads call. Until the next
 * search is due, callers get the error of the last one. Thread-safe.
 */
final class SearchThrottle {
    private static final Backoff AFTER_OUTAGE = Backoff.ofMillis(5, 500);
    private static final Backoff AFTER_REFUSAL = Backoff.ofMillis(100, 5_000);

    private final Credentials login;
    private final TimeSource time;
    private volatile @Nullable FailedSearch last;

    /** The last of several failed searches in a row. The password is known if the one before it was refused. */
    private static final class FailedSearch {
        private final BackendUnavailableException error;
        private final int count;
        private final long started;
        private final @Nullable String password;

        FailedSearch(BackendUnavailableException error, int count, long started, @Nullable String password) {
            this.error = error;
            this.count = count;
            this.started = started;
            this.password = password;
        }
    }

    SearchThrottle(Credentials login, TimeSource time) {
        this.login = login;
        this.time = time;
    }

    /** Runs a search if one is due. A new password need not wait because an old one was refused. */
    <T> T run(Supplier<T> search) {
        FailedSearch before = last;
        long now = time.nanos();
        String password = null;
        if (before != null) {
            demandPause(before, AFTER_OUTAGE, now);
            if (!before.error.mayPass()) {
                password = login.password();
                if (Objects.equals(password, before.password)) {
                    demandPause(before, AFTER_REFUSAL, now);
                }
            }
        }
        try {
            T found = search.get();
            reset();
            return found;
        } catch (BackendUnavailableException e) {
            // A refusal that follows a long outage starts with a short pause.
            boolean continues = before != null && before.error.mayPass() == e.mayPass();
            last = new FailedSearch(e, before != null && continues ? before.count + 1 : 1, now, password);
            throw e;
        }
    }

    /** Lets the next search start at once, because the primary was reached. */
    void reset() {
        last = null;
    }

    private static void demandPause(FailedSearch search, Backoff backoff, long now) {
        if (now - search.started < backoff.delay(search.count)) {
            BackendUnavailableException error = search.error;
            String message = String.valueOf(error.getMessage());
            throw error.mayPass()
                    ? new BackendUnavailableException(message, error.getCause())
                    : BackendUnavailableException.lasting(message, error.getCause());
        }
    }
}
