package io.locker.client;

import io.locker.api.MultiHold;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/**
 * The future of an asynchronous multi-lock. If the program cancels or fails it, the acquire gives its locks back before
 * any stage runs or any waiting thread wakes. Otherwise an actor that asked again at once would wait for its own holds,
 * which counts as a deadlock.
 */
final class PendingMultiHold extends CompletableFuture<MultiHold> {
    private final MultiAcquire acquire;
    private final AtomicBoolean decided = new AtomicBoolean();

    PendingMultiHold(MultiAcquire acquire) {
        this.acquire = acquire;
    }

    /** Returns whether the result of the acquire may complete this future; false if the program is ending it. */
    boolean acceptResult() {
        return decided.compareAndSet(false, true);
    }

    @Override
    public boolean cancel(boolean mayInterrupt) {
        return endWithoutHolds(() -> super.cancel(mayInterrupt));
    }

    @Override
    public boolean completeExceptionally(Throwable failure) {
        Objects.requireNonNull(failure, "failure");
        return endWithoutHolds(() -> super.completeExceptionally(failure));
    }

    private boolean endWithoutHolds(BooleanSupplier completion) {
        if (decided.compareAndSet(false, true)) {
            acquire.cancel();
            return completion.getAsBoolean();
        }
        boolean ended = completion.getAsBoolean();
        if (ended) {
            acquire.cancel(); // the program may have overtaken the delivery of the holds
        }
        return ended;
    }
}
