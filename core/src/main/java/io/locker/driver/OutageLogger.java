package io.locker.driver;

import io.locker.api.LockException;
import io.locker.internal.failure.LogThrottle;
import io.locker.internal.failure.RetryPolicy;
import java.lang.System.Logger.Level;
import java.util.concurrent.atomic.AtomicBoolean;

/** Logs, at a bounded rate, why a client cannot open or renew its sessions, and when it can again. */
final class OutageLogger {
    private static final String LOGGER = "io.locker.sessions";

    private final ClientContext client;
    private final LogThrottle throttle = new LogThrottle();
    private final AtomicBoolean warned = new AtomicBoolean();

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

    private void log(Level level, String sentence, String fields) {
        client.threads()
                .log(() -> System.getLogger(LOGGER).log(level, sentence + " holder=" + client.holder() + fields));
    }
}
