package io.locker.jobs;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.api.DurationText;
import io.locker.api.Hold;
import io.locker.api.NotPermittedException;
import io.locker.internal.failure.LogThrottle;
import io.locker.internal.holding.RunningCalls;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A job as one instance of an application schedules it. The framework supplies the times and a scheduler.
 *
 * <p>A tick starts at most once. It does start if an instance that was up at the tick reaches the backend before the
 * tick expires, unless the job is running or paused. A tick that did not start is visible. This class is thread-safe.
 */
public final class ScheduledJob {
    private static final Logger LOG = System.getLogger("io.locker.jobs");

    /** After a deploy or a rollback, the schedule of the remaining instances prevails within this time. */
    private static final Duration REVIEW_PERIOD = Duration.ofMinutes(5);

    private final LockJob job;
    private final Timetable timetable;
    private final RunningCalls calls;
    private final LogThrottle strayTicks = new LogThrottle(Duration.ofHours(1));

    @GuardedBy("this")
    private @Nullable IntervalCondition interval;

    /** Creates the job. Its holds get a purpose, by which the instances tell each other from other holders. No I/O. */
    public ScheduledJob(LockJob job, Timetable timetable, RunningCalls calls) {
        this.calls = calls;
        this.job = job.options().purpose().isEmpty()
                ? job.withOptions(job.options().purpose("scheduled job"))
                : job;
        this.timetable = timetable;
    }

    /** Returns the time of an annotation's attribute, or throws an {@link IllegalArgumentException} that names it. */
    public static Duration checkTime(String attribute, Duration time) {
        if (time.compareTo(Duration.ofMillis(1)) < 0 || time.compareTo(JobRecord.UNTIL_REPLACED) > 0) {
            throw new IllegalArgumentException(
                    "The time must be from 1 ms to ten years. " + attribute + "=" + DurationText.of(time));
        }
        return time.truncatedTo(ChronoUnit.MILLIS);
    }

    public LockJob job() {
        return job;
    }

    Timetable timetable() {
        return timetable;
    }

    boolean hasStopped(JobScheduler scheduler) {
        return calls.isStopping() || scheduler.isCancelled();
    }

    /** Begins an attempt, unless the instance is shutting down. */
    Optional<RunningCalls.Call> beginAttempt() {
        return calls.beginTick(job.name().value());
    }

    /** Keeps a shutdown from dropping the records that an outage has delayed. */
    void protectBacklog() {
        if (job.client().recoversFromOutages()) {
            calls.awaitAtShutdown(job.client().backlog().whenSent());
        }
    }

    /**
     * Announces the coming ticks. Returns at once, and does all I/O on other threads.
     *
     * @param catchUp how old the latest tick may be for this instance to make it up; zero for never
     */
    public void announce(JobScheduler scheduler, Duration catchUp) {
        Instant startedAt = timetable.now();
        JobWrite announcement = job.schedules().announcement(timetable);
        inBackground(scheduler, () -> {
            announcement.send();
            if (!catchUp.isZero()) {
                catchUp(startedAt, catchUp, scheduler);
            }
        });
    }

    private void inBackground(JobScheduler scheduler, JobWrite write) {
        JobBacklog backlog = job.client().backlog();
        JobWrite unlessStopped = () -> {
            if (!hasStopped(scheduler)) {
                write.send();
            }
        };
        backlog.retry(job.name(), unlessStopped, () -> {
            if (!hasStopped(scheduler)) {
                backlog.later(REVIEW_PERIOD, () -> inBackground(scheduler, this::review));
            }
        });
    }

    /** Announces the ticks again if the record has others, or too few. */
    void review() throws InterruptedException {
        try {
            job.schedules().announcement(timetable).send();
        } catch (NotPermittedException refused) {
            // The first announcement has logged the refusal.
        }
    }

    private void catchUp(Instant startedAt, Duration limit, JobScheduler scheduler) {
        AnnouncedSchedule schedule = job.schedules().read().orElse(null);
        if (schedule == null) {
            return;
        }
        TickEvidence evidence = job.schedules().evidence();
        schedule.settle(evidence);
        schedule.unstartedAt(startedAt, evidence).ifPresent(missed -> {
            Instant tooOld = missed.at().plus(limit);
            Instant deadline =
                    timetable.timeAfter(startedAt).filter(tooOld::isAfter).orElse(tooOld);
            if (timetable.now().isBefore(deadline)) {
                LOG.log(Level.INFO, "The job catches up on a tick. name=" + job.name() + " tick=" + missed.at());
                new RunOffer(this, job.onceFor(missed.at(), missed.next()), deadline, scheduler)
                        .scheduleAfter(Duration.ZERO);
            }
        });
    }

    /** Returns the offer for the scheduler's call at a tick. No I/O. */
    public RunOffer offerTick(Instant time, JobScheduler scheduler) {
        if (timetable.timeAfter(time.minusMillis(1)).filter(time::isBefore).isPresent()
                && strayTicks.tryAcquire(job.client().time().nanos())) {
            LOG.log(
                    Level.WARNING,
                    "The scheduler's tick is not in the job's schedule, so the instances may disagree, and each may run"
                            + " the job; remove any random jitter. name=" + job.name() + " tick=" + time);
        }
        Tick tick = timetable.tickAt(time);
        return new RunOffer(
                this, job.onceFor(time, timetable.timeAfter(time).orElse(time)), tick.expiresAt(), scheduler);
    }

    /** Returns the offer for a call at the timetable's fixed rate or delay. No I/O. */
    public synchronized RunOffer offerInterval(JobScheduler scheduler) {
        Timetable.Interval every = timetable.interval().orElseThrow();
        if (interval == null) {
            interval = job.every(every.length(), every.countsFromEnd());
        }
        return new RunOffer(this, interval, new Tick(timetable.now(), every.length()).expiresAt(), scheduler);
    }

    /** Runs and records a direct call, under a hold that the caller has acquired and will release. */
    public <X extends Throwable> void runUnder(Hold hold, LockJob.Work<X> work) throws X {
        try {
            job.runUnder(hold, () -> scheduleAfter(Instant.MIN), work);
        } finally {
            protectBacklog();
        }
    }

    /** Returns when the job is due after a tick, counted from now. It limits a run, and serves readers of version 5. */
    Optional<JobSchedule> scheduleAfter(Instant tick) {
        Instant now = timetable.now();
        Optional<Duration> untilTick =
                timetable.timeAfter(now.isAfter(tick) ? now : tick).map(next -> Duration.between(now, next));
        return Stream.concat(untilTick.stream(), timetable.interval().map(Timetable.Interval::length).stream())
                .min(Comparator.naturalOrder())
                .map(due -> JobSchedule.dueIn(due, timetable.overdueAfter().orElse(JobSchedule.graceFor(due))));
    }
}
