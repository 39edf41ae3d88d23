package io.locker.jobs.history;

import io.locker.api.JobScheduleInfo;
import io.locker.api.JobScheduleInfo.MissedTick;
import io.locker.api.JobScheduleInfo.Pause;
import io.locker.api.LockName;
import io.locker.jobs.history.Timetable.Interval;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The ticks that a job is expected to start, those that it has missed, and its pause. Not thread-safe.
 *
 * <p>The record has a clock of its own: the time of the scheduler that last set it, plus the age of the value. So a
 * reader needs neither a cron parser nor a correct clock. {@link AnnouncedScheduleCodec} stores the fields.
 *
 * <p>An instance stores the job's next 32 ticks, and not its cron expression. Locker does not record which instances
 * are up, or which schedule each has. A shared lock for each schedule would show that, but would cost a hold for each
 * job and instance. Instead, a changed schedule raises no alarm until every instance has had time to compare it with
 * its own.
 *
 * <p>A starting instance stores the time of its first scheduled call, so that an initial delay does not make the job
 * overdue. But an application that keeps crashing and restarting must still raise the alarm, and no record
 * distinguishes a deploy from a crash. So a restart defers the alarm only if the job's last run is recent enough.
 */
final class AnnouncedSchedule {
    /** How many ticks are announced ahead, and hence how many a reader can count while no instance is up. */
    static final int TICKS_AHEAD = 32;

    private static final int MAX_LISTED_MISSES = 10;
    private static final int MAX_COUNTED_AT_ONCE = 100_000;
    private static final Duration CLOCK_STEP = Duration.ofMinutes(1);

    /** An instance with another schedule reviews the record within this time, if it is still up. */
    private static final Duration TIME_TO_OBJECT = ScheduleAnnouncer.REVIEW_PERIOD.plusSeconds(30);

    /**
     * A recent change of the schedule, which the instances with the other one may still take back.
     *
     * @param after the last time at which an instance with this schedule was known to be up
     * @param until when the later ticks count although they have not started
     */
    record Doubt(Instant after, Instant until) {}

    /** A missed tick, and the time on this record's clock from which it counts as such. */
    record Miss(Tick tick, Instant since) {}

    final LockName job;
    Instant now;

    /** The announced ticks that are not settled, the earliest first. */
    final List<Tick> pending = new ArrayList<>();

    /** The last announced tick, from which an instance continues after the pending ones have run out. */
    @Nullable
    Tick horizon;

    @Nullable
    Interval interval;

    @Nullable
    Doubt doubt;

    /** The name of the application that has last written the record. */
    @Nullable
    String application;

    final Exemptions exemptions = new Exemptions();

    @Nullable
    Duration overdueAfter;

    boolean isOverdueAfterDefault;

    long missedCount;

    /** The latest misses, the earliest first. */
    final List<Miss> misses = new ArrayList<>();

    /** The first missed tick that no run has followed. */
    @Nullable
    Tick unserved;

    @Nullable
    Pause pause;

    /** The end of the last pause, or the last run that is not in the history. No run is due before it. */
    @Nullable
    Instant resumedAt;

    AnnouncedSchedule(LockName job, Instant now) {
        this.job = job;
        this.now = now;
    }

    boolean isAnnounced() {
        return horizon != null || interval != null;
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
        if (horizon == null) {
            return sameInterval && timetable.timeAfter(now).isEmpty();
        }
        // The ticks that were due at a change are left from the earlier schedule.
        Doubt change = doubt;
        return sameInterval
                && Stream.concat(pending.stream(), Stream.of(horizon))
                        .skip(pending.size() > 1 && !pending.getFirst().at().isAfter(now) ? 1 : 0)
                        .filter(tick -> change == null
                                || tick.equals(horizon)
                                || tick.at().isAfter(change.after))
                        .allMatch(tick ->
                                timetable.tickAfter(tick.at().minusMillis(1)).equals(Optional.of(tick)));
    }

    /** Returns whether an instance that agrees should write the record: to announce ticks, or to settle old ones. */
    boolean isStaleFor(Timetable timetable) {
        boolean runsLow =
                pending.stream().filter(tick -> tick.at().isAfter(now)).count() <= TICKS_AHEAD / 2
                        && horizon != null
                        && timetable.timeAfter(horizon.at()).isPresent();
        return runsLow
                || pending.stream().anyMatch(this::hasExpired)
                || isOverdueAfterDefault != timetable.isOverdueAfterDefault()
                || !Optional.ofNullable(overdueAfter).equals(timetable.overdueAfter());
    }

    /** Continues the ticks of a timetable that agrees, through any downtime and into the future. */
    void extend(Timetable timetable) {
        doubt = doubt != null && now.isBefore(doubt.until) ? new Doubt(now, doubt.until) : null;
        announceAfter(horizon == null ? now : horizon.at(), timetable);
    }

