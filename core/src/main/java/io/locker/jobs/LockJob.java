package io.locker.jobs;

import io.locker.api.AcquireOptions;
import io.locker.api.DistributedJob;
import io.locker.api.DistributedLock.LockedAction;
import io.locker.api.DurationText;
import io.locker.api.Hold;
import io.locker.api.JobInfo;
import io.locker.api.JobScheduleInfo;
import io.locker.api.LockName;
import io.locker.api.NotPermittedException;
import io.locker.internal.concurrent.Throttle;
import io.locker.internal.work.WorkRunner;
import io.locker.jobs.history.JobClient;
import io.locker.jobs.history.JobHistoryStore;
import io.locker.jobs.history.JobRecord;
import io.locker.jobs.history.JobRecordKind;
import io.locker.jobs.history.JobSchedule;
import io.locker.jobs.history.RecordedRun;
import io.locker.jobs.history.ScheduleAnnouncer;
import io.locker.jobs.history.ScheduleStore;
import io.locker.jobs.history.Tick;
import io.locker.spi.Capability;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A job that is built on locks and their values. The command and the annotations also use its single steps. */
public final class LockJob implements DistributedJob {
    private final JobClient client;
    private final LockName name;
    private final AcquireOptions options;
    private final JobHistoryStore history;
    private final ScheduleStore schedules;
    private final Throttle clockWarnings = new Throttle();

    /** The work of a job, which may throw whatever an intercepted method throws. */
    @FunctionalInterface
    public interface Work<X extends Throwable> {
        /** Does the work under the job's lock. */
        void run(Hold hold) throws X;

        /** Does the work, and then a step that gets its failure, or null. An exception of that step prevails. */
        default void runAndThen(Hold hold, Consumer<@Nullable Throwable> end) throws X {
            try {
                run(hold);
            } catch (Throwable failure) {
                end.accept(failure);
                throw failure;
            }
            end.accept(null);
        }
    }

    /** Creates a job. No I/O. */
    public LockJob(JobClient client, LockName name, AcquireOptions options) {
        this.client = client;
        this.name = name;
        this.options = options;
        history = new JobHistoryStore(client, name);
        schedules = new ScheduleStore(client, name, history);
    }

    /** Returns the implementation of a job that a {@code Locker} has created. */
    public static LockJob of(DistributedJob job) {
        return (LockJob) job;
    }

    @Override
    public LockName name() {
        return name;
    }

    @Override
    public LockJob withOptions(AcquireOptions other) {
        return new LockJob(client, name, Objects.requireNonNull(other, "options"));
    }

    @Override
    public <X extends Exception> void runNow(LockedAction<X> work) throws X, InterruptedException {
        Objects.requireNonNull(work, "work");
        requireSupport();
        try (Hold hold = client.lock(name).acquire(options)) {
            execution(hold, Optional::empty).runAndRelease(interruptedOnLoss(work));
        }
    }

    @Override
    public <X extends Exception> boolean runOncePer(Duration period, LockedAction<X> work)
            throws X, InterruptedException {
        Objects.requireNonNull(work, "work");
        if (Objects.requireNonNull(period, "period").compareTo(Duration.ofMillis(1)) < 0
                || period.compareTo(JobRecord.UNTIL_REPLACED) > 0) {
            throw new IllegalArgumentException(
                    "The period must be from 1 ms to ten years. period=" + DurationText.of(period));
        }
        requireSupport();
        OncePer once = oncePer(period, client.time().nanos());
        Optional<JobSchedule> schedule = period.compareTo(JobSchedule.SHORTEST_PERIOD) < 0
                ? Optional.empty()
                : Optional.of(JobSchedule.ofPeriod(period));
        try (Hold hold = client.lock(name).acquire(options)) {
            JobExecution execution = execution(hold, () -> schedule);
            if (once.coveringSuccess(hold).isPresent()) {
                schedule.ifPresent(current -> execution.attempt(() -> history.updateSchedule(current)));
                return false;
            }
            if (currentPause().isPresent()) {
                return false;
            }
            Work<X> remembered = held -> {
                long startedAt = client.time().nanos();
                interruptedOnLoss(work).run(held);
                once.recordSuccess(held, startedAt).ifPresent(execution::warn);
            };
            execution.runAndRelease(remembered);
            return true;
        }
    }

    @Override
    public <X extends Exception> boolean runOnceFor(Instant tick, LockedAction<X> work) throws X, InterruptedException {
        TickCondition condition = onceFor(Objects.requireNonNull(tick, "tick"), tick);
        return runTick(condition, new RunAttempt(this, condition, Optional::empty, OutageListener.NONE), work);
    }

