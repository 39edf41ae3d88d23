package io.locker.testsupport.sim.world;

import java.util.Comparator;
import java.util.PriorityQueue;

/**
 * The timeline of a simulated world: a queue of events, each of which runs at its scheduled time. Time passes only from
 * one event to the next. Events with the same time run in the order in which they were scheduled.
 */
public final class EventScheduler {
    /** One microsecond, in nanoseconds. */
    public static final long MICRO = 1_000L;

    /** One millisecond, in nanoseconds. */
    public static final long MILLI = 1_000_000L;

    /** One second, in nanoseconds. */
    public static final long SECOND = 1_000_000_000L;

    private record Event(long at, long number, Runnable act) {}

    private final PriorityQueue<Event> events =
            new PriorityQueue<>(Comparator.comparingLong(Event::at).thenComparingLong(Event::number));

    private long now;
    private long planned;
    private long done;

    /** Creates a timeline that begins at zero. */
    public EventScheduler() {}

    /**
     * Returns the true time of the world, which simulated processes cannot read.
     *
     * @return nanoseconds since the beginning
     */
    public long now() {
        return now;
    }

    /**
     * Returns the number of events that have run.
     *
     * @return the number
     */
    public long done() {
        return done;
    }

    /**
     * Schedules an event at the given time.
     *
     * @param at the time of the event; a time in the past means now
     * @param act the action to run
     */
    public void at(long at, Runnable act) {
        planned++;
        events.add(new Event(Math.max(now, at), planned, act));
    }

    /**
     * Schedules an event after the given delay.
     *
     * @param delay the delay, in nanoseconds
     * @param act the action to run
     */
    public void after(long delay, Runnable act) {
        at(now + delay, act);
    }

    /**
     * Runs the next event.
     *
     * @param until the time at which to stop
     * @return false if no event is due by that time, in which case the clock advances to it
     */
    public boolean step(long until) {
        Event next = events.peek();
        if (next == null || next.at > until) {
            now = Math.max(now, until);
            return false;
        }
        events.remove();
        now = next.at;
        done++;
        next.act.run();
        return true;
    }

    /**
     * Runs all events up to the given time.
     *
     * @param until the time at which to stop
     */
    public void runUntil(long until) {
        while (step(until)) {
            // Each step is one event.
        }
    }
}
