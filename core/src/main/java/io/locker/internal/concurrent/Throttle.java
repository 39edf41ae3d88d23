package io.locker.internal.concurrent;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/** Limits a recurring action, such as a warning, to one per interval. The first passes. This class is thread-safe. */
public final class Throttle {
    private static final long NEVER = Long.MIN_VALUE;

    private final long interval;
    private final AtomicLong lastAdmitted = new AtomicLong(NEVER);

    /** Creates a throttle that admits one action every 30 seconds. */
    public Throttle() {
        this(Duration.ofSeconds(30));
    }

    public Throttle(Duration interval) {
        this.interval = interval.toNanos();
    }

    /** Returns whether the caller may act at {@code now}, a monotonic time in nanoseconds, and if so records it. */
    public boolean tryAcquire(long now) {
        long last = lastAdmitted.get();
        return (last == NEVER || now - last >= interval) && lastAdmitted.compareAndSet(last, now);
    }
}
