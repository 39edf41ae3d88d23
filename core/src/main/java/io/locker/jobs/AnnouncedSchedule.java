package io.locker.jobs;

import io.locker.api.JobScheduleInfo;
import io.locker.api.JobScheduleInfo.MissedTick;
import io.locker.api.JobScheduleInfo.Pause;
import io.locker.api.LockName;
import io.locker.jobs.Timetable.Interval;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The ticks that a job is expected to start, those that it has missed, and its pause. Not thread-safe.
 *
 * <p>The record has a clock of its own: the time of the scheduler that last set it, plus the age of the value. So a
 * reader needs neither a cron parser nor a correct clock. {@link AnnouncedScheduleCodec} stores the fields.
 */
final class AnnouncedSchedule {
    /** How many ticks are announced ahead, and hence how many a reader can count while no instance is up. */
    static final int TICKS_AHEAD = 32;

    private static final int MAX_LISTED_MISSES = 10;
    private static final int MAX_COUNTED_AT_ONCE = 100_000;
    private static final Duration CLOCK_STEP = Duration.ofMinutes(1);

    /** A missed tick, and the time on this record's clock from which it counts as such. */
    record Miss(Tick tick, Instant since) {}

    final LockName job;
    Instant now;

    /** The announced ticks that are not settled, the earliest first. */
    final List<Tick> pending = new ArrayList<>();

    @Nullable
    Interval interval;

    @Nullable
    Duration overdueAfter;

    long missedCount;

    /** The latest misses, the earliest first. */
    final List<Miss> misses = new ArrayList<>();

    /** The first missed tick that no run has followed. */
    @Nullable
    Tick unserved;

    @Nullable
    Pause pause;

    @Nullable
    Instant resumedAt;

    AnnouncedSchedule(LockName job, Instant now) {
        this.job = job;
        this.now = now;
    }

    boolean isAnnounced() {
        return !pending.isEmpty() || interval != null;
    }

    /** Returns whether the timetable has the announced interval, and the announced ticks that still lie ahead. */
    boolean agreesWith(Timetable timetable) {
        Interval own = interval;
        boolean sameInterval = timetable
                .interval()
                .map(other -> own != null
                        && own.length().equals(other.length())
                        && own.countsFromEnd() == other.countsFromEnd())
                .orElse(own == null);
        if (pending.isEmpty()) {
            return sameInterval && timetable.timeAfter(now).isEmpty();
        }
        // The first tick may be left from an earlier schedule.
        return sameInterval
                && pending.stream()
                        .skip(pending.size() > 1 && !pending.get(0).at().isAfter(now) ? 1 : 0)
                        .allMatch(tick ->
                                timetable.tickAfter(tick.at().minusMillis(1)).equals(Optional.of(tick)));
    }

    /** Returns whether half of the announced ticks have passed. */
    boolean runsLow() {
        return pending.stream().filter(tick -> tick.at().isBefore(now)).count() >= TICKS_AHEAD / 2;
    }

    /** Continues the ticks of a timetable that agrees, through any downtime and into the future. */
    void extend(Timetable timetable) {
        announceAfter(pending.isEmpty() ? now : pending.get(pending.size() - 1).at(), timetable);
    }

    /**
     * Replaces the schedule and the clock of a settled record. A tick that is already due stays.
     *
     * @param from the time after which the timetable applies
     * @param time the present time on the timetable's clock
     */
    void replace(Timetable timetable, Instant from, Instant time) {
        pending.removeIf(tick -> tick.at().isAfter(now) || tick.at().isAfter(from));
        setClock(time);
        interval = timetable.interval().orElse(null);
        announceAfter(from, timetable);
    }

    /** Adopts the clock of a timetable that agrees. The ticks that a step of the clock jumps over are not missed. */
    void followClock(Timetable timetable, Instant time) {
        if (Duration.between(now, time).abs().compareTo(CLOCK_STEP) > 0) {
            replace(timetable, time, time);
        } else {
            pending.removeIf(tick -> tick.at().isAfter(now) && !tick.expiresAt().isAfter(time));
            setClock(time);
            extend(timetable);
        }
    }

    private void setClock(Instant time) {
        Duration step = Duration.between(now, time);
        now = time;
        misses.replaceAll(miss -> new Miss(miss.tick, miss.since.plus(step)));
        unserved = unserved == null ? null : new Tick(unserved.at().plus(step), unserved.gap());
        resumedAt = resumedAt == null ? null : resumedAt.plus(step);
    }

    private void announceAfter(Instant from, Timetable timetable) {
        overdueAfter = timetable.overdueAfter().orElse(null);
        long ahead = pending.stream().filter(tick -> tick.at().isAfter(now)).count();
        Optional<Tick> next = timetable.tickAfter(from);
        while (next.isPresent() && ahead < TICKS_AHEAD) {
            Instant at = next.get().at();
            pending.add(next.get());
            ahead += at.isAfter(now) ? 1 : 0;
            next = timetable.tickAfter(pending.size() >= MAX_COUNTED_AT_ONCE && at.isBefore(now) ? now : at);
        }
    }

