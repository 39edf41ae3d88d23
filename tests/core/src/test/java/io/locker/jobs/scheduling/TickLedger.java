package io.locker.jobs.scheduling;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The true fate of each tick and each run, from what the simulation did. It reads none of Locker's records, and uses
 * none of its rules. Times are durations since the start.
 */
final class TickLedger {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration MINUTE = Duration.ofMinutes(1);

    /** The ticks that came outside every run and pause, and have not run, each with the gap to its successor. */
    private final NavigableMap<Duration, Duration> owed = new TreeMap<>();

    /** The owed ticks that have not started in time. One that starts later may count as missed until then. */
    private final NavigableMap<Duration, Window> unpunctual = new TreeMap<>();

    private final Set<Duration> started = new HashSet<>();

    /** Owed ticks that a later tick of a second schedule has overtaken. That run may stand in for them. */
    private final Set<Duration> overtaken = new HashSet<>();

    /** The grace period that the job's annotation sets. */
    Optional<Duration> overdueAfter = Optional.empty();

    /** How long each recorded run took if it succeeded, the latest first. */
    private final List<Optional<Duration>> successes = new ArrayList<>();

    private Optional<Duration> lastDeadRunBegan = Optional.empty();
    private Run run = new Run(Duration.ZERO, HOUR, false);
    private Duration lastRunEnded = Duration.ZERO;
    private int running;
    private boolean paused;
    private int skipped;

    /** A run, with the gap of its schedule. ShedLock's runs are not recorded. */
    record Run(Duration began, Duration gap, boolean isRecorded) {}

    /** The time in which a tick may start. */
    record Window(Duration from, Duration to) {}

    void due(Duration tick, Duration gap) {
        if (paused || running > 0) {
            skipped++;
        } else {
            owed.put(tick, gap);
            unpunctual.put(tick, new Window(tick, tick.plus(atMostAnHour(gap))));
        }
    }

    void runBegan(Duration tick, Run begun) {
        run = begun;
        if (!started.add(tick)) {
            throw new AssertionError("A tick has run twice. tick=" + tick);
        }
        if (paused || running > 0) {
            throw new AssertionError("A tick has run in a pause or beside another run. tick=" + tick);
        }
        owed.remove(tick);
        unpunctual.computeIfPresent(tick, (same, window) -> begun.began.compareTo(window.to) < 0 ? null : window);
        owed.headMap(tick).forEach((earlier, gap) -> {
            if (earlier.plus(gap).compareTo(tick) > 0) {
                overtaken.add(earlier);
            }
        });
        running++;
    }

    /** Accepts either fate for the overtaken ticks that have expired. */
    void settleOvertaken(Duration now, List<Duration> listedAsMissed) {
        for (Duration tick : lost(now)) {
            if (overtaken.remove(tick) && !listedAsMissed.contains(tick)) {
                owed.remove(tick);
                skipped++;
            }
        }
    }

    void runEnded(Duration now, boolean succeeded) {
        running--;
        lastRunEnded = now;
        if (run.isRecorded) {
            successes.add(0, Optional.of(now.minus(run.began)).filter(took -> succeeded));
        }
    }

    void runDied(Duration now) {
        runEnded(now, false);
        lastDeadRunBegan = Optional.of(run.began);
    }

    Duration lastRunEnded() {
        return lastRunEnded;
    }

    boolean hasDiedWithinAnHour(Duration now) {
        return lastDeadRunBegan
                .filter(began -> began.plus(HOUR).compareTo(now) > 0)
                .isPresent();
    }

    /** Returns whether a run has outlasted its limit, and twice each success among so many of the last runs. */
    boolean hangs(Duration now, int lastRuns) {
        Optional<Duration> longest = Stream.concat(
                        successes.stream().limit(lastRuns).flatMap(Optional::stream),
                        successes.stream().flatMap(Optional::stream).limit(1))
                .max(Comparator.naturalOrder());
        Duration allowed = overdueAfter.orElse(atMostAnHour(run.gap.multipliedBy(2)));
        Duration limit = longest.map(took -> Collections.max(List.of(MINUTE, allowed, took.multipliedBy(2))))
                .orElse(run.gap.plus(overdueAfter.orElse(atMostAnHour(run.gap))));
        return isRunning() && run.isRecorded && !paused && run.began.plus(limit).compareTo(now) < 0;
    }

    /** Returns the windows of the latest ticks up to a time that have not started in them. */
    List<Window> unstartedUpTo(Duration last, long count) {
        return unpunctual.headMap(last, true).descendingMap().values().stream()
                .limit(count)
                .toList();
    }

    void setPaused(boolean value) {
        paused = value;
    }

    /** Returns the ticks that have not started within an hour or before their successor, the latest first. */
    List<Duration> lost(Duration now) {
        return owed.descendingMap().entrySet().stream()
                .filter(tick ->
                        tick.getKey().plus(atMostAnHour(tick.getValue())).compareTo(now) <= 0)
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns whether a tick is late by more than half its gap, and no run has made up for it. */
    boolean isOverdue(Duration now) {
        return !paused
                && owed.tailMap(lastRunEnded).entrySet().stream()
                        .anyMatch(tick ->
                                tick.getKey().plus(graceAt(tick.getValue())).compareTo(now) < 0);
    }

    private Duration graceAt(Duration gap) {
        return overdueAfter.orElse(Collections.max(List.of(MINUTE, atMostAnHour(gap.dividedBy(2)))));
    }

    boolean isRunningUnrecorded() {
        return isRunning() && !run.isRecorded;
    }

    boolean isRunning() {
        return running > 0;
    }

    private static Duration atMostAnHour(Duration time) {
        return Collections.min(List.of(time, HOUR));
    }

    @Override
    public String toString() {
        return "ran=" + started.size() + " skipped=" + skipped + " missed=" + owed.size();
    }
}
