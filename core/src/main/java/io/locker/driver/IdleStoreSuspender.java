package io.locker.driver;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.spi.StoreBackend;
import io.locker.spi.TimeSource;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Suspends a store when the client has no session there, and has sent no request for a whole check interval. */
final class IdleStoreSuspender {
    private static final long CHECK_INTERVAL = 30_000_000_000L;

    private final ClientContext client;
    private final StoreBackend store;
    private final BooleanSupplier hasSessions;
    private final ReentrantLock mutex = new ReentrantLock();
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
        mutex.lock();
        try {
            used = true;
            if (timer == null) {
                scheduleCheck();
            }
        } finally {
            mutex.unlock();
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
        mutex.lock();
        try {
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
        } finally {
            mutex.unlock();
        }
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
