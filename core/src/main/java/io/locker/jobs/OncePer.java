package io.locker.jobs;

import io.locker.api.Hold;
import io.locker.api.LockException;
import io.locker.api.LockLostException;
import io.locker.jobs.history.JobClient;
import io.locker.jobs.history.JobRecord;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Implements {@code --once-per} and {@code runOncePer}. A run is skipped if it was requested less than a period after
 * the start of the last success, however long it has waited for the lock since.
 */
public final class OncePer {
    private static final int RECORD_ATTEMPTS = 3;

    /** How long a record outlasts its period for the runs that are already in the queue. */
    private static final Duration KEPT_FOR_WAITERS = Duration.ofHours(1);

    private final JobClient client;
    private final Duration period;
    private final long requestedAt;

    OncePer(JobClient client, Duration period, long requestedAt) {
        this.client = client;
        this.period = period;
        this.requestedAt = requestedAt;
    }

    public Duration period() {
        return period;
    }

    /** Returns the age of a success that makes this run unnecessary, if there is one. */
    public Optional<Duration> coveringSuccess(Hold hold) {
        return OncePerRecord.age(hold.attached()).filter(age -> covers(period, age, client.since(requestedAt)));
    }

    /** A record from more than a period in the future has a wrong clock, and must not suppress the job until then. */
    static boolean covers(Duration period, Duration age, Duration waited) {
        return age.minus(waited).compareTo(period) < 0 && age.negated().compareTo(period) < 0;
    }

    /**
     * Attaches the record of a success to the lock, for the next holders.
     *
     * @param startedAt the start of the work, on the client's clock
     * @return the failure of the backend, if the success could not be recorded
     * @throws LockLostException if the lock was lost first
     */
    public Optional<LockException> recordSuccess(Hold hold, long startedAt) {
        Duration extra = client.backendHasClock() && mayHaveWaiters(hold) ? KEPT_FOR_WAITERS : Duration.ZERO;
        for (int attempt = 1; ; attempt++) {
            try {
                attach(hold, client.since(startedAt), extra);
                return Optional.empty();
            } catch (LockLostException e) {
                throw e;
            } catch (LockException e) {
                if (attempt == RECORD_ATTEMPTS) {
                    return Optional.of(e);
                }
            }
        }
    }

    /** After the period, a retention of zero keeps the record until the queue is empty. */
    private void attach(Hold hold, Duration took, Duration extra) {
        boolean periodIsOver = took.compareTo(period) >= 0;
        String text = client.backendHasClock() ? OncePerRecord.record(took) : OncePerRecord.recordWithWallClock(took);
        Duration retention = client.backendHasClock()
                ? Collections.min(List.of(period.minus(took).plus(extra), JobRecord.UNTIL_REPLACED))
                : JobRecord.UNTIL_REPLACED;
        hold.attach(text, periodIsOver ? extra : retention);
    }

    private boolean mayHaveWaiters(Hold hold) {
        try {
            return !client.lock(hold.name()).inspect().waiters().isEmpty();
        } catch (LockException e) {
            return true;
        }
    }
}