    /** Removes the due ticks whose fate is known, and counts those that were missed. */
    void settle(TickEvidence evidence) {
        if (unserved != null && (pause != null || evidence.hasRunSince(unserved.at(), now))) {
            unserved = null;
        }
        pending.removeIf(tick -> !tick.at().isAfter(now) && (pause != null || evidence.hasStarted(tick.at())));
        for (Tick tick : pending) {
            if (hasExpired(tick) && !evidence.fellIntoRun(tick, now)) {
                countMiss(tick, evidence);
            }
        }
        pending.removeIf(this::hasExpired);
    }

    private boolean hasExpired(Tick tick) {
        return !tick.expiresAt().isAfter(now);
    }

    private void countMiss(Tick tick, TickEvidence evidence) {
        if (misses.stream().noneMatch(miss -> miss.tick.at().equals(tick.at()))) {
            missedCount++;
            misses.add(new Miss(tick, tick.expiresAt()));
        }
        if (misses.size() > MAX_LISTED_MISSES) {
            misses.remove(0);
        }
        if (unserved == null && !evidence.hasRunSince(tick.at(), now)) {
            unserved = tick;
        }
    }

    /** Notes that a tick has started, even if it was counted as missed. */
    void started(Instant tick) {
        pending.removeIf(each -> each.at().toEpochMilli() == tick.toEpochMilli());
        if (misses.removeIf(miss -> miss.tick.at().toEpochMilli() == tick.toEpochMilli())) {
            missedCount--;
        }
    }

    /** Returns the last tick before a time, if it was announced and nothing explains why it has not started. */
    Optional<Tick> unstartedAt(Instant time, TickEvidence evidence) {
        return Stream.concat(misses.stream().map(Miss::tick), pending.stream())
                .filter(tick -> !tick.at().isAfter(time) && tick.next().isAfter(time))
                .filter(tick -> pause == null && !evidence.hasStarted(tick.at()) && !evidence.fellIntoRun(tick, now))
                .max(Comparator.comparing(Tick::at));
    }

    /** Settles this record, and returns what readers show. */
    ScheduleStatus status(TickEvidence evidence) {
        settle(evidence);
        List<MissedTick> latest = new ArrayList<>();
        misses.forEach(miss -> latest.add(0, new MissedTick(miss.tick.at(), Duration.between(miss.since, now))));
        List<Tick> open = pending.stream()
                .filter(tick -> tick.at().isAfter(now) || !evidence.fellIntoRun(tick, now))
                .toList();
        List<Tick> awaited = Stream.concat(Stream.ofNullable(unserved), open.stream())
                .filter(tick -> !evidence.hasRunSince(tick.at(), now))
                .collect(Collectors.toCollection(ArrayList::new));
        if (interval != null) {
            awaited.add(nextRunOf(interval, evidence));
        }
        return new ScheduleStatus(
                new JobScheduleInfo(
                        open.stream().findFirst().map(Tick::at), missedCount, latest, Optional.ofNullable(pause)),
                !awaited.isEmpty(),
                awaited.stream().filter(this::isOverdue).findFirst().map(Tick::at),
                Optional.ofNullable(resumedAt).map(time -> Duration.between(time, now)));
    }

    /** The default is half of the gap, so that monitoring sees the state before the following tick ends it. */
    private boolean isOverdue(Tick tick) {
        Duration grace = Objects.requireNonNullElse(
                overdueAfter, JobSchedule.graceFor(tick.gap().dividedBy(2)));
        return now.isAfter(tick.at().plus(grace));
    }

    private Tick nextRunOf(Interval every, TickEvidence evidence) {
        List<Instant> notBefore = new ArrayList<>(List.of(every.firstCall()));
        if (resumedAt != null) {
            notBefore.add(resumedAt.plus(every.length()));
        }
        evidence.timings().findFirst().ifPresent(run -> {
            long elapsed = every.countsFromEnd()
                    ? 0
                    : run.duration().toMillis() % every.length().toMillis();
            notBefore.add(now.minus(run.sinceEnd().abs()).plus(every.length()).minusMillis(elapsed));
        });
        return new Tick(Collections.max(notBefore), every.length());
    }

    /** Returns how long to keep the record. A pause must not end by itself. */
    Duration retention() {
        if (pause != null) {
            return JobRecord.UNTIL_REPLACED;
        }
        Duration due = pending.isEmpty()
                ? Duration.ZERO
                : Duration.between(now, pending.get(0).next()).abs();
        return JobRecord.retention(due.plus(interval == null ? Duration.ZERO : interval.length())
                .plus(Objects.requireNonNullElse(overdueAfter, Duration.ZERO)));
    }
}
