package io.locker.jobs.history;

import io.locker.api.JobScheduleInfo.Pause;
import io.locker.api.LockInfo.AttachedValue;
import io.locker.api.LockName;
import io.locker.jobs.history.AnnouncedSchedule.Miss;
import io.locker.jobs.history.Timetable.Interval;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The stored form of an {@link AnnouncedSchedule}. Times are in milliseconds. A reader skips the lines that it does not
 * know.
 *
 * <pre>
 * locker schedule/1 JOB
 * clock NOW WALL-CLOCK       the record's clock and the writer's, which gives the age on a backend without a clock
 * tick AT GAP                a pending tick
 * horizon AT GAP             the last announced tick, if it is no longer pending
 * rate LENGTH FIRST-CALL     or "delay"
 * overdue-after TIME         followed by "default" if the scheduler, and not the user, has chosen it
 * missed COUNT
 * miss AT GAP SINCE
 * unserved AT GAP
 * paused AT HOLDER
 * paused-since AT            on the record's clock
 * resumed AT
 * exempt FROM TO             a time whose ticks are not missed
 * doubt AFTER UNTIL
 * application NAME
 * </pre>
 */
final class AnnouncedScheduleCodec {
    private static final String HEADER = JobRecordKind.SCHEDULE.header();

    /** Sums of a few such numbers cannot overflow. */
    private static final long MAX_NUMBER = 1L << 56;

    private AnnouncedScheduleCodec() {}

    static String encode(AnnouncedSchedule schedule) {
        List<String> lines = new ArrayList<>();
        lines.add(HEADER + schedule.job.value());
        lines.add("clock " + schedule.now.toEpochMilli() + " " + Instant.now().toEpochMilli());
        schedule.pending.forEach(tick -> lines.add("tick " + text(tick)));
        List<Tick> pending = schedule.pending;
        if (schedule.horizon != null && (pending.isEmpty() || !pending.getLast().equals(schedule.horizon))) {
            lines.add("horizon " + text(schedule.horizon));
        }
        Interval interval = schedule.interval;
        if (interval != null) {
            lines.add((interval.countsFromEnd() ? "delay " : "rate ")
                    + interval.length().toMillis() + " " + interval.firstCall().toEpochMilli());
        }
        if (schedule.overdueAfter != null) {
            lines.add("overdue-after " + schedule.overdueAfter.toMillis()
                    + (schedule.isOverdueAfterDefault ? " default" : ""));
        }
        lines.add("missed " + schedule.missedCount);
        schedule.misses.forEach(miss ->
                lines.add("miss " + text(miss.tick()) + " " + miss.since().toEpochMilli()));
        if (schedule.unserved != null) {
            lines.add("unserved " + text(schedule.unserved));
        }
        addPauses(schedule, lines);
        if (schedule.doubt != null) {
            lines.add("doubt " + text(schedule.doubt.after(), schedule.doubt.until()));
        }
        if (schedule.application != null) {
            lines.add("application " + schedule.application);
        }
        return String.join("\n", lines);
    }

    private static void addPauses(AnnouncedSchedule schedule, List<String> lines) {
        if (schedule.pause != null) {
            lines.add("paused " + schedule.pause.at().toEpochMilli() + " " + schedule.pause.by());
            schedule.exemptions.pausedSince().ifPresent(since -> lines.add("paused-since " + since.toEpochMilli()));
        }
        if (schedule.resumedAt != null) {
            lines.add("resumed " + schedule.resumedAt.toEpochMilli());
        }
        schedule.exemptions.spans().forEach(span -> lines.add("exempt " + text(span.from(), span.to())));
    }

    private static String text(Instant from, Instant to) {
        return from.toEpochMilli() + " " + to.toEpochMilli();
    }

    private static String text(Tick tick) {
        return tick.at().toEpochMilli() + " " + tick.gap().toMillis();
    }

    /** Returns the record with its clock brought up to date, or empty if the value is something else. */
    static Optional<AnnouncedSchedule> decode(AttachedValue value, boolean backendHasClock) {
        List<String> lines = value.text().lines().toList();
        if (lines.size() < 2
                || !lines.getFirst().startsWith(HEADER)
                || !lines.get(1).startsWith("clock ")) {
            return Optional.empty();
        }
        try {
            String[] clock = lines.get(1).split(" ", -1);
            Duration age = backendHasClock ? value.age() : Duration.between(time(clock, 2), Instant.now());
            AnnouncedSchedule schedule = new AnnouncedSchedule(
                    new LockName(lines.getFirst().substring(HEADER.length())),
                    time(clock, 1).plus(age));
            lines.stream().skip(2).forEach(line -> read(line, schedule));
            return Optional.of(schedule);
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    private static void read(String line, AnnouncedSchedule into) {
        String[] fields = line.split(" ", -1);
        try {
            switch (fields[0]) {
                case "tick" -> {
                    into.horizon = tick(fields);
                    into.pending.add(into.horizon);
                }
                case "horizon" -> into.horizon = tick(fields);
                case "rate", "delay" ->
                    into.interval = new Interval(length(fields, 1), fields[0].equals("delay"), time(fields, 2));
                case "overdue-after" -> {
                    into.overdueAfter = length(fields, 1);
                    into.isOverdueAfterDefault = line.endsWith(" default");
                }
                case "missed" -> into.missedCount = number(fields, 1, 0);
                case "miss" -> into.misses.add(new Miss(tick(fields), time(fields, 3)));
                case "unserved" -> into.unserved = tick(fields);
                case "paused" ->
                    into.pause = new Pause(Stream.of(fields).skip(2).collect(Collectors.joining(" ")), time(fields, 1));
                case "resumed" -> into.resumedAt = time(fields, 1);
                case "paused-since" -> into.exemptions.beginPause(time(fields, 1));
                case "exempt" -> into.exemptions.add(time(fields, 1), time(fields, 2));
                case "doubt" -> into.doubt = new AnnouncedSchedule.Doubt(time(fields, 1), time(fields, 2));
                case "application" ->
                    into.application = Stream.of(fields).skip(1).collect(Collectors.joining(" "));
                default -> {}
            }
        } catch (IllegalArgumentException malformed) {
            // The line is skipped like an unknown one.
        }
    }

    private static Tick tick(String[] fields) {
        return new Tick(time(fields, 1), length(fields, 2));
    }

    private static Instant time(String[] fields, int at) {
        return Instant.ofEpochMilli(number(fields, at, -MAX_NUMBER));
    }

    private static Duration length(String[] fields, int at) {
        return Duration.ofMillis(number(fields, at, 0));
    }

    private static long number(String[] fields, int at, long least) {
        long number = Long.parseLong(at < fields.length ? fields[at] : "");
        if (number < least || number > MAX_NUMBER) {
            throw new IllegalArgumentException("The number is out of range. number=" + number);
        }
        return number;
    }
}
