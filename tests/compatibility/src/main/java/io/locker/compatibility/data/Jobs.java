package io.locker.compatibility.data;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.DistributedJob;
import io.locker.api.Hold;
import io.locker.api.LockName;
import io.locker.internal.holding.RunningCalls;
import io.locker.jobs.LockJob;
import io.locker.jobs.history.Timetable;
import io.locker.jobs.scheduling.JobHost;
import io.locker.jobs.scheduling.ScheduledJob;
import io.locker.memory.VirtualTime;
import io.locker.testkit.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Leaves jobs with runs, announced and missed ticks, intervals and pauses. Writes their records to {@code records.txt},
 * and what the release reads from those to {@code jobs.txt}.
 */
final class Jobs {
    private static final List<String> NAMES =
            List.of("delay", "exempt", "failed", "missed", "once-per", "paused", "rate");

    private final VirtualTime time = new VirtualTime();
    private final long origin = time.nanos();
    private final Instant start = Instant.now().truncatedTo(ChronoUnit.MILLIS);

    private Jobs() {}

    /** Takes the output directory. */
    public static void main(String[] args) throws Exception {
        Path out = Files.createDirectories(Path.of(args[0]));
        Map<String, String> records = new Jobs().run();
        StringBuilder text = new StringBuilder();
        records.forEach((name, value) -> text.append(name + "\n" + value + "\n----\n"));
        Files.writeString(out.resolve("records.txt"), text);
        Files.write(out.resolve("jobs.txt"), report(records));
    }

    private Instant now() {
        return start.plusNanos(time.nanos() - origin);
    }

    private Locker open() {
        return Locker.open(
                "memory:jobs",
                LockerOptions.defaults().withHolder("ann, 100% ~ über").withTime(time));
    }

    private Map<String, String> run() throws Exception {
        try (Locker locker = open()) {
            announce(locker, "missed", Optional.empty());
            announce(locker, "exempt", Optional.empty());
            locker.job("exempt").pause();
        }
        time.advance(Duration.ofDays(3).plusHours(2));
        try (Locker locker = open()) {
            locker.job("exempt").resume();
            // A pause writes down the ticks that were missed until then.
            locker.job("missed").pause();
            locker.job("missed").resume();
            announce(locker, "paused", Optional.empty());
            locker.job("paused").runOnceFor(now(), hold -> {});
            locker.job("paused").pause();
            runAtInterval(locker, "rate", false);
            runAtInterval(locker, "delay", true);
            locker.job("once-per").runOncePer(Duration.ofHours(1), hold -> {});
            try {
                locker.job("failed").runNow(hold -> Integer.parseInt("none"));
            } catch (NumberFormatException recorded) {
                // The history has the failure.
            }
            Map<String, String> records = new LinkedHashMap<>();
            for (LockName name : locker.names("", "", 100)) {
                locker.lock(name.value()).inspect().value().ifPresent(value -> records.put(name.value(), value.text()));
            }
            return records;
        }
    }

    private void runAtInterval(Locker locker, String name, boolean fromEnd) throws InterruptedException {
        Duration length = Duration.ofMinutes(10);
        announce(locker, name, Optional.of(new Timetable.Interval(length, fromEnd, now())));
        LockJob job = LockJob.of(locker.job(name));
        job.runIf(job.every(length, fromEnd), Optional::empty, hold -> {});
    }

    /** Announces an interval, or a tick at each midnight if there is none. */
    private void announce(Locker locker, String name, Optional<Timetable.Interval> interval) {
        Timetable timetable = new Timetable() {
            @Override
            public Instant now() {
                return Jobs.this.now();
            }

            @Override
            public Optional<Instant> timeAfter(Instant after) {
                return Optional.of(after.truncatedTo(ChronoUnit.DAYS).plus(Duration.ofDays(1)))
                        .filter(midnight -> interval.isEmpty());
            }

            @Override
            public Optional<Interval> interval() {
                return interval;
            }

            @Override
            public Optional<Duration> overdueAfter() {
                return interval().map(_ -> Duration.ofMinutes(25));
            }

            @Override
            public boolean isOverdueAfterDefault() {
                return name.equals("delay");
            }
        };
        JobHost host = new JobHost(Optional.of("shop, 100% ~ über"), "threads", new RunningCalls(time));
        new ScheduledJob(LockJob.of(locker.job(name)), timetable, host).announce((offer, delay) -> {}, Duration.ZERO);
        Await.until("the schedule is announced", () -> {
            var lock = locker.lock(name + "~schedule").inspect();
            return lock.value().isPresent() && lock.holders().isEmpty();
        });
    }

    /** Reads the records on a clock that stands still, and returns the lines that the test must reproduce. */
    private static List<String> report(Map<String, String> records) throws InterruptedException {
        List<String> lines = new ArrayList<>();
        try (Locker locker = Locker.open("memory:", LockerOptions.defaults().withTime(new VirtualTime()))) {
            for (var record : records.entrySet()) {
                try (Hold hold = locker.lock(record.getKey()).acquire()) {
                    hold.attach(record.getValue(), Duration.ofDays(1));
                }
            }
            for (String name : NAMES) {
                DistributedJob job = locker.job(name);
                var schedule = job.inspectSchedule();
                lines.add(name + " state=" + job.inspect().state() + " next=" + schedule.nextTick() + " missed="
                        + schedule.missedCount());
                schedule.missedTicks().forEach(miss -> lines.add(name + " missed " + miss.tick() + " " + miss.age()));
                schedule.pause().ifPresent(pause -> lines.add(name + " paused " + pause.at() + " " + pause.by()));
                job.inspect()
                        .runs()
                        .forEach(run -> lines.add(name + " ran " + run.startedAt() + " " + run.state() + " "
                                + run.token().value() + " " + run.failure() + " " + run.holder()));
            }
        }
        return lines;
    }
}
