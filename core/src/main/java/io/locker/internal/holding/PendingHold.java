package io.locker.internal.holding;

import io.locker.api.Hold;
import java.util.concurrent.CompletableFuture;

/** The future of an asynchronous acquire, which also tells a free lock from a busy one. */
public abstract class PendingHold extends CompletableFuture<Hold> {

    /**
     * Returns a future that completes when the claim has to wait, for another holder or for a retry, and never if the
     * first response ends the claim. It may complete under a mutex of the client, so its stages must not block.
     */
    public abstract CompletableFuture<?> waiting();
}
