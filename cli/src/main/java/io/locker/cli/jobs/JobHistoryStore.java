package io.locker.cli.jobs;

import io.locker.Locker;
import io.locker.api.AcquireOptions;
import io.locker.api.Hold;
import io.locker.api.LockException;
import io.locker.api.LockInfo.AttachedValue;
import io.locker.api.LockName;
import io.locker.api.NotPermittedException;
import io.locker.cli.support.CliLockerFactory;
import io.locker.spi.Capability;
import io.locker.ui.jobs.JobHistory;
import io.locker.ui.jobs.JobRun;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Reads and writes the histories of jobs. Ages come from the backend's clock, or from the hosts' wall clocks if it has
 * none. All methods throw a {@link LockException} if the backend fails or refuses.
 */
public final class JobHistoryStore {
    private static final Duration MIN_RETENTION = Duration.ofDays(90);

    /** The maximum retention, and the only one that a backend without a clock accepts. */
    private static final Duration UNTIL_REPLACED = Duration.ofDays(3650);

    private final Locker locker;
    private final boolean backendHasClock;

    /**
     * Creates a store.
     *
     * @param locker the client, which the caller closes
     */
    public JobHistoryStore(Locker locker) {
        this.locker = locker;
        backendHasClock = locker.capabilities().has(Capability.STORE_TIME);
    }

    /**
     * Returns the history of a job.
     *
     * @param job the name of the job's lock
     * @return the history, which has no runs if none is recorded
     */
    public JobHistory read(LockName job) {
        return decode(locker.lock(JobHistory.lockOf(job).value()).inspect().value())
                .orElseGet(() -> new JobHistory(job, List.of()));
    }

    /**
     * Returns the job histories that are stored with the given locks.
     *
     * @param locks any locks
     * @return the histories, sorted by job
     */
    public List<JobHistory> readStoredIn(List<LockName> locks) {
        return locker.inspectAll(locks).stream()
                .flatMap(lock -> decode(lock.value()).stream()
                        .filter(history -> JobHistory.lockOf(history.job()).equals(lock.name())))
                .sorted(Comparator.comparing(JobHistory::job))
                .toList();
    }

    /**
     * Adds a run to the history of a job.
     *
     * @param job the name of the job's lock
     * @param run the run, with its age at the time of this call
     * @param period the job's period, or zero. Runs are kept for two periods, and at least 90 days
     * @throws InterruptedException if interrupted while another client updates the history
     */
    public void add(LockName job, JobRun run, Duration period) throws InterruptedException {
        long calledAt = System.nanoTime();
        Duration retention = Collections.min(
                List.of(Collections.max(List.of(MIN_RETENTION, period.multipliedBy(2))), UNTIL_REPLACED));
        try (Hold hold = acquire(job)) {
            JobRun aged = run.withAge(run.timing().age().plusNanos(System.nanoTime() - calledAt));
            hold.attach(
                    current(job, hold).with(aged, retention).encode(), backendHasClock ? retention : UNTIL_REPLACED);
        }
    }

    /**
     * Deletes the history of a job.
     *
     * @param job the name of the job's lock
     * @return whether the job had recorded runs
     * @throws InterruptedException if interrupted while another client updates the history
     */
    public boolean delete(LockName job) throws InterruptedException {
        try (Hold hold = acquire(job)) {
            boolean existed = !current(job, hold).runs().isEmpty();
            hold.attach("", Duration.ZERO);
            return existed;
        }
    }

    private Hold acquire(LockName job) throws InterruptedException {
        return locker.lock(JobHistory.lockOf(job).value())
                .acquire(AcquireOptions.within(CliLockerFactory.REQUEST_TIMEOUT).purpose("job history"));
    }

    /** Refuses to replace a value that a program, or a later version of the command, has attached. */
    private JobHistory current(LockName job, Hold hold) {
        Optional<AttachedValue> value = hold.attached();
        return value.isEmpty()
                ? new JobHistory(job, List.of())
                : decode(value)
                        .orElseThrow(() -> new NotPermittedException(
                                "The value attached to the job's history lock is not a job history. lock="
                                        + hold.name(),
                                null));
    }

    private Optional<JobHistory> decode(Optional<AttachedValue> stored) {
        return stored.flatMap(value -> JobHistory.from(value, backendHasClock));
    }
}
