package io.locker.internal.concurrent;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/** Lets a caller see the failure of another thread as if the caller had done the work. */
public final class Futures {
    private Futures() {}

    /**
     * Waits for a result in spite of interrupts, and throws an unchecked failure unchanged.
     *
     * @throws CompletionException if the failure is a checked exception
     */
    public static <T extends @Nullable Object> T join(CompletableFuture<T> future) {
        try {
            return future.join();
        } catch (CompletionException e) {
            rethrowIfUnchecked(e.getCause());
            throw e;
        }
    }

    /** Throws the failure if it is an error or a runtime exception. */
    public static void rethrowIfUnchecked(@Nullable Throwable failure) {
        if (failure instanceof Error error) {
            throw error;
        }
        if (failure instanceof RuntimeException exception) {
            throw exception;
        }
    }
}
