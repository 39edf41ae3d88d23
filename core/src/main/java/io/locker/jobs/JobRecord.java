package io.locker.jobs;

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

/** Reads and writes one record of one job. All I/O throws a {@link LockException} if the backend fails or refuses. */
final class JobRecord {
    /** The maximum retention, and the only one that a backend without a clock accepts. */
    static final Duration UNTIL_REPLACED = Duration.ofDays(3650);

    private static final Duration MIN_RETENTION = Duration.ofDays(90);

    private final JobClient client;
    private final JobRecordKind kind;
    private final DistributedLock lock;

    JobRecord(JobClient client, LockName job, JobRecordKind kind) {
        this.client = client;
        this.kind = kind;
        lock = client.lock(kind.lockOf(job));
    }

    /** Returns how long to keep a record of a job that is due again after the given time. */
    static Duration retention(Duration due) {
        return Collections.min(List.of(MIN_RETENTION.plus(due), UNTIL_REPLACED));
    }

    LockInfo inspect() {
        return lock.inspect();
    }

    /** Acquires the right to write. Writers are brief, so one that outlasts the wait may have died. */
    Hold acquire() throws InterruptedException {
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

    void write(Hold hold, String text, Duration retention) {
        hold.attach(text, client.backendHasClock() ? retention : UNTIL_REPLACED);
    }

    /** Returns the refusal to replace a value that a program, or a later version, has attached. */
    NotPermittedException foreignValue() {
        return new NotPermittedException(
                "The value attached to the job's history lock is not a job history. lock=" + lock.name(), null);
    }

    /** Deletes the record if there is one. A user who may not inspect its lock cannot have written it. */
    void deleteIfPresent() throws InterruptedException {
        try {
            if (!kind.isStoredIn(inspect())) {
                return;
            }
        } catch (NotPermittedException refused) {
            return;
        }
        try (Hold hold = acquire()) {
            hold.attach("", Duration.ZERO);
        }
    }
}
