package io.locker.driver;

import io.locker.api.LockException;
import io.locker.internal.failure.LogThrottle;
import java.lang.System.Logger.Level;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/** Logs, at a bounded rate, why a client cannot open or renew its sessions, and when it can again. */
final class OutageLogger {
    private static final String LOGGER = "io.locker.sessions";
    private static final int MAX_CAUSES = 10;

    private final ClientContext client;
    private final LogThrottle throttle = new LogThrottle();
    private final AtomicBoolean warned = new AtomicBoolean();

    OutageLogger(ClientContext client) {
        this.client = client;
    }

    void failed(LockException failure) {
        if (!client.isClosed()
                && !isInterrupt(failure)
                && throttle.tryAcquire(client.time().nanos())) {
            warned.set(true);
            log(
                    Level.WARNING,
                    "The client cannot open or renew its session; its holds will be lost if their lease expires first.",
                    " detail=" + failure.getMessage());
        }
    }

    /** A library may fail the request that an interrupted caller sends, which says nothing about the backend. */
    private static boolean isInterrupt(LockException failure) {
        return Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSES)
                .anyMatch(InterruptedException.class::isInstance);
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
