package io.locker.sharding;

import io.locker.api.OwnedShard;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;

/** The work on one shard, from its grant until it may be released. Thread-safe. */
abstract class ShardWork {
    private final OwnedShard shard;
    private final AtomicReference<State> state = new AtomicReference<>(State.QUEUED);
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
    private volatile boolean working;

    enum State {
        QUEUED,
        STARTED,
        REVOKED
    }

    ShardWork(OwnedShard shard) {
        this.shard = shard;
    }

    /** Lets another thread {@link #tryStart} the work. */
    abstract void schedule();

    /**
     * Tells work that has started to stop, without waiting. It is called at most once, and must lead to {@link #end}.
     */
    abstract void stop();

    /** Returns whether the work may start, which it may not after a revocation or a loss. */
    final boolean tryStart() {
        return shard.hold().isValid() && state.compareAndSet(State.QUEUED, State.STARTED);
    }

    /** Stops the work, or ends it at once if it has not started. */
    final void revoke() {
        State before = state.getAndSet(State.REVOKED);
        if (before == State.QUEUED) {
            end();
        } else if (before == State.STARTED) {
            stop();
        }
    }

    final void revokeUnlessStarted() {
        if (state.compareAndSet(State.QUEUED, State.REVOKED)) {
            end();
        }
    }

    /** Revokes the work without waiting for the work on any other shard. */
    void revokeAtOnce() {
        revoke();
    }

    /** Notes that no code of the program works on the shard any more. */
    final void end() {
        ended.complete(true);
    }

    final CompletableFuture<?> ended() {
        return ended;
    }

    final void setWorking(boolean working) {
        this.working = working;
    }

    final boolean isOwned() {
        return working && shard.hold().isValid();
    }

    final State state() {
        return Objects.requireNonNull(state.get());
    }

    final OwnedShard shard() {
        return shard;
    }
}
