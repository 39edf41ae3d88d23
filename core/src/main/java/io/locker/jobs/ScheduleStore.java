package io.locker.jobs;

import io.locker.api.DurationText;
import io.locker.api.Hold;
import io.locker.api.JobScheduleInfo.Pause;
import io.locker.api.LockException;
import io.locker.api.LockInfo.AttachedValue;
import io.locker.api.LockName;
import io.locker.api.NotPermittedException;
import io.locker.internal.failure.LogThrottle;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads and writes the {@link AnnouncedSchedule} of a job. All I/O throws a {@link LockException} if it fails. */
final class ScheduleStore {
    private static final Logger LOG = System.getLogger("io.locker.jobs");

    private final JobClient client;
    private final LockName job;
    private final JobRecord record;
    private final JobHistoryStore history;
    private final LogThrottle disagreements = new LogThrottle(Duration.ofHours(1));

    ScheduleStore(JobClient client, LockName job, JobHistoryStore history) {
        this.client = client;
        this.job = job;
        this.history = history;
        record = new JobRecord(client, job, JobRecordKind.SCHEDULE);
    }

    /** Returns the record. A user whose rights name only the job's other locks runs the job without one. */
    Optional<AnnouncedSchedule> read() {
        try {
            return record.inspect().value().flatMap(this::decode);
        } catch (NotPermittedException refused) {
            if (refused.isLoginRefused()) {
                throw refused;
            }
            return Optional.empty();
        }
    }

    private Optional<AnnouncedSchedule> decode(AttachedValue value) {
        return AnnouncedScheduleCodec.decode(value, client.backendHasClock());
    }

    TickEvidence evidence() {
        StartedTicks ticks = new JobReader(client::statusOf, client.backendHasClock()).ticksOf(job);
        return new TickEvidence(history.readRuns(), ticks);
    }

    /** Pauses the job, or resumes it if the pause is null, and returns whether that has changed anything. */
    boolean setPause(@Nullable Pause pause) throws InterruptedException {
        boolean paused = pause != null;
        return update((schedule, evidence) -> {
            if (paused == (schedule.pause != null)) {
                return false;
            }
            schedule.settle(evidence);
            schedule.pause = pause;
            schedule.resumedAt = paused ? null : schedule.now;
            return true;
        });
    }

    /** Returns the write that announces the ticks from the present time on, unless the record has them. No I/O. */
    JobWrite announcement(Timetable timetable) {
        Instant from = timetable.now();
        long calledAt = client.time().nanos();
        Predicate<AnnouncedSchedule> isCurrent = schedule -> schedule.agreesWith(timetable)
                && !schedule.runsLow()
                && Optional.ofNullable(schedule.overdueAfter).equals(timetable.overdueAfter());
        BiPredicate<AnnouncedSchedule, TickEvidence> change = (schedule, evidence) -> {
            if (isCurrent.test(schedule)) {
                return false;
            }
            if (!continueWith(timetable, schedule, evidence)) {
                schedule.replace(timetable, from, from.plus(client.since(calledAt)));
            }
            return true;
        };
        return () -> {
            if (read().filter(isCurrent).isEmpty()) {
                update(change);
            }
        };
    }

    /** Returns the write that settles a tick whose run has ended, and announces the following ones. No I/O. */
    JobWrite completion(TickCondition tick, Timetable timetable) {
        Instant endedAt = timetable.now();
        long calledAt = client.time().nanos();
        return () -> update((schedule, evidence) -> {
            tick.replacedClaim()
                    .filter(claim -> !evidence.history().hasRunWith(claim.token()))
                    .ifPresent(claim -> evidence.ticks().remove(claim.tick()));
            boolean agrees = continueWith(timetable, schedule, evidence);
            Instant time = endedAt.plus(client.since(calledAt));
            if (agrees) {
                schedule.followClock(timetable, time);
            } else {
                schedule.replace(timetable, endedAt, time);
            }
            schedule.started(tick.tick());
            return true;
        });
    }

    /** Settles the past, and returns whether the record has this timetable. */
    private boolean continueWith(Timetable timetable, AnnouncedSchedule schedule, TickEvidence evidence) {
        boolean isComplete = timetable.isComplete();
        boolean agrees = isComplete && schedule.isAnnounced() && schedule.agreesWith(timetable);
        if (agrees) {
            schedule.extend(timetable);
        } else if (isComplete
                && schedule.isAnnounced()
                && disagreements.tryAcquire(client.time().nanos())) {
            LOG.log(
                    Level.WARNING,
                    "Another instance has announced a different schedule for this job. Unless the schedule has just"
                            + " been changed, the instances disagree, and the job runs on both schedules; give them the"
                            + " same zone, and no random values. name=" + job
                            + " announced="
                            + describe(schedule.pending.stream().findFirst(), Optional.ofNullable(schedule.interval))
                            + " here=" + describe(timetable.tickAfter(schedule.now), timetable.interval()));
        }
        schedule.settle(evidence);
        return agrees;
    }

    private static List<String> describe(Optional<Tick> tick, Optional<Timetable.Interval> interval) {
        return Stream.concat(
                        tick.stream().map(first -> first.at() + ", " + first.next()),
                        interval.stream().map(every -> "every " + DurationText.of(every.length())))
                .toList();
    }

    /** Applies a change under the record's lock, and writes the result if the change returns true. */
    private boolean update(BiPredicate<AnnouncedSchedule, TickEvidence> change) throws InterruptedException {
        try (Hold hold = record.acquire()) {
            AnnouncedSchedule schedule = hold.attached()
                    .filter(value -> !value.text().isEmpty())
                    .map(value -> decode(value).orElseThrow(record::foreignValue))
                    .orElseGet(() -> new AnnouncedSchedule(job, Instant.now()));
            long readAt = client.time().nanos();
            TickEvidence evidence = evidence();
            schedule.now = schedule.now.plus(client.since(readAt));
            long missedBefore = schedule.missedCount;
            if (!change.test(schedule, evidence)) {
                return false;
            }
            schedule.settle(evidence);
            record.write(hold, AnnouncedScheduleCodec.encode(schedule), schedule.retention());
            if (schedule.missedCount > missedBefore) {
                LOG.log(
                        Level.WARNING,
                        "The job has missed ticks; locker jobs lists them. name=" + job + " count="
                                + (schedule.missedCount - missedBefore));
            }
            return true;
        }
    }
}
