package io.locker.testkit;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Measures how long this process was paused, using a thread that wakes up frequently and records its delays. Time
 * limits in tests exclude this time, so that they measure Locker rather than the machine.
 */
public final class PauseMeter {
    private static final long PERIOD_NANOS = Duration.ofMillis(20).toNanos();
    private static final long WORTH_NOTING_NANOS = Duration.ofMillis(100).toNanos();
    private static final int KEPT = 1_000;

    /**
     * Runs the wake-ups, and the timers of {@link PauseFreeTime}. On an overloaded machine the timers of many clients
     * fall behind, although an idle thread wakes up in time. In one queue with them, the wake-ups are late too.
     */
    static final ScheduledExecutorService TIMERS = timers();

    static final PauseMeter MEASURED = measured();

    private record Pause(long end, long nanos) {}

    /** A wake-up, on the clock of the machine and on the clock without pauses. */
    private record Tick(long real, long withoutPauses) {
        long withoutPausesAt(long now) {
            return withoutPauses + Math.min(now - real, PERIOD_NANOS + WORTH_NOTING_NANOS);
        }
    }

    private final Deque<Pause> pauses = new ArrayDeque<>();
    private long due;
    private volatile Tick lastTick;

    PauseMeter(long due) {
        this.due = due;
        lastTick = new Tick(due - PERIOD_NANOS, due - PERIOD_NANOS);
    }

    /** Starts measuring, if not already started. Pauses before the first use of this class are not recorded. */
    public static void start() {
        // The initialization of this class starts the thread.
    }

    /** One that measures until the process ends. */
    private static PauseMeter measured() {
        PauseMeter measured = new PauseMeter(System.nanoTime() + PERIOD_NANOS);
        Future<?> _ = TIMERS.scheduleWithFixedDelay(
                () -> measured.wokeUp(System.nanoTime()), PERIOD_NANOS, PERIOD_NANOS, TimeUnit.NANOSECONDS);
        return measured;
    }

    private static ScheduledExecutorService timers() {
        ScheduledThreadPoolExecutor timers = new ScheduledThreadPoolExecutor(1, task -> {
            Thread thread = new Thread(task, "pause-meter");
            thread.setDaemon(true);
            return thread;
        });
        timers.setRemoveOnCancelPolicy(true);
        return timers;
    }

    synchronized void wokeUp(long now) {
        if (now - due >= WORTH_NOTING_NANOS) {
            if (pauses.size() == KEPT) {
                pauses.removeFirst();
            }
            pauses.addLast(new Pause(now, now - due));
        }
        due = now + PERIOD_NANOS;
        Tick before = lastTick;
        lastTick = new Tick(now, before.withoutPausesAt(now));
    }

    /** A time that stops when a wake-up is overdue. It reads the clock after the tick, and so never goes back. */
    long withoutPauses(LongSupplier clock) {
        Tick tick = lastTick;
        return tick.withoutPausesAt(clock.getAsLong());
    }

    /**
     * Returns how long this process has been paused since the given time.
     *
     * @param moment the start of the period, from {@link System#nanoTime}
     * @return the total of all pauses, including one that is just ending; zero if there was no significant pause
     */
    public static Duration since(long moment) {
        return MEASURED.between(moment, System.nanoTime());
    }

    synchronized Duration between(long moment, long now) {
        long nanos = now - due >= WORTH_NOTING_NANOS ? now - Math.max(due, moment) : 0;
        for (Pause pause : pauses) {
            nanos += Math.max(0, Math.min(pause.nanos(), pause.end() - moment));
        }
        return Duration.ofNanos(nanos);
    }
}
