package io.locker.rabbitmq;

import io.locker.internal.hosts.HostAddress;
import io.locker.spi.TimeSource;
import java.io.IOException;
import java.net.Socket;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The socket of one connection or attempt to connect, and when the broker last responded on it. Thread-safe.
 *
 * <p>A write of RabbitMQ's client can hang, so the socket is closed at the request timeout.
 */
final class RabbitSocket {
    private final HostAddress node;
    private final TimeSource time;
    private final Executor closer;
    private volatile @Nullable Socket socket;
    private volatile long progressAt;

    RabbitSocket(HostAddress node, TimeSource time, Executor closer) {
        this.node = node;
        this.time = time;
        this.closer = closer;
        progressAt = time.nanos();
    }

    HostAddress node() {
        return node;
    }

    void attach(Socket created) {
        socket = created;
        recordProgress();
    }

    void recordProgress() {
        progressAt = time.nanos();
    }

    boolean isSilentFor(long nanos) {
        return time.nanos() - progressAt >= nanos;
    }

    /** Closes the socket in the background, so that every call that waits for it fails. */
    void abort() {
        Socket current = socket;
        if (current != null) {
            closer.execute(() -> {
                try (current) {
                    current.setSoLinger(true, 0); // otherwise TLS waits for a blocked writer
                } catch (IOException e) {
                    // The socket is already closed.
                }
            });
        }
    }
}
