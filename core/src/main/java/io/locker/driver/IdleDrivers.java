package io.locker.driver;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.api.LockName;
import io.locker.spi.TimeSource;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a client keeps of locks that it no longer uses: the drivers whose record may save the next acquire a request,
 * and the names of dropped drivers. One timer serves all of them, so releasing many locks starts no more tasks than
 * releasing one.
 */
final class IdleDrivers {
    private final ClientContext client;
    private final long interval;
    private final Object mutex = new Object();
    private final RecentLocks recent = new RecentLocks();

    @GuardedBy("mutex")
    private List<StoreLockDriver> drivers = new ArrayList<>();

    private volatile TimeSource.@Nullable Timer timer;

    IdleDrivers(ClientContext client, long intervalNanos) {
        this.client = client;
        interval = intervalNanos;
    }

    /** Calls {@link StoreLockDriver#onIdleCheck} once, within one interval. */
    void add(StoreLockDriver driver) {
        synchronized (mutex) {
            drivers.add(driver);
        }
        scheduleCheck();
    }

    /** Remembers the name of a dropped driver for at least one interval, however many others follow. */
    void dropped(LockName name) {
        if (recent.add(name, client.time().nanos()) && timer == null) {
            scheduleCheck();
        }
    }

    List<LockName> droppedSince(long since) {
        return recent.usedSince(since);
    }

    private void scheduleCheck() {
        synchronized (mutex) {
            if (timer == null && !client.isClosed()) {
                timer = client.requestAfter(interval, this::check);
            }
        }
    }

    private void check() {
        List<StoreLockDriver> due;
        synchronized (mutex) {
            due = drivers;
            drivers = new ArrayList<>();
            timer = null;
        }
        due.forEach(StoreLockDriver::onIdleCheck); // outside the mutex, because drivers call add under their own
        if (recent.trim(client.time().nanos() - interval)) {
            scheduleCheck();
        }
    }

    void close() {
        synchronized (mutex) {
            if (timer != null) {
                timer.cancel();
            }
        }
    }
}
