package io.locker.jobs.scheduling;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.jobs.history.Tick;
import io.locker.jobs.history.Timetable;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.Optional;
import java.util.stream.Stream;

/** What has lately kept one instance from running a job, and when, on its scheduler's clock. Thread-safe. */
final class Hindrances {
    private static final int MAX_SPANS = 100;

    private final Timetable timetable;

    @GuardedBy("this")
    private final Deque<Span> spans = new ArrayDeque<>();

    @GuardedBy("this")
    private int openAttempts;

    /** When an attempt last began or ended, or the job was scheduled. */
    @GuardedBy("this")
    private Instant attendedAt = Instant.MAX;

    /** If several apply to a tick, the first one counts. */
    enum Cause {
        NOT_UP,
        OUTAGE,
        STRANGER,
        SCHEDULER
    }

    private record Span(Cause cause, Instant from, Instant to) {}

    Hindrances(Timetable timetable) {
        this.timetable = timetable;
    }

    synchronized void scheduled() {
        attendedAt = timetable.now();
        add(Cause.NOT_UP, Instant.MIN, attendedAt);
    }

    /** An attempt lasts until it has given up, or its run is recorded. */
    synchronized void attemptBegan() {
        openAttempts++;
        attendedAt = timetable.now();
    }

    synchronized void attemptEnded() {
        openAttempts--;
        attendedAt = timetable.now();
    }

    /** Notes what the latest attempt has met. */
    synchronized void met(Cause cause) {
        add(cause, attendedAt, timetable.now());
    }

    synchronized void add(Cause cause, Instant from, Instant to) {
        spans.add(new Span(cause, from, to));
        if (spans.size() > MAX_SPANS) {
            spans.remove();
        }
    }

    /** Returns since when the job has only been waiting for the scheduler's call, if it is. */
    synchronized Optional<Instant> awaitsCallSince() {
        return Optional.of(attendedAt).filter(since -> openAttempts == 0 && since.isBefore(timetable.now()));
    }

    /** Returns what held while a tick could have started. Nothing is known of the ticks of another schedule. */
    synchronized Optional<Cause> causeAt(Tick tick) {
        if (!timetable.timeAfter(tick.at().minusMillis(1)).equals(Optional.of(tick.at()))) {
            return Optional.empty();
        }
        Optional<Span> waiting = awaitsCallSince()
                .filter(tick.at()::isAfter)
                .map(since -> new Span(Cause.SCHEDULER, since, timetable.now()));
        return Stream.concat(spans.stream(), waiting.stream())
                .filter(span -> !span.to.isBefore(tick.at()) && span.from.isBefore(tick.expiresAt()))
                .map(Span::cause)
                .min(Comparator.naturalOrder());
    }
}
