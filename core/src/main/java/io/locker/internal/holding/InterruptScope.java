package io.locker.internal.holding;

import com.google.errorprone.annotations.concurrent.GuardedBy;

/** Lets other threads interrupt the thread that created the scope, but only until that thread closes it. */
public final class InterruptScope implements AutoCloseable {
    private final Thread thread = Thread.currentThread();

    /** HotSpot can remove the monitor of {@code this} if only a lambda passes the object to another thread. */
    private final Object mutex = new Object();

    @GuardedBy("mutex")
    private boolean closed;

    @GuardedBy("mutex")
    private boolean interrupted;

    /** Interrupts the thread, unless the scope is closed or an interrupt is already pending. */
    public void interrupt() {
        synchronized (mutex) {
            if (!closed && !thread.isInterrupted()) {
                interrupted = true;
                thread.interrupt();
            }
        }
    }

    /** Clears an interrupt that this scope has caused, so that it does not reach the caller's later work. */
    @Override
    public void close() {
        synchronized (mutex) {
            closed = true;
            if (interrupted) {
                Thread.interrupted();
            }
        }
    }
}
