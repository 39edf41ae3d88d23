package io.locker.jobs;

import io.locker.api.LockException;
import io.locker.api.LockInfo;
import io.locker.api.LockName;
import io.locker.api.NotPermittedException;
import io.locker.internal.failure.Backoff;
import io.locker.internal.holding.RunningCalls;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One instance's offer to run a tick, or the next run of an interval. It returns to the scheduler, with back-off, until
 * some instance has started the run, the job is known to be running or paused, or the offer expires. One thread at a
 * time uses an offer.
 */
public final class RunOffer {
    private static final Logger LOG = System.getLogger("io.locker.jobs");
    private static final Backoff PAUSES = Backoff.ofMillis(50, 5_000);

    /** Clocks that differ by whole periods offer different ticks at the same moment, and all of them are to run. */
    private static final int RETRIES_BEHIND_ANY_HOLDER = 4;

    /** For this long, a recorded run may turn out to have died, or to have ended during an outage. */
    private static final Duration DOUBT_ABOUT_RUN = Duration.ofMinutes(1);

    /** Closer to the deadline, a run rather begins in an outage than not at all. */
    private static final Duration TIME_TO_POSTPONE = Duration.ofSeconds(30);

    private final ScheduledJob scheduled;
    private final LockJob job;
    private final Timetable timetable;
    private final RunCondition condition;
    private final Instant deadline;
    private final JobScheduler scheduler;
    private volatile boolean outOfTurn;
    private int retries;
    private int timesBusy;
    private boolean postponed;
    private boolean failureReported;
    private @Nullable Sighting otherRun;
    private volatile @Nullable Instant workEndedAt;

    /** When the offer first found the job running, by the scheduler's clock and by the client's. */
    private record Sighting(Instant at, long nanos) {}

    RunOffer(ScheduledJob scheduled, RunCondition condition, Instant deadline, JobScheduler scheduler) {
        this.scheduled = scheduled;
        this.condition = condition;
        this.deadline = deadline;
        this.scheduler = scheduler;
        job = scheduled.job();
        timetable = scheduled.timetable();
    }

    /** Returns the name of the job. */
    public LockName name() {
        return job.name();
    }

    /** Returns the tick, or empty for an interval. */
    public Optional<Instant> tick() {
        return condition instanceof TickCondition tick ? Optional.of(tick.tick()) : Optional.empty();
    }

    /** Returns when the scheduler should next call a job with an interval, or zero if it should keep its rhythm. */
    public Duration untilDue() {
        if (outOfTurn && workEndedAt != null) {
            return timetable
                    .interval()
                    .filter(Timetable.Interval::countsFromEnd)
                    .map(Timetable.Interval::length)
                    .orElse(Duration.ZERO);
        }
        return condition instanceof IntervalCondition interval ? interval.untilDue() : Duration.ZERO;
    }

    /**
     * Makes one attempt, and returns whether the work ran. Of the failures of the backend that delay the start, only
     * the first is thrown.
     */
    public <X extends Throwable> boolean run(LockJob.Work<X> work) throws X, InterruptedException {
        try (RunningCalls.Call call = scheduled.beginAttempt().orElse(null)) {
            return call != null && attempt(work);
        }
    }

    private <X extends Throwable> boolean attempt(LockJob.Work<X> work) throws X, InterruptedException {
        Instant calledAt = timetable.now();
        RunAttempt attempt = new RunAttempt(job, condition, this::schedule)
                .announcing(timetable)
                .unless(this::hasExpired)
                .postponingIf(this::tryPostpone);
        boolean again = false;
        try {
            again = !hasExpired() && !hasFallenIntoRun() && staysOpenAfter(attempt.run(timed(work)));
        } catch (LockException e) {
            again = !attempt.hasBegun() && JobBacklog.isTransient(e);
            if (!again || !failureReported) {
                report(again);
                throw e;
            }
        } finally {
            scheduled.protectBacklog();
            offerOvertakenTick(Objects.requireNonNullElse(workEndedAt, calledAt));
            if (again) {
                retry();
            }
        }
        return attempt.hasBegun();
    }

    private <X extends Throwable> LockJob.Work<X> timed(LockJob.Work<X> work) {
        return hold -> {
            try {
                work.run(hold);
            } finally {
                workEndedAt = timetable.now();
            }
        };
    }

    private Optional<JobSchedule> schedule() {
        return scheduled.scheduleAfter(tick().orElse(Instant.MIN)).or(() -> Optional.of(JobSchedule.neverDue()));
    }

