package io.locker.nis;

import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/** The system clock, with which a test can skip ahead. Timers that are already set keep their real deadlines. */
final class SkippingTime implements TimeSource {
    private final AtomicLong skipped = new AtomicLong();

    void skip(Duration time) {
        skipped.addAndGet(time.toNanos());
    }

    @Override
    public long nanos() {
        return System.nanoTime() + skipped.get();
    }

    @Override
    public TimeSource.Timer at(long atNanos, Runnable task) {
        return TimeSource.system().at(atNanos - skipped.get(), task);
    }
}