    @Override
    public <X extends Exception> boolean runOnceFor(Instant tick, Instant nextTick, LockedAction<X> work)
            throws X, InterruptedException {
        if (!Objects.requireNonNull(tick, "tick").isBefore(Objects.requireNonNull(nextTick, "nextTick"))) {
            throw new IllegalArgumentException(
                    "The next tick must be after this one. tick=" + tick + " nextTick=" + nextTick);
        }
        TickCondition condition = onceFor(tick, nextTick);
        TwoTicks ticks = new TwoTicks(
                client,
                new Tick(tick, Duration.between(tick, nextTick)),
                client.time().nanos());
        ScheduleAnnouncer announcer = new ScheduleAnnouncer(client, schedules, ticks, ScheduleAnnouncer.Witness.SILENT);
        RunAttempt attempt = new RunAttempt(this, condition, ticks::schedule, OutageListener.NONE)
                .followedBy(() -> announcer.completion(tick, false, condition.replacedClaim()));
        return runTick(condition, attempt, work);
    }

    private <X extends Exception> Work<X> interruptedOnLoss(LockedAction<X> work) {
        return hold -> WorkRunner.<Boolean, X>run(List.of(hold), options.interruptOnLoss(), () -> {
            work.run(hold);
            return true;
        });
    }

    /** A program that ends after this call would never watch a dead holder for a whole lease. */
    private <X extends Exception> boolean runTick(TickCondition tick, RunAttempt attempt, LockedAction<X> work)
            throws X, InterruptedException {
        Work<X> body = interruptedOnLoss(Objects.requireNonNull(work, "work"));
        if (attempt.run(body) == RunAttempt.Outcome.BUSY && tick.isDue() && client.expireDeadSessions(name)) {
            attempt.run(body);
        }
        return attempt.hasBegun();
    }

    /**
     * Runs the work if it is due and not paused, and the lock is free, and returns whether it did. Does not wait for
     * the lock.
     *
     * @param schedule says when the job is due again, counted from the moment at which it is asked; empty to keep the
     *     recorded schedule
     */
    public <X extends Throwable> boolean runIf(
            RunCondition condition, Supplier<Optional<JobSchedule>> schedule, Work<X> work)
            throws X, InterruptedException {
        return new RunAttempt(this, condition, schedule, OutageListener.NONE).run(work) == RunAttempt.Outcome.CLAIMED;
    }

    /** Returns the recorder of work under a hold of the job's lock. No I/O. */
    public JobExecution execution(Hold hold, Supplier<Optional<JobSchedule>> schedule) {
        return new JobExecution(client, newRun(schedule), hold, OutageListener.NONE);
    }

    /** Returns the recorder of one run. No I/O. */
    public RecordedRun newRun(Supplier<Optional<JobSchedule>> schedule) {
        return new RecordedRun(client, name, schedule);
    }

    /** Returns the rule for a run that was requested at the given time on the client's clock. No I/O. */
    public OncePer oncePer(Duration period, long requestedAt) {
        return new OncePer(client, period, requestedAt);
    }

    /** Returns the condition for one tick; {@code next} is the same tick if no later one is known. No I/O. */
    public TickCondition onceFor(Instant tick, Instant next) {
        return new TickCondition(client, name, tick, next, clockWarnings);
    }

    /** Returns the condition for a fixed rate, or for a fixed delay if the interval counts from a run's end. No I/O. */
    public IntervalCondition every(Duration interval, boolean countsFromEnd) {
        return new IntervalCondition(client, name, interval, countsFromEnd);
    }

    public JobHistoryStore history() {
        return history;
    }

    public ScheduleStore schedules() {
        return schedules;
    }

    public JobClient client() {
        return client;
    }

    public AcquireOptions options() {
        return options;
    }

    /** Reads the pause of this job, with one request. */
    public Optional<JobScheduleInfo.Pause> currentPause() {
        return schedules.pause();
    }

    /** Returns whether the backend can keep a value with a free lock. */
    public boolean isSupported() {
        return client.backendHasClock() || client.capabilities().has(Capability.FIFO);
    }

    /** Throws a {@link NotPermittedException} unless the backend supports jobs. */
    public void requireSupport() {
        if (!isSupported()) {
            throw new NotPermittedException(
                    "A job needs a backend that can store a value with a lock. name=" + name, null);
        }
    }

    @Override
    public JobInfo inspect() {
        return history.read().info();
    }

    @Override
    public JobScheduleInfo inspectSchedule() {
        return history.read().status().info();
    }

    @Override
    public boolean pause() throws InterruptedException {
        return pauseAs(client.holder());
    }

    /** Pauses this job in the name of a person, and returns false if it was already paused. */
    public boolean pauseAs(String who) throws InterruptedException {
        requireSupport();
        return schedules.setPause(new JobScheduleInfo.Pause(who.replaceAll("\\R", " "), Instant.now()));
    }

    @Override
    public boolean resume() throws InterruptedException {
        requireSupport();
        return schedules.setPause(null);
    }

    @Override
    public boolean forget() throws InterruptedException {
        new JobRecord(client, name, JobRecordKind.SCHEDULE).deleteIfPresent();
        new JobRecord(client, name, JobRecordKind.TICKS).deleteIfPresent();
        new JobRecord(client, name, JobRecordKind.INTERVAL).deleteIfPresent();
        return history.delete();
    }

    @Override
    public String toString() {
        return "DistributedJob[name=" + name + "]";
    }
}
