package io.locker.redis.support;

import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/** The system's clock, which a test can move ahead instead of waiting. Timers that are already set do not move. */
public final class SkippingTime implements TimeSource {
    private final AtomicLong skipped = new AtomicLong();

    public void skip(Duration time) {
        skipped.addAndGet(time.toNanos());
    }

    @Override
    public long nanos() {
        return TimeSource.system().nanos() + skipped.get();
    }

    @Override
    public Timer at(long atNanos, Runnable task) {
        return TimeSource.system().at(atNanos - skipped.get(), task);
    }
}
