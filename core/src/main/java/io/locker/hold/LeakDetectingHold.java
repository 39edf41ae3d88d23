package io.locker.hold;

import io.locker.api.AcquireOptions;
import io.locker.api.FencingToken;
import io.locker.api.Hold;
import io.locker.api.LockMode;
import io.locker.api.Release;
import io.locker.internal.holding.BatchableHold;
import io.locker.internal.holding.ForwardingHold;
import java.lang.ref.Cleaner;
import java.lang.ref.Reference;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A hold that detects when the application discards it without releasing it. The client keeps no reference to it, so it
 * can detect that the program has dropped a hold without releasing it.
 *
 * <p>Methods that end the hold or may block for long keep this object reachable until they return.
 */
public final class LeakDetectingHold implements ForwardingHold, BatchableHold {
    private static final Cleaner FORGOTTEN = Cleaner.create();

    private final ClientHold hold;

    private LeakDetectingHold(ClientHold hold) {
        this.hold = hold;
    }

    /** Wraps a hold for the program; the current thread is the one that requested it. */
    public static LeakDetectingHold of(ClientHold hold) {
        return of(hold, Thread.currentThread());
    }

    /** Wraps a hold for the program, on behalf of the thread that requested it. */
    public static LeakDetectingHold of(ClientHold hold, Thread taker) {
        LeakDetectingHold owned = new LeakDetectingHold(hold);
        hold.ownedBy(taker, FORGOTTEN.register(owned, hold::forgotten));
        return owned;
    }

    /** Wraps a hold that the client had for itself, and gives it the token and the start time of its new holder. */
    public static LeakDetectingHold takeOver(ClientHold hold, FencingToken token, long takenAt, Thread taker) {
        hold.apply(state -> state.continueAs(token, takenAt));
        return of(hold, taker);
    }

    @Override
    public Hold delegate() {
        return hold;
    }

    @Override
    public void extend(Duration maxHold, Duration holdAtLeast) {
        hold.extend(maxHold, holdAtLeast);
    }

    @Override
    public Hold upgrade(AcquireOptions options) throws InterruptedException {
        try {
            return hold.upgrade(options);
        } finally {
            Reference.reachabilityFence(this);
        }
    }

    @Override
    public Optional<Hold> tryUpgrade() {
        try {
            return hold.tryUpgrade();
        } finally {
            Reference.reachabilityFence(this);
        }
    }

    @Override
    public Hold downgrade(LockMode mode) {
        try {
            return hold.downgrade(mode);
        } finally {
            Reference.reachabilityFence(this);
        }
    }

    @Override
    public Release release() {
        try {
            return hold.release();
        } finally {
            Reference.reachabilityFence(this);
        }
    }

    @Override
    public CompletableFuture<Release> releaseAsync() {
        try {
            return hold.releaseAsync();
        } finally {
            Reference.reachabilityFence(this);
        }
    }

    @Override
    public boolean hasSameClient(BatchableHold other) {
        return other instanceof LeakDetectingHold owned && owned.hold.client().equals(hold.client());
    }

    @Override
    public Release releaseBatch(List<BatchableHold> holds) {
        try {
            return BatchRelease.release(hold.client(), unwrapped(holds));
        } finally {
            Reference.reachabilityFence(holds);
        }
    }

    @Override
    public CompletableFuture<Release> releaseBatchAsync(List<BatchableHold> holds) {
        try {
            return BatchRelease.releaseAsync(hold.client(), unwrapped(holds));
        } finally {
            Reference.reachabilityFence(holds);
        }
    }

    private static List<ClientHold> unwrapped(List<BatchableHold> holds) {
        return holds.stream().map(owned -> ((LeakDetectingHold) owned).hold).toList();
    }

    @Override
    public void close() {
        try {
            hold.close();
        } finally {
            Reference.reachabilityFence(this);
        }
    }

    @Override
    public String toString() {
        return hold.toString();
    }
}
