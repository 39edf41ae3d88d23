package io.locker.ui.browser;

import io.locker.spi.TimeSource;
import java.time.Duration;

/** A clock that a test can stop and set forward. Its timers always take real time, so a monitor keeps reading. */
final class ControlledClock implements TimeSource {
    private final TimeSource real = TimeSource.system();
    private long skipped;
    private long stoppedAt;
    private boolean stopped;

    synchronized void stop() {
        stoppedAt = real.nanos();
        stopped = true;
    }

    synchronized void skip(Duration time) {
        skipped += time.toNanos();
    }

    @Override
    public synchronized long nanos() {
        return (stopped ? stoppedAt : real.nanos()) + skipped;
    }

    @Override
    public Timer at(long atNanos, Runnable task) {
        return real.at(real.nanos() + atNanos - nanos(), task);
    }
}
