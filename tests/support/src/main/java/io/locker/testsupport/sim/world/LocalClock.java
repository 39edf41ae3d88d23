package io.locker.testsupport.sim.world;

/** The monotonic clock of one machine, which has an arbitrary origin, drifts slightly, and may stop. */
public final class LocalClock {
    private static final long MILLION = 1_000_000L;

    private final EventScheduler timeline;
    private final long origin;
    private final long drift;
    private long stoodStill;

    /**
     * Creates a clock.
     *
     * @param timeline the scheduler that provides the true time
     * @param origin the initial reading of the clock
     * @param drift the drift in parts per million; positive if the clock runs fast, negative if slow
     */
    public LocalClock(EventScheduler timeline, long origin, long drift) {
        this.timeline = timeline;
        this.origin = origin;
        this.drift = drift;
    }

    /**
     * Returns the current time of this clock.
     *
     * @return nanoseconds since an arbitrary origin
     */
    public long now() {
        return origin + rate(timeline.now() - stoodStill);
    }

    private long rate(long elapsed) {
        return elapsed + elapsed / MILLION * drift + elapsed % MILLION * drift / MILLION;
    }

    /**
     * Returns the true time at which this clock will reach the given time, assuming that it does not stop.
     *
     * @param local the time on this clock
     * @return the earliest true time at which this clock reads that time or later
     */
    public long trueTimeOf(long local) {
        long shown = local - origin;
        long guess = shown - shown / (MILLION + drift) * drift - shown % (MILLION + drift) * drift / (MILLION + drift);
        while (rate(guess) < shown) {
            guess++;
        }
        return guess + stoodStill;
    }

    /**
     * Excludes a period of elapsed time from this clock, as on a machine that was suspended.
     *
     * @param nanos the length of the period, in nanoseconds
     */
    public void standStill(long nanos) {
        stoodStill += nanos;
    }
}
