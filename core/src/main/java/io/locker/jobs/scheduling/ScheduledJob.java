package io.locker.jobs.scheduling;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.api.CommittedDespiteLossException;
import io.locker.api.DurationText;
import io.locker.api.Hold;
import io.locker.api.LockException;
import io.locker.api.LockLostException;
import io.locker.api.NotPermittedException;
import io.locker.internal.framework.OwnTransaction;
import io.locker.internal.holding.RunningCalls;
import io.locker.jobs.IntervalCondition;
import io.locker.jobs.JobExecution;
import io.locker.jobs.LockJob;
import io.locker.jobs.TickCondition;
import io.locker.jobs.history.JobBacklog;
import io.locker.jobs.history.JobRecord;
import io.locker.jobs.history.JobSchedule;
import io.locker.jobs.history.JobWrite;
import io.locker.jobs.history.ScheduleAnnouncer;
import io.locker.jobs.history.Tick;
import io.locker.jobs.history.Timetable;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A job as one instance of an application schedules it. The framework supplies the times and a scheduler.
 *
 * <p>A tick starts at most once. It does start if an instance that was up at the tick reaches the backend before the
 * tick expires, unless the job is running or paused. A tick that did not start is visible. This class is thread-safe.
 */
public final class ScheduledJob {
    /** A delay that programs write for "never again", although it is less than a month. */
    private static final Duration LARGEST_INT = Duration.ofMillis(Integer.MAX_VALUE);

    private final LockJob job;
    private final Timetable timetable;
    private final RunningCalls calls;
    private final Hindrances hindrances;
    private final JobLog log;
    private final ScheduleAnnouncer announcer;
    private final AtomicBoolean triesInBackground = new AtomicBoolean();

    @GuardedBy("this")
    private @Nullable IntervalCondition interval;