    private void report(boolean again) {
        failureReported = true;
        if (again) {
            LOG.log(
                    Level.INFO,
                    "The job cannot start yet, and this instance keeps trying. name=" + name() + " until=" + deadline);
        }
    }

    /** A run is postponed only once, so that a history which cannot be written does not stop the job. */
    private boolean tryPostpone() {
        boolean first = !postponed;
        postponed = true;
        return first
                && !scheduled.hasStopped(scheduler)
                && timetable.now().plus(TIME_TO_POSTPONE).isBefore(deadline);
    }

    /** The scheduler's own call keeps its tick, however late it comes. */
    private boolean hasExpired() {
        return outOfTurn && !timetable.now().isBefore(deadline);
    }

    /** Returns whether the run that held the lock was really at work. The tick is then skipped, and not queued. */
    private boolean hasFallenIntoRun() {
        Sighting seen = otherRun;
        return seen != null
                && job.history().readRuns().runs().stream()
                        .anyMatch(run -> run.ending() != JobRun.Ending.DIED
                                && run.timing()
                                                .sinceEnd()
                                                .compareTo(job.client().since(seen.nanos))
                                        < 0);
    }

    private boolean staysOpenAfter(RunAttempt.Outcome outcome) throws InterruptedException {
        return switch (outcome) {
            case RAN, EXPIRED -> false;
            case BUSY -> holderMayLeaveRunOpen();
            case NOT_DUE, PAUSED -> condition instanceof TickCondition tick && claimMayBeWithdrawn(tick);
        };
    }

    private boolean claimMayBeWithdrawn(TickCondition tick) throws InterruptedException {
        Optional<StartedTicks.Claim> rival = tick.rivalClaim();
        try {
            if (rival.isPresent()) {
                JobHistory history = job.history().readRuns();
                long token = rival.get().token();
                // After an outage, the rival may take even a recorded start back.
                return failureReported ? !history.hasEndOf(token) : !history.hasRunWith(token);
            }
            // In a pause, or while an earlier version wins the ticks, no run announces further ones.
            scheduled.review();
            return false;
        } catch (LockException e) {
            return rival.isPresent() && JobBacklog.isTransient(e);
        }
    }

    /** An instance that an outage has cut off may hold the lock without running the job. */
    private boolean holderMayLeaveRunOpen() {
        List<LockInfo.Holder> holders;
        try {
            holders = job.client().lock(name()).inspect().holders();
        } catch (NotPermittedException refused) {
            return ++timesBusy <= RETRIES_BEHIND_ANY_HOLDER;
        }
        if (holders.stream().anyMatch(holder -> holder.grant().released())) {
            return false; // A minimum hold time, such as ShedLock's, says that the work is done.
        }
        if (tick().isPresent() && ++timesBusy <= RETRIES_BEHIND_ANY_HOLDER) {
            return true;
        }
        if (job.history().readRuns().running().isEmpty()) {
            return holders.stream()
                    .allMatch(holder -> holder.purpose().equals(job.options().purpose()));
        }
        if (otherRun == null) {
            otherRun = new Sighting(timetable.now(), job.client().time().nanos());
        }
        return timetable.now().isBefore(otherRun.at.plus(DOUBT_ABOUT_RUN));
    }

    /** The pauses shrink towards the deadline, so that a backend which returns just in time is still reached. */
    private void retry() {
        Duration left = Duration.between(timetable.now(), deadline);
        Duration shortest = Duration.ofNanos(PAUSES.first());
        if (left.compareTo(shortest) > 0) {
            Duration longest = Collections.max(List.of(shortest, left.dividedBy(4)));
            scheduleAfter(Collections.min(List.of(Duration.ofNanos(PAUSES.delay(++retries)), longest)));
        }
    }

    void scheduleAfter(Duration delay) {
        outOfTurn = true;
        if (!scheduled.hasStopped(scheduler)) {
            scheduler.schedule(this, delay);
        }
    }

    /** A scheduler omits the ticks that pass during its call, even if that call only waits for the backend. */
    private void offerOvertakenTick(Instant idleSince) {
        if (outOfTurn || tick().isEmpty()) {
            return;
        }
        Instant now = timetable.now();
        Instant from = Collections.max(List.of(idleSince, tick().orElseThrow(), now.minus(Tick.LONGEST_DELAY)));
        Stream.iterate(
                        timetable.timeAfter(from),
                        time -> time.isPresent() && !time.get().isAfter(now),
                        time -> time.flatMap(timetable::timeAfter))
                .flatMap(Optional::stream)
                .max(Comparator.naturalOrder())
                .ifPresent(latest -> scheduled.offerTick(latest, scheduler).scheduleAfter(Duration.ZERO));
    }
}
