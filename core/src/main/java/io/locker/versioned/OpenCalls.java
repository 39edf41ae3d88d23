package io.locker.versioned;

import io.locker.api.BackendUnavailableException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/** The calls in progress that may leave a key for a closing client to delete. This class is thread-safe. */
final class OpenCalls {
    private final AtomicInteger count = new AtomicInteger();
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
    private volatile boolean closed;

    /** Runs a call, unless the client is closed. */
    <T> T run(Supplier<T> call) {
        count.incrementAndGet();
        try {
            requireOpen();
            return call.get();
        } finally {
            if (count.decrementAndGet() == 0 && closed) {
                ended.complete(true);
            }
        }
    }

    void requireOpen() {
        if (closed) {
            throw new BackendUnavailableException("The client is closed.", null);
        }
    }

    /** Refuses further calls, and returns a future that completes when the present ones have ended. */
    CompletableFuture<Boolean> close() {
        closed = true;
        if (count.get() == 0) {
            ended.complete(true);
        }
        return ended;
    }
}
