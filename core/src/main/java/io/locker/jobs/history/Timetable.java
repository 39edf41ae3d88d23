package io.locker.jobs.history;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/** The times at which one instance's scheduler calls a job. Implementations are thread-safe, and do no I/O. */
public interface Timetable {

    /**
     * A fixed rate or delay.
     *
     * @param length the interval, in whole milliseconds
     * @param countsFromEnd whether it begins at the end of a run, rather than at the start
     * @param firstCall when the scheduler first calls the job
     */
    record Interval(Duration length, boolean countsFromEnd, Instant firstCall) {
        private static final Duration LONGEST = ChronoUnit.MILLENNIA.getDuration();

        /** Rounds the length to what a record can store. */
        public Interval {
            length = length.compareTo(LONGEST) > 0 ? LONGEST : Duration.ofMillis(Math.max(1, length.toMillis()));
        }

        Interval withFirstCall(Instant time) {
            return new Interval(length, countsFromEnd, time);
        }
    }

    /** Returns the time on the scheduler's clock. */
    Instant now();

    /** Returns the earliest scheduled time after the given one, apart from those of an interval. */
    Optional<Instant> timeAfter(Instant time);

    /** Returns false if only the next tick is known, so that timetables cannot be compared. */
    default boolean isComplete() {
        return true;
    }

    /** Returns the fixed rate or delay, if the job has one. */
    default Optional<Interval> interval() {
        return Optional.empty();
    }

    /** Returns how late a run may be before the job is overdue, or empty for the default. */
    default Optional<Duration> overdueAfter() {
        return Optional.empty();
    }

    /** Returns whether {@link #overdueAfter} is the scheduler's own default, which does not limit a run's duration. */
    default boolean isOverdueAfterDefault() {
        return false;
    }

    /** Returns the tick at a scheduled time. */
    default Tick tickAt(Instant time) {
        return new Tick(
                time, timeAfter(time).map(next -> Duration.between(time, next)).orElse(Tick.LONGEST_DELAY));
    }

    /** Returns the earliest tick after the given time. */
    default Optional<Tick> tickAfter(Instant time) {
        return timeAfter(time).map(this::tickAt);
    }
}
