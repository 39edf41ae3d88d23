package io.locker.internal.holding;

import com.google.errorprone.annotations.concurrent.GuardedBy;

/** Lets other threads interrupt the thread that created the scope, but only until that thread closes it. */
public final class InterruptScope implements AutoCloseable {
    private final Thread thread = Thread.currentThread();

    @GuardedBy("this")
    private boolean closed;

    @GuardedBy("this")
    private boolean interrupted;

    /** Interrupts the thread, unless the scope is closed or an interrupt is already pending. */
    public synchronized void interrupt() {
        if (!closed && !thread.isInterrupted()) {
            interrupted = true;
            thread.interrupt();
        }
    }

    /** Clears an interrupt that this scope has caused, so that it does not reach the caller's later work. */
    @Override
    public synchronized void close() {
        closed = true;
        if (interrupted) {
            Thread.interrupted();
        }
    }
}