    /**
     * Replaces the schedule and the clock of a settled record. A tick that is already due stays.
     *
     * @param from the time after which the timetable applies
     * @param time the present time on the timetable's clock
     */
    void replace(Timetable timetable, Instant from, Instant time) {
        pending.removeIf(tick -> tick.at().isAfter(now));
        setClock(time);
        pending.removeIf(tick -> tick.at().isAfter(time));
        horizon = null;
        interval = timetable.interval().orElse(null);
        announceAfter(from, timetable);
    }

    /**
     * Replaces another instance's schedule. Its unstarted ticks are not missed if they came while an instance with a
     * different schedule was up, because they ended with the instances that had them.
     *
     * @param upFor how long the caller has had its timetable
     * @param unlistedFor how long the record may have lacked the caller's ticks
     * @param time the present time on the timetable's clock
     */
    void takeOver(Timetable timetable, Duration upFor, Duration unlistedFor, Instant time, TickEvidence evidence) {
        Instant upSince = now.minus(upFor);
        Instant supersededAt =
                doubt != null && (now.isBefore(doubt.until) || doubt.after.isAfter(upSince)) ? doubt.after : upSince;
        pending.removeIf(tick -> tick.at().isAfter(supersededAt)
                && timetable
                        .timeAfter(tick.at().minusMillis(1))
                        .filter(tick.at()::equals)
                        .isEmpty());
        doubt = null;
        settle(evidence);
        // No tick counts twice, so none is added whose miss is listed, or may have left the list.
        Instant listedUntil = time.minus(unlistedFor);
        Instant from = Collections.max(List.of(listedUntil.minus(Tick.LONGEST_DELAY), time.minus(upFor)));
        if (missedCount > misses.size() && !misses.isEmpty()) {
            from = Collections.max(
                    List.of(from, Collections.min(List.of(misses.getFirst().tick.at(), time))));
        }
        replace(timetable, from, time);
        pending.removeIf(tick ->
                hasExpired(tick) && (isListedAsMissed(tick) || !tick.expiresAt().isAfter(listedUntil)));
        doubt = new Doubt(now, now.plus(TIME_TO_OBJECT));
    }

    private boolean isInDoubt(Tick tick) {
        return doubt != null && now.isBefore(doubt.until) && tick.at().isAfter(doubt.after);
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
        doubt = doubt == null ? null : new Doubt(doubt.after.plus(step), doubt.until.plus(step));
        exemptions.shift(step);
    }

    private void announceAfter(Instant from, Timetable timetable) {
        overdueAfter = timetable.overdueAfter().orElse(null);
        isOverdueAfterDefault = timetable.isOverdueAfterDefault();
        long ahead = pending.stream().filter(tick -> tick.at().isAfter(now)).count();
        Set<Instant> listed = pending.stream().map(Tick::at).collect(Collectors.toSet());
        Optional<Tick> next = timetable.tickAfter(from);
        while (next.isPresent() && ahead < TICKS_AHEAD) {
            Instant at = next.get().at();
            horizon = next.get();
            if (!listed.contains(at)) {
                pending.add(horizon);
            }
            ahead += at.isAfter(now) ? 1 : 0;
            next = timetable.tickAfter(pending.size() >= MAX_COUNTED_AT_ONCE && at.isBefore(now) ? now : at);
        }
        if (next.isEmpty() && timetable.isComplete()) {
            horizon = null; // the schedule ends
        }
        pending.sort(Comparator.comparing(Tick::at));
    }

    /** Removes the due ticks whose fate is known, and counts those that were missed. */
    void settle(TickEvidence evidence) {
        if (unserved != null && evidence.hasRunSince(unserved.at(), now)) {
            unserved = null;
        }
        List<Tick> open = new ArrayList<>();
        for (Tick tick : pending) {
            if (tick.at().isAfter(now) || !settle(tick, evidence)) {
                open.add(tick);
            }
        }
        pending.clear();
        pending.addAll(open);
    }

    /** Decides whether a due tick has run, was skipped or was missed. Returns false if that is not known yet. */
    private boolean settle(Tick tick, TickEvidence evidence) {
        if (evidence.hasStarted(tick.at())) {
            if (unserved != null && unserved.at().isBefore(tick.at())) {
                unserved = null;
            }
            return true;
        }
        if (isExempt(tick) || (hasExpired(tick) && evidence.fellIntoRun(tick, now))) {
            return true;
        }
        if (hasExpired(tick) && !isInDoubt(tick)) {
            countMiss(tick, evidence);
            return true;
        }
        return false;
    }

