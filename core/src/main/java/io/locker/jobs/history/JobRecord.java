package io.locker.jobs.history;

import io.locker.api.AcquireOptions;
import io.locker.api.DistributedLock;
import io.locker.api.Hold;
import io.locker.api.LockException;
import io.locker.api.LockInfo;
import io.locker.api.LockName;
import io.locker.api.LockTimeoutException;
import io.locker.api.NotPermittedException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;

/** Reads and writes one record of one job. All I/O throws a {@link LockException} if the backend fails or refuses. */
public final class JobRecord {
    /** The maximum retention, and the only one that a backend without a clock accepts. */
    public static final Duration UNTIL_REPLACED = Duration.ofDays(3650);

    private static final Duration MIN_RETENTION = Duration.ofDays(90);

    private final JobClient client;
    private final JobRecordKind kind;
    private final DistributedLock lock;

    /**
     * What a client does under the lock of a record.
     *
     * @param <T> the result
     */
    public interface Change<T> {
        /** Reads the record from the hold, and may write it. */
        T apply(Hold hold);
    }

    /** Creates the access to a record. No I/O. */
    public JobRecord(JobClient client, LockName job, JobRecordKind kind) {
        this.client = client;
        this.kind = kind;
        lock = client.lock(kind.lockOf(job));
    }

    /** Returns how long to keep a record of a job that is due again after the given time. */
    public static Duration retention(Duration due) {
        return Collections.min(List.of(MIN_RETENTION.plus(due), UNTIL_REPLACED));
    }

    public LockInfo inspect() {
        return lock.inspect();
    }

    /** Applies a change under the record's lock, and returns its result. */
    public <T> T change(Change<T> change) throws InterruptedException {
        Hold hold = acquire();
        client.logLossOf(hold, false); // a write under a lost hold is refused
        boolean outage = false;
        try {
            return change.apply(hold);
        } catch (LockException e) {
            outage = JobBacklog.isTransient(e);
            throw e;
        } finally {
            if (outage) {
                client.releaseInOutage(hold);
            } else {
                release(hold);
            }
        }
    }

    /** The client repeats a release that fails, but the next request should not wait for the same outage. */
    private void release(Hold hold) {
        try {
            hold.release();
            client.backlog().backendAnswered();
        } catch (LockException | IllegalStateException failedOrClosed) {
            client.backlog().backendFailed();
        }
    }

    /** Applies a change that has no result. */
    public void update(Consumer<Hold> change) throws InterruptedException {
        boolean unused = change(hold -> {
            change.accept(hold);
            return true;
        });
    }

    /** Writers are brief, so one that outlasts the wait may have died. */
    private Hold acquire() throws InterruptedException {
        AcquireOptions options = client.briefWait().purpose("job history").nameTemplate("{job}" + kind.suffix());
        try {
            return lock.acquire(options);
        } catch (LockTimeoutException busy) {
            if (!client.expireDeadSessions(lock.name())) {
                throw busy;
            }
            return lock.acquire(options);
        }
    }

    /** Replaces the record, within a change. */
    public void write(Hold hold, String text, Duration retention) {
        hold.attach(text, client.backendHasClock() ? retention : UNTIL_REPLACED);
    }

    /** Returns the refusal to replace a value that a program, or a later version, has attached. */
    public NotPermittedException foreignValue() {
        return new NotPermittedException(
                "The value attached to the job's history lock is not a job history. lock=" + lock.name(), null);
    }

    /** Deletes the record if there is one. A user who may not inspect its lock cannot have written it. */
    public void deleteIfPresent() throws InterruptedException {
        try {
            if (!kind.isStoredIn(inspect())) {
                return;
            }
        } catch (NotPermittedException refused) {
            return;
        }
        update(hold -> hold.attach("", Duration.ZERO));
    }
}
