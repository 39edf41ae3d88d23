package io.locker.merging;

import io.locker.api.LockInfo;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;

/** Lets a blocked caller run short actions on its own thread, so that an executor can capture that thread's context. */
final class CallerMailbox {

    private volatile CompletableFuture<Runnable> slot = new CompletableFuture<>();

    /** Hands an action to the caller, or runs it here if the caller is not waiting. */
    void post(Runnable action) {
        if (!slot.complete(action)) {
            action.run();
        }
    }

    /** Runs posted actions on the caller's thread until {@code done} completes. */
    void serveUntil(CompletableFuture<?> done, WorkClaimSender claims, Supplier<LockInfo> seen)
            throws InterruptedException, ExecutionException {
        try {
            while (!done.isDone()) {
                CompletableFuture<Runnable> next = slot;
                claims.await(CompletableFuture.anyOf(done, next), seen);
                if (next.isDone()) {
                    slot = new CompletableFuture<>();
                    next.join().run();
                }
            }
        } finally {
            if (!slot.complete(() -> {})) {
                claims.workers().execute(slot.join());
            }
        }
    }
}
