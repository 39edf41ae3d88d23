package io.locker.jobs.scheduling;

import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * The true fate of each tick, from what the simulation did. It reads none of Locker's records, and uses none of its
 * rules. Times are durations since the start.
 */
final class TickLedger {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration MINUTE = Duration.ofMinutes(1);

    /** The ticks that came outside every run and pause, and have not run, each with the gap to its successor. */
    private final NavigableMap<Duration, Duration> owed = new TreeMap<>();

    private final Set<Duration> started = new HashSet<>();

    /** Owed ticks that a later tick of a second schedule has overtaken. That run may stand in for them. */
    private final Set<Duration> overtaken = new HashSet<>();

    private Duration lastRunEnded = Duration.ZERO;
    private int running;
    private boolean paused;
    private int skipped;

    void due(Duration tick, Duration gap) {
        if (paused || running > 0) {
            skipped++;
        } else {
            owed.put(tick, gap);
        }
    }

    void runBegan(Duration tick) {
        if (!started.add(tick)) {
            throw new AssertionError("A tick has run twice. tick=" + tick);
        }
        if (paused || running > 0) {
            throw new AssertionError("A tick has run in a pause or beside another run. tick=" + tick);
        }
        owed.remove(tick);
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

    void runEnded(Duration now) {
        running--;
        lastRunEnded = now;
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
                && owed.tailMap(lastRunEnded).entrySet().stream().anyMatch(tick -> {
                    Duration grace = Collections.max(
                            List.of(MINUTE, atMostAnHour(tick.getValue().dividedBy(2))));
                    return tick.getKey().plus(grace).compareTo(now) < 0;
                });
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
