package io.locker.internal.failure;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/** Limits a recurring log message to one per interval. The first message always passes. This class is thread-safe. */
public final class LogThrottle {
    private static final long NEVER = Long.MIN_VALUE;

    private final long interval;
    private final AtomicLong lastLogged = new AtomicLong(NEVER);

    /** Creates a throttle that admits one message every 30 seconds. */
    public LogThrottle() {
        this(Duration.ofSeconds(30));
    }

    public LogThrottle(Duration interval) {
        this.interval = interval.toNanos();
    }

    /** Returns whether the caller may log at {@code now}, a monotonic time in nanoseconds, and if so records it. */
    public boolean tryAcquire(long now) {
        long last = lastLogged.get();
        return (last == NEVER || now - last >= interval) && lastLogged.compareAndSet(last, now);
    }
}
