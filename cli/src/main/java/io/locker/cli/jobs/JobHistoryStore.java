package io.locker.cli.jobs;

import io.locker.Locker;
import io.locker.api.AcquireOptions;
import io.locker.api.FencingToken;
import io.locker.api.Hold;
import io.locker.api.Liveness;
import io.locker.api.LockException;
import io.locker.api.LockInfo.AttachedValue;
import io.locker.api.LockName;
import io.locker.api.NotPermittedException;
import io.locker.cli.support.CliLockerFactory;
import io.locker.spi.Capability;
import io.locker.ui.jobs.JobHistory;
import io.locker.ui.jobs.JobReader;
import io.locker.ui.jobs.JobRun;
import io.locker.ui.jobs.JobSchedule;
import io.locker.ui.jobs.JobStart;
import io.locker.ui.jobs.JobState;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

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
        return readStoredIn(List.of(JobHistory.lockOf(job))).stream()
                .findFirst()
                .orElseGet(() -> new JobHistory(job, List.of()));
    }

    /**
     * Returns the job histories that are stored with the given locks.
     *
     * @param locks any locks
     * @return the histories, sorted by job
     */
    public List<JobHistory> readStoredIn(List<LockName> locks) {
        return new JobReader(locker::statusOf, backendHasClock)
                .historiesIn(locker.inspectAll(locks)).values().stream()
                        .sorted(Comparator.comparing(JobHistory::job))
                        .toList();
    }

    /**
     * Records the start of a run. The caller must hold the job's lock.
     *
     * @param job the name of the job's lock
     * @param start the start, with its age at the time of this call
     * @param schedule the job's schedule, or empty to keep the recorded one
     * @throws InterruptedException if interrupted while another client updates the history
     */
    public void addStart(LockName job, JobStart start, Optional<JobSchedule> schedule) throws InterruptedException {
        long calledAt = System.nanoTime();
        try (Hold hold = acquire(job)) {
            JobHistory history = withDeadRunsEnded(scheduled(current(job, hold), schedule));
            write(hold, history.with(start.withAge(start.age().plusNanos(System.nanoTime() - calledAt))));
        }
    }

    /**
     * Records the end of a run. If the start is recorded, the caller should still hold the job's lock, because readers
     * regard a start without a grant as dead.
     *
     * @param job the name of the job's lock
     * @param run creates the run, with its age at the time of this call; a run without a grant uses the given token
     * @param schedule the job's schedule, or empty to keep the recorded one
     * @throws InterruptedException if interrupted while another client updates the history
     */
    public void addEnd(LockName job, Function<FencingToken, JobRun> run, Optional<JobSchedule> schedule)
            throws InterruptedException {
        long calledAt = System.nanoTime();
        try (Hold hold = acquire(job)) {
            JobHistory history = scheduled(current(job, hold), schedule);
            JobRun ended = run.apply(hold.token());
            if (history.running().stream().anyMatch(start -> !start.holder().equals(ended.holder()))) {
                history = withDeadRunsEnded(history);
            }
            JobRun aged = ended.withAge(ended.timing().age().plusNanos(System.nanoTime() - calledAt));
            write(hold, history.with(aged, retention(history)));
        }
    }

    /**
     * Records the schedule of a job that has runs, unless it is recorded already. An earlier version drops it.
     *
     * @param job the name of the job's lock
     * @param schedule the job's schedule
     * @throws InterruptedException if interrupted while another client updates the history
     */
    public void updateSchedule(LockName job, JobSchedule schedule) throws InterruptedException {
        if (decode(locker.lock(JobHistory.lockOf(job).value()).inspect().value())
                .filter(history -> !history.schedule().equals(Optional.of(schedule)))
                .isPresent()) {
            try (Hold hold = acquire(job)) {
                write(hold, current(job, hold).with(schedule));
            }
        }
    }

    private static JobHistory scheduled(JobHistory history, Optional<JobSchedule> schedule) {
        return schedule.map(history::with).orElse(history);
    }

    /**
     * No run can record its end while the caller holds the history's lock, so one read of the job's lock decides. A
     * user who may not inspect that lock regards all runs as dead; a live one corrects this when it ends.
     */
    private JobHistory withDeadRunsEnded(JobHistory history) {
        if (history.running().isEmpty()) {
            return history;
        }
        try {
            return history.checkedAgainst(
                            locker.statusOf(List.of(history.job())).get(0))
                    .withDeadRunsEnded();
        } catch (NotPermittedException refused) {
            return history.withLiveness(start -> Liveness.DEAD).withDeadRunsEnded();
        }
    }

    private void write(Hold hold, JobHistory history) {
        Duration retention = retention(history);
        hold.attach(history.trimmed(retention).encode(), backendHasClock ? retention : UNTIL_REPLACED);
    }

    /** An overdue job stays visible for the minimum retention. */
    private static Duration retention(JobHistory history) {
        Duration due = history.schedule()
                .map(schedule -> Collections.max(List.of(schedule.period(), schedule.overdueAfter())))
                .orElse(Duration.ZERO);
        return Collections.min(List.of(MIN_RETENTION.plus(due), UNTIL_REPLACED));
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
            boolean existed = current(job, hold).state() != JobState.UNKNOWN;
            hold.attach("", Duration.ZERO);
            return existed;
        }
    }

    private Hold acquire(LockName job) throws InterruptedException {
        return locker.lock(JobHistory.lockOf(job).value())
                .acquire(
                        AcquireOptions.within(CliLockerFactory.requestTimeout()).purpose("job history"));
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
