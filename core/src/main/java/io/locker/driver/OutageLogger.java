package io.locker.driver;

import io.locker.api.LockException;
import io.locker.internal.concurrent.Throttle;
import io.locker.internal.failure.RetryPolicy;
import io.locker.spi.LockRecord;
import java.lang.System.Logger.Level;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Logs, at a bounded rate, why a client cannot open or renew its sessions, and when it can again. Also logs each pause
 * of a store's grants.
 */
final class OutageLogger {
    private static final String LOGGER = "io.locker.sessions";

    private final ClientContext client;
    private final Throttle throttle = new Throttle();
    private final AtomicBoolean warned = new AtomicBoolean();
    private final AtomicLong loggedPause = new AtomicLong();

    OutageLogger(ClientContext client) {
        this.client = client;
    }

    void failed(LockException failure) {
        if (!client.isClosed()
                && !RetryPolicy.isInterrupt(failure)
                && throttle.tryAcquire(client.time().nanos())) {
            warned.set(true);
            log(
                    Level.WARNING,
                    "The client cannot open or renew its session; its holds will be lost if their lease expires first.",
                    " detail=" + failure.getMessage());
        }
    }

    void succeeded() {
        if (warned.compareAndSet(true, false)) {
            log(Level.INFO, "The backend is responding again.", "");
        }
    }

    /** Warns if the record is the first to show a pause. */
    void received(LockRecord record) {
        if (record.isPaused() && loggedPause.getAndSet(record.pausedUntil()) != record.pausedUntil()) {
            log(Level.WARNING, GrantPause.warning(record), "");
        }
    }

    private void log(Level level, String sentence, String fields) {
        client.threads()
                .log(() -> System.getLogger(LOGGER).log(level, sentence + " holder=" + client.holder() + fields));
    }
}
