package io.locker.jobs.scheduling;

import io.locker.api.BackendUnavailableException;
import io.locker.api.DurationText;
import io.locker.api.LockName;
import io.locker.api.OutcomeUnknownException;
import io.locker.internal.concurrent.Throttle;
import io.locker.jobs.OutageListener;
import io.locker.jobs.history.JobClient;
import io.locker.jobs.history.JobSchedule;
import io.locker.jobs.history.ScheduleAnnouncer;
import io.locker.jobs.history.Tick;
import io.locker.jobs.history.Timetable;
import io.locker.jobs.scheduling.Hindrances.Cause;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * What one instance logs about a scheduled job. An outage takes one line at its start and one at its end, however many
 * ticks and requests it fails. This class is thread-safe.
 */
final class JobLog implements OutageListener, ScheduleAnnouncer.Witness {
    private static final Logger LOG = System.getLogger("io.locker.jobs");
    private static final Duration HOUR = Duration.ofHours(1);

    /** Instances that keep two schedules for longer are not in a rolling deploy. */
    private static final Duration LONGEST_DEPLOY = Duration.ofMinutes(30);

    /** An instance of any version restores its own schedule within this time. */
    private static final Duration END_OF_DISAGREEMENT = Duration.ofMinutes(11);

    /** A shorter delay of a call may be Locker's own wait for the backend. */
    private static final Duration SHORTEST_LATENESS = Duration.ofMinutes(1);

    private final LockName job;
    private final JobClient client;
    private final JobHost host;
    private final Hindrances hindrances;
    private final Throttle strayTicks = new Throttle(HOUR);
    private final Throttle lateCalls = new Throttle(HOUR);
    private final Throttle disagreements = new Throttle(HOUR);
    private final AtomicReference<@Nullable Long> outageSince = new AtomicReference<>();
    private final AtomicReference<@Nullable Period> disagreement = new AtomicReference<>();
    private volatile @Nullable Long failedAt;
    private volatile Instant offeredUntil = Instant.MIN;

    /** The first and the latest sighting of something, on the client's clock. */
    private record Period(long first, long latest) {}

    JobLog(LockName job, JobClient client, JobHost host, Hindrances hindrances) {
        this.job = job;
        this.client = client;
        this.host = host;
        this.hindrances = hindrances;
    }

    // Outages.

    /**
     * Notes that the backend has delayed a run. At the start of an outage, returns the exception that tells the
     * scheduler's error handler so. It has no stack trace, because that would show only Locker's own frames.
     */
    Optional<RuntimeException> startDelayed(RuntimeException failure, Instant deadline) {
        offeredUntil = deadline;
        if (!beginsOutage(failure)) {
            return Optional.empty();
        }
        String message = "The job cannot start yet, and this instance keeps trying. name=" + job + " until=" + deadline
                + " reason=" + failure.getMessage();
        RuntimeException brief;
        if (failure instanceof BackendUnavailableException) {
            brief = new BackendUnavailableException(message, null);
        } else if (failure instanceof OutcomeUnknownException) {
            brief = new OutcomeUnknownException(message, null);
        } else {
            return Optional.of(failure);
        }
        brief.setStackTrace(new StackTraceElement[0]);
        return Optional.of(brief);
    }

    @Override
    public boolean recordDelayed(RuntimeException failure) {
        if (beginsOutage(failure)) {
            warn(
                    "Cannot record the run of a job yet, and this instance keeps trying.",
                    "reason=" + failure.getMessage());
        }
        return true;
    }

    private boolean beginsOutage(RuntimeException failure) {
        failedAt = nanos();
        hindrances.met(Cause.OUTAGE);
        boolean begins = outageSince.compareAndSet(null, nanos());
        if (begins) {
            LOG.log(Level.DEBUG, "The backend has failed a job. name=" + job, failure);
        }
        return begins;
    }

    @Override
    public void recordArrived() {
        endOutage("the run is recorded");
    }

    void runBegins(Optional<Instant> tick) {
        endOutage(describe(tick) + " runs now");
    }

    void catchesUp(Instant tick) {
        info("The job catches up on a tick.", "tick=" + tick);
    }

    void skipped(Optional<Instant> tick, Finding finding) {
        LOG.log(
                Level.DEBUG,
                () -> "The job does not run here. name=" + job + " run=" + describe(tick) + " reason="
                        + finding.reason());
        if (finding == Finding.HELD_BY_STRANGER) {
            hindrances.met(Cause.STRANGER);
        }
        if (finding != Finding.OUTAGE && finding != Finding.EXPIRED && finding != Finding.HELD_IDLY) {
            endOutage(describe(tick) + " is skipped here, because " + finding.reason());
        }
    }

