package io.locker.driver;

import io.locker.spi.TimeSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * The drivers that have no work, and remain only because their record may save the next acquire a request. One timer
 * serves all of them, so releasing many locks starts no more tasks than releasing one.
 */
final class IdleDrivers {
    private final ClientContext client;
    private final long interval;
    private final ReentrantLock mutex = new ReentrantLock();
    private List<StoreLockDriver> drivers = new ArrayList<>();
    private TimeSource.@Nullable Timer timer;

    IdleDrivers(ClientContext client, long intervalNanos) {
        this.client = client;
        interval = intervalNanos;
    }

    /** Calls {@link StoreLockDriver#onIdleCheck} once, within one interval. */
    void add(StoreLockDriver driver) {
        mutex.lock();
        try {
            drivers.add(driver);
            if (timer == null && !client.isClosed()) {
                timer = client.time()
                        .at(
                                client.time().nanos() + interval,
                                () -> client.threads().request(this::check));
            }
        } finally {
            mutex.unlock();
        }
    }

    private void check() {
        List<StoreLockDriver> due;
        mutex.lock();
        try {
            due = drivers;
            drivers = new ArrayList<>();
            timer = null;
        } finally {
            mutex.unlock();
        }
        due.forEach(StoreLockDriver::onIdleCheck); // outside the mutex, because drivers call add under their own
    }

    void close() {
        mutex.lock();
        try {
            if (timer != null) {
                timer.cancel();
            }
        } finally {
            mutex.unlock();
        }
    }
}
