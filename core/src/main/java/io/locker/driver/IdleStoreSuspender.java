package io.locker.driver;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.spi.StoreBackend;
import io.locker.spi.TimeSource;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Suspends a store when the client has no session there, and has sent no request for a whole check interval. */
final class IdleStoreSuspender {
    private static final long CHECK_INTERVAL = 30_000_000_000L;

    private final ClientContext client;
    private final StoreBackend store;
    private final BooleanSupplier hasSessions;
    private final Object mutex = new Object();
    private volatile boolean used;

    @GuardedBy("mutex")
    private TimeSource.@Nullable Timer timer;

    IdleStoreSuspender(ClientContext client, StoreBackend store, BooleanSupplier hasSessions) {
        this.client = client;
        this.store = store;
        this.hasSessions = hasSessions;
    }

    /** Must precede each request. Waits for a suspension in progress, which could otherwise abort that request. */
    void markUsed() {
        if (used) {
            return;
        }
        synchronized (mutex) {
            used = true;
            if (timer == null) {
                scheduleCheck();
            }
        }
    }

    @GuardedBy("mutex")
    private void scheduleCheck() {
        if (!client.isClosed()) {
            timer = client.requestAfter(CHECK_INTERVAL, this::suspendIfIdle);
        }
    }

    /** Suspends the store if it has no session and was not used since the last check, and returns whether it did. */
    boolean suspendIfIdle() {
        synchronized (mutex) {
            if (timer != null) {
                timer.cancel();
                timer = null;
            }
            if (used || hasSessions.getAsBoolean()) {
                used = false;
                scheduleCheck();
                return false;
            }
            if (!client.isClosed()) {
                store.suspend();
            }
            return true;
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