    /** Creates the job. Its holds get a purpose, by which the instances tell each other from other holders. No I/O. */
    public ScheduledJob(LockJob job, Timetable timetable, JobHost host) {
        calls = host.calls();
        this.job = job.options().purpose().isEmpty()
                ? job.withOptions(job.options().purpose("scheduled job"))
                : job;
        this.timetable = timetable;
        hindrances = new Hindrances(timetable);
        log = new JobLog(job.name(), job.client(), host, hindrances);
        announcer = new ScheduleAnnouncer(job.client(), job.schedules(), timetable, log);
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

    JobLog log() {
        return log;
    }

    Hindrances hindrances() {
        return hindrances;
    }

    ScheduleAnnouncer announcer() {
        return announcer;
    }

    /** One attempt at a time waits in the background, so an outage costs a frequent job only one thread. */
    boolean tryEnterBackground() {
        return triesInBackground.compareAndSet(false, true);
    }

    void leaveBackground() {
        triesInBackground.set(false);
    }

    boolean hasStopped(JobScheduler scheduler) {
        return calls.isStopping() || scheduler.isCancelled();
    }

    /** Begins an attempt, unless the instance is shutting down. */
    Optional<RunningCalls.Call> beginAttempt() {
        Optional<RunningCalls.Call> call = beginCall();
        call.ifPresent(begun -> hindrances.attemptBegan());
        return call;
    }

    Optional<RunningCalls.Call> beginCall() {
        return calls.beginTick(job.name().value());
    }

    /** Must precede the end of the attempt's call. */
    void attemptEnded() {
        hindrances.attemptEnded();
        protectBacklog();
    }

    /** Keeps a shutdown from dropping the records that an outage has delayed. */
    private void protectBacklog() {
        if (job.client().retriesOutages()) {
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
        hindrances.scheduled();
        timetable
                .interval()
                .map(Timetable.Interval::length)
                .filter(length -> length.compareTo(JobRecord.UNTIL_REPLACED) > 0 || length.equals(LARGEST_INT))
                .ifPresent(endless -> log.hasEndlessInterval());
        JobWrite announcement = announcer.announcement();
        sendAndKeepReviewing(scheduler, () -> {
            announcement.send();
            if (!catchUp.isZero()) {
                catchUp(startedAt, catchUp, scheduler);
            }
        });
    }

    private void sendAndKeepReviewing(JobScheduler scheduler, JobWrite write) {
        JobBacklog backlog = job.client().backlog();
        backlog.retry(job.name(), unlessStopped(scheduler, write), () -> {
            if (!hasStopped(scheduler)) {
                checkCallsAtInterval(scheduler);
                backlog.later(ScheduleAnnouncer.REVIEW_PERIOD, () -> sendAndKeepReviewing(scheduler, this::review));
            }
        });
    }

    /** A scheduler that has a thread for each call omits one only on purpose. */
    private void checkCallsAtInterval(JobScheduler scheduler) {
        if (scheduler.sharesThreads()) {
            timetable.interval().ifPresent(every -> log.checkCallsAt(every, timetable.now()));
        }
    }

    private JobWrite unlessStopped(JobScheduler scheduler, JobWrite write) {
        return () -> {
            if (!hasStopped(scheduler)) {
                write.send();
            }
        };
    }

    /** Announces the ticks again if the record has others, or too few, and counts those that were missed. */
    private void review() throws InterruptedException {
        try {
            announcer.review().send();
            log.reviewed(timetable.now());
        } catch (NotPermittedException refused) {
            // The first announcement has logged the refusal.
        }
    }

    /** Accounts for an offer that has closed without a run. Does not wait for the backend. */
    void skipped(Optional<Instant> tick, Finding finding) {
        log.skipped(tick, finding);
        if (finding.isWorkOfAnotherScheduler()) {
            job.client().backlog().owe(job.name(), announcer.coverage(tick));
        } else if (tick.isPresent() && (finding == Finding.NOT_DUE || finding == Finding.PAUSED)) {
            job.client().backlog().threads().execute(this::reviewOnce);
        }
    }

    /** While another scheduler wins the ticks, no run announces further ones, and they may run out within a minute. */
    private void reviewOnce() {
        try {
            review();
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        } catch (LockException | IllegalStateException failedOrClosed) {
            // The regular review follows.
        }
    }

    private void catchUp(Instant startedAt, Duration limit, JobScheduler scheduler) {
        job.schedules().unstartedAt(startedAt).ifPresent(missed -> {
            Instant tooOld = missed.at().plus(limit);
            Instant deadline =
                    timetable.timeAfter(startedAt).filter(tooOld::isAfter).orElse(tooOld);
            if (timetable.now().isBefore(deadline)) {
                new RunOffer(this, onceFor(missed.at(), missed.next()), new RunOffer.Terms(deadline, true), scheduler)
                        .startOutOfTurn();
            }
        });
    }

    /** Returns the offer for the scheduler's call at a tick. No I/O. */
    public RunOffer offerTick(Instant time, JobScheduler scheduler) {
        return offerTick(time, time, scheduler);
    }

    /**
     * Returns the offer for a call that stands for a tick, although the scheduler may have planned it for a later time.
     * The offer lasts from that time. No I/O.
     */
    public RunOffer offerTick(Instant tick, Instant plannedFor, JobScheduler scheduler) {
        if (timetable.timeAfter(tick.minusMillis(1)).filter(tick::isBefore).isPresent()) {
            log.calledOffSchedule(tick);
        }
        log.called(timetable.tickAt(plannedFor), timetable.now());
        return newOffer(tick, plannedFor, scheduler);
    }

    /** Offers the latest tick that has come since a time, if there is one. */
    void offerLatestTickAfter(Instant since, JobScheduler scheduler) {
        Instant now = timetable.now();
        Stream.iterate(
                        timetable.timeAfter(Collections.max(List.of(since, now.minus(Tick.LONGEST_DELAY)))),
                        time -> time.isPresent() && !time.get().isAfter(now),
                        time -> time.flatMap(timetable::timeAfter))
                .flatMap(Optional::stream)
                .max(Comparator.naturalOrder())
                .ifPresent(latest -> newOffer(latest, latest, scheduler).startOutOfTurn());
    }

    private RunOffer newOffer(Instant tick, Instant plannedFor, JobScheduler scheduler) {
        RunOffer.Terms terms = new RunOffer.Terms(timetable.tickAt(plannedFor).expiresAt(), false);
        return new RunOffer(this, onceFor(tick, timetable.timeAfter(tick).orElse(tick)), terms, scheduler);
    }

    private TickCondition onceFor(Instant tick, Instant next) {
        return job.onceFor(tick, next).onClock(timetable::now);
    }

    /** Returns the offer for a call at the timetable's fixed rate or delay. No I/O. */
    public RunOffer offerInterval(JobScheduler scheduler) {
        checkCallsAtInterval(scheduler);
        Timetable.Interval every = timetable.interval().orElseThrow();
        Instant deadline = new Tick(timetable.now(), every.length()).expiresAt();
        return new RunOffer(this, conditionOf(every), new RunOffer.Terms(deadline, false), scheduler);
    }

    private synchronized IntervalCondition conditionOf(Timetable.Interval every) {
        if (interval == null) {
            interval = job.every(every.length(), every.countsFromEnd());
        }
        return interval;
    }

    private JobExecution execution(Hold hold, OwnTransaction transaction) {
        return job.execution(hold, () -> scheduleAfter(Instant.MIN)).endingWith(transaction);
    }

    /** Runs and records a direct call, under a hold that the caller has acquired and will release. */
    public <X extends Throwable> void runUnder(Hold hold, OwnTransaction transaction, LockJob.Work<X> work) throws X {
        try {
            execution(hold, transaction).run(work);
        } finally {
            protectBacklog();
        }
    }

    /**
     * Records the start of a direct call like {@link #runUnder}, and returns what records its end, given its failure or
     * null. The caller reports a loss itself.
     */
    public Consumer<@Nullable Throwable> beginUnder(Hold hold, OwnTransaction transaction) {
        JobExecution execution = execution(hold, transaction);
        execution.recordStart();
        return failure -> {
            try {
                execution.finish(failure, () -> {});
            } catch (LockLostException | CommittedDespiteLossException recorded) {
                // The history shows the loss.
            } finally {
                protectBacklog();
            }
        };
    }

    /** Returns when the job is due after a tick, counted from now. It limits a run. */
    Optional<JobSchedule> scheduleAfter(Instant tick) {
        Instant now = timetable.now();
        Optional<Duration> untilTick =
                timetable.timeAfter(now.isAfter(tick) ? now : tick).map(next -> Duration.between(now, next));
        return Stream.concat(untilTick.stream(), timetable.interval().map(Timetable.Interval::length).stream())
                .min(Comparator.naturalOrder())
                .map(due -> JobSchedule.dueIn(due, timetable.overdueAfter().orElse(JobSchedule.graceFor(due))));
    }
}