    /** A review only reads, so it ends an outage only if the delayed run has expired, and nothing fails any more. */
    void reviewed(Instant now) {
        Long last = failedAt;
        if (now.isAfter(offeredUntil)
                && (last == null || client.since(last).compareTo(ScheduleAnnouncer.REVIEW_PERIOD) >= 0)) {
            endOutage("no run is waiting any more");
        }
    }

    private void endOutage(String result) {
        Long since = outageSince.getAndSet(null);
        if (since != null) {
            Duration length = client.since(since).truncatedTo(ChronoUnit.SECONDS);
            info("The job reaches the backend again.", "after=" + DurationText.of(length) + " result=" + result);
        }
    }

    private static String describe(Optional<Instant> tick) {
        return tick.map(at -> "the tick " + at).orElse("the due run");
    }

    // The scheduler.

    /** Warns if the scheduler's own call comes so late that it has passed over a tick, or that its own has expired. */
    void called(Tick tick, Instant now) {
        if (!now.isBefore(tick.next())) {
            hindrances.add(Cause.SCHEDULER, tick.next(), now);
        }
        if (now.isAfter(tick.expiresAt())) {
            warnIfLate(tick.at(), now);
        }
    }

    /** Warns if the scheduler's call at an interval has been outstanding for the default grace period. */
    void checkCallsAt(Timetable.Interval every, Instant now) {
        hindrances
                .awaitsCallSince()
                .map(since -> Collections.max(List.of(every.firstCall(), since.plus(every.length()))))
                .filter(due ->
                        now.isAfter(due.plus(JobSchedule.graceFor(every.length().dividedBy(2)))))
                .ifPresent(due -> warnIfLate(due, now));
    }

    private void warnIfLate(Instant due, Instant now) {
        Duration late = Duration.between(due, now);
        if (late.compareTo(SHORTEST_LATENESS) > 0 && lateCalls.tryAcquire(nanos())) {
            warn(
                    "The scheduler is late in calling the job, most likely because other tasks keep all its threads"
                            + " busy. Unless another instance runs the job, it misses runs; see " + host.poolSetting()
                            + ".",
                    "due=" + due + " late=" + DurationText.of(late.truncatedTo(ChronoUnit.SECONDS)));
        }
    }

    void calledOffSchedule(Instant tick) {
        if (strayTicks.tryAcquire(nanos())) {
            warn(
                    "The scheduler's tick is not in the job's schedule, so the instances may disagree, and each may run"
                            + " the job; remove any random jitter.",
                    "tick=" + tick);
        }
    }

    void hasEndlessInterval() {
        warn(
                "The job's interval is so long that it seems to mean once for each start. But the interval outlasts"
                        + " restarts, so the job runs only at its first deploy; use @Locked(onBusy = SKIP) instead of"
                        + " @LockedJob.",
                "");
    }

    @Override
    public Optional<String> causeOfMiss(Tick tick) {
        return hindrances
                .causeAt(tick)
                .filter(cause -> cause != Cause.SCHEDULER || !host.calls().isStopping())
                .map(cause -> switch (cause) {
                    case NOT_UP -> "this instance was not up yet";
                    case OUTAGE -> "the backend was unavailable";
                    case STRANGER -> "another program held the lock";
                    case SCHEDULER ->
                        "the scheduler did not call the job, as when it has no free thread; see " + host.poolSetting();
                });
    }

    // Other instances.

    @Override
    public Optional<String> application() {
        return host.name();
    }

    @Override
    public void replacedSchedule(String fields) {
        long now = nanos();
        Period seen = Objects.requireNonNull(disagreement.updateAndGet(
                earlier -> earlier == null || now - earlier.latest > END_OF_DISAGREEMENT.toNanos()
                        ? new Period(now, now)
                        : new Period(earlier.first, now)));
        if (seen.first == now) {
            info(
                    "The job had a different schedule. It runs on both until the instances with one have stopped.",
                    fields);
        } else if (now - seen.first > LONGEST_DEPLOY.toNanos() && disagreements.tryAcquire(now)) {
            warn(
                    "Another instance has had a different schedule for this job for half an hour, so the job runs on"
                            + " both; give the instances the same zone, and no random values.",
                    fields);
        }
    }

    private long nanos() {
        return client.time().nanos();
    }

    private void warn(String text, String fields) {
        LOG.log(Level.WARNING, (text + " name=" + job + " " + fields).strip());
    }

    private void info(String text, String fields) {
        LOG.log(Level.INFO, text + " name=" + job + " " + fields);
    }
}
