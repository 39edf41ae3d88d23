package io.locker.internal.holding;

import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The future of an asynchronous acquire, which ends when the program completes the future in any way. The acquire gives
 * its locks back before any stage runs or any waiting thread wakes. Otherwise an actor that asked again at once would
 * wait for its own holds, which counts as a deadlock.
 *
 * @param <H> the hold of a single lock or of a multi-lock
 */
public final class PendingHold<H> extends CompletableFuture<H> {
    private final Runnable endAcquire;
    private final CompletableFuture<?> waiting;
    private final AtomicBoolean decided = new AtomicBoolean();

    /** Creates the future of an acquire that the given action ends, without I/O and however often it runs. */
    public PendingHold(Runnable endAcquire, CompletableFuture<?> waiting) {
        this.endAcquire = endAcquire;
        this.waiting = waiting;
        // For completeAsync and the obtrude methods, which bypass the methods below.
        CompletableFuture<?> _ = handle((_, _) -> decided.get() || endWithoutHolds(() -> true));
    }

    /**
     * Returns a future that completes when the claim of a single lock has to wait, for another holder or for a retry,
     * and never if the first response ends the claim. It may complete under a mutex of the client, so its stages must
     * not block.
     */
    public CompletableFuture<?> waiting() {
        return waiting;
    }

    /**
     * Completes this future for the acquire; returns false if the program has ended it, and will never see the holds.
     */
    public boolean deliver(Supplier<H> holds) {
        return decided.compareAndSet(false, true) && super.complete(holds.get());
    }

    /** Fails this future for the acquire, unless the program is ending it. */
    public void fail(Throwable failure) {
        if (decided.compareAndSet(false, true)) {
            super.completeExceptionally(failure);
        }
    }

    @Override
    public boolean complete(H substitute) {
        return endWithoutHolds(() -> super.complete(substitute));
    }

    @Override
    public boolean completeExceptionally(Throwable failure) {
        Objects.requireNonNull(failure, "failure");
        return endWithoutHolds(() -> super.completeExceptionally(failure));
    }

    @Override
    public boolean cancel(boolean mayInterrupt) {
        return endWithoutHolds(() -> super.cancel(mayInterrupt));
    }

    private boolean endWithoutHolds(BooleanSupplier completion) {
        if (decided.compareAndSet(false, true)) {
            endAcquire.run();
            return completion.getAsBoolean();
        }
        boolean ended = completion.getAsBoolean();
        if (ended) {
            endAcquire.run(); // the program may have overtaken the delivery of the holds
        }
        return ended;
    }
}
