package io.locker.nis.rpc;

import io.locker.internal.concurrent.Uninterruptibly;
import io.locker.spi.TimeSource;
import java.io.Closeable;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;

/** The time by which a call must end, on a monotonic clock. */
public record Deadline(TimeSource time, long atNanos) {

    /** Returns the deadline that is the given duration from now. */
    public static Deadline after(Duration timeout, TimeSource time) {
        return new Deadline(time, time.nanos() + timeout.toNanos());
    }

    /** Waits before the next poll. Returns false at once if that poll would come too late. */
    public boolean pause(long nanos) {
        long until = time.nanos() + nanos;
        if (until - atNanos >= 0) {
            return false;
        }
        Uninterruptibly.pauseUntil(time, until);
        return true;
    }

    /** Blocking work on a socket. */
    interface Io<T> {
        T run() throws IOException;
    }

    /**
     * Runs work on a socket, and closes the socket if the work fails or the deadline passes. A socket's own timeout
     * would not do: it covers no write, and begins anew with each byte.
     */
    <T> T enforce(Closeable socket, Io<T> work) throws IOException {
        TimeSource.Timer timer = time.at(atNanos, () -> closeQuietly(socket));
        try {
            return work.run();
        } catch (IOException e) {
            closeQuietly(socket);
            throw time.nanos() - atNanos >= 0 ? new SocketTimeoutException("No response arrived in time.") : e;
        } finally {
            timer.cancel();
        }
    }

    static void closeQuietly(Closeable socket) {
        try {
            socket.close();
        } catch (IOException _) {
            // The socket is never used again.
        }
    }
}
