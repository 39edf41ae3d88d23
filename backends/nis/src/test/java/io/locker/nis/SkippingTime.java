package io.locker.nis;

import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/** The system clock, with which a test can skip ahead. Timers that are already set keep their real deadlines. */
final class SkippingTime implements TimeSource {
    private final AtomicLong skipped = new AtomicLong();
    private volatile long maxDelay = Long.MAX_VALUE;

    /** Drops timers that are set further ahead, so that a client pauses between attempts, but sends no heartbeats. */
    SkippingTime withoutTimersBeyond(Duration delay) {
        maxDelay = delay.toNanos();
        return this;
    }

    void skip(Duration time) {
        skipped.addAndGet(time.toNanos());
    }

    @Override
    public long nanos() {
        return System.nanoTime() + skipped.get();
    }

    @Override
    public TimeSource.Timer at(long atNanos, Runnable task) {
        return atNanos - nanos() > maxDelay ? () -> {} : TimeSource.system().at(atNanos - skipped.get(), task);
    }
}
