package io.locker.jobs.history;

import io.locker.internal.concurrent.CallerTrace;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * A request that another thread sends while the caller sends its own, so that both take one round trip. A caller that
 * needs the result before that thread has begun sends the request itself. This class is thread-safe.
 */
public final class SideRequest<T> {
    private final Supplier<T> request;
    private final AtomicBoolean begun = new AtomicBoolean();
    private final CompletableFuture<T> result = new CompletableFuture<>();

    private SideRequest(Supplier<T> request) {
        this.request = request;
    }

    /** Starts a request that blocks for a limited time. Does not wait. */
    public static <T> SideRequest<T> start(JobClient client, Supplier<T> request) {
        SideRequest<T> side = new SideRequest<>(request);
        CallerTrace.on(client::runBeside).execute(side::sendOnce);
        return side;
    }

    private void sendOnce() {
        if (!begun.getAndSet(true)) {
            try {
                result.complete(request.get());
            } catch (RuntimeException | Error e) {
                result.completeExceptionally(e);
            }
        }
    }

    /** Returns the result, or throws what the request has thrown. May be called again after an interrupt. */
    public T await() throws InterruptedException {
        sendOnce();
        try {
            return result.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException failure) {
                throw failure;
            }
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw new IllegalStateException("Internal error: a request has thrown a checked exception.", e);
        }
    }

    /** Drops the request unless it has begun. The caller must not await it afterwards. */
    public void drop() {
        begun.set(true);
    }
}