    private boolean isExempt(Tick tick) {
        return (pause != null && exemptions.isInPresentPause(tick)) || exemptions.covers(tick);
    }

    /** Begins a pause, or ends it if the argument is null. */
    void setPause(@Nullable Pause next) {
        if (next != null) {
            exemptions.beginPause(now);
        } else if (pause != null) {
            exemptions.endPause(pause.at(), now);
        }
        pause = next;
        resumedAt = next == null ? now : null;
    }

    /** Notes a run of a scheduler that records none, and that has found no pending tick for it. */
    void ranUnrecorded(Instant until) {
        if (horizon != null && pending.isEmpty()) {
            exemptions.add(horizon.at(), until);
        }
        unserved = null;
        resumedAt = now;
    }

    private boolean hasExpired(Tick tick) {
        return !tick.expiresAt().isAfter(now);
    }

    Stream<Tick> missedTicks() {
        return misses.stream().map(Miss::tick);
    }

    private boolean isListedAsMissed(Tick tick) {
        return missedTicks().map(Tick::at).anyMatch(tick.at()::equals);
    }

    private void countMiss(Tick tick, TickEvidence evidence) {
        if (!isListedAsMissed(tick)) {
            missedCount++;
            misses.add(new Miss(tick, tick.expiresAt()));
            misses.sort(Comparator.comparing(Miss::since));
        }
        if (misses.size() > MAX_LISTED_MISSES) {
            misses.remove(0);
        }
        if (unserved == null && !evidence.hasRunSince(tick.at(), now)) {
            unserved = tick;
        }
    }

    /** Returns whether a tick that did not start in time was counted, and has since left the list of misses. */
    boolean hasUnlistedMiss(Tick tick) {
        return missedCount > misses.size()
                && !misses.isEmpty()
                && tick.at().isBefore(misses.getFirst().tick.at())
                && !pending.contains(tick)
                && !isExempt(tick);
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
        return Stream.concat(missedTicks(), pending.stream())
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
        Optional<Tick> intervalRun = Optional.ofNullable(interval).map(every -> nextRunOf(every, evidence));
        if (intervalRun.isPresent()) {
            awaited.add(intervalRun.get());
        } else if (pending.isEmpty() && horizon != null && resumedAt != null && !evidence.hasRunSince(resumedAt, now)) {
            // Beyond the announced ticks, the next one is taken to follow within the last gap.
            awaited.add(new Tick(resumedAt.plus(horizon.gap()), horizon.gap()));
        }
        return new ScheduleStatus(
                new JobScheduleInfo(
                        open.stream()
                                .filter(tick -> !hasExpired(tick))
                                .findFirst()
                                .map(Tick::at),
                        missedCount,
                        latest,
                        Optional.ofNullable(pause)),
                !awaited.isEmpty(),
                awaited.stream()
                        .filter(tick -> isOverdue(tick) && !isInDoubt(tick))
                        .findFirst()
                        .map(Tick::at),
                Optional.ofNullable(resumedAt).map(time -> Duration.between(time, now)),
                intervalRun.map(Tick::at).filter(now::isBefore),
                isAnnounced() || !pending.isEmpty() ? Optional.of(graceOfRun()) : Optional.empty());
    }

    /** A default grace period is too short for a poller that is usually idle. */
    private Duration graceOfRun() {
        return overdueAfter == null || isOverdueAfterDefault ? JobSchedule.LONGEST_GRACE : overdueAfter;
    }

    private boolean isOverdue(Tick tick) {
        return now.isAfter(tick.at().plus(graceAt(tick.gap())));
    }

    /** The default is half of the gap, so that monitoring sees the state before the following tick ends it. */
    private Duration graceAt(Duration gap) {
        return Objects.requireNonNullElse(overdueAfter, JobSchedule.graceFor(gap.dividedBy(2)));
    }

    /**
     * Expects no run of the interval before the first call of an instance that has just started. Returns false, and
     * changes nothing, if the last run ended too long ago to keep the job from being overdue, so that a crash loop
     * alarms. A run in progress is recent enough.
     */
    boolean awaitFirstCall(Duration delay, TickEvidence evidence) {
        Interval every = interval;
        if (every == null) {
            return false;
        }
        Tick afterLastRun = nextRunOf(every.withFirstCall(Instant.MIN), evidence);
        if (pause == null && evidence.history().running().isEmpty() && isOverdue(afterLastRun)) {
            return false;
        }
        interval = every.withFirstCall(now.plus(delay));
        return true;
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
                : Duration.between(now, pending.getFirst().next()).abs();
        return JobRecord.retention(due.plus(interval == null ? Duration.ZERO : interval.length())
                .plus(Objects.requireNonNullElse(overdueAfter, Duration.ZERO)));
    }
}
