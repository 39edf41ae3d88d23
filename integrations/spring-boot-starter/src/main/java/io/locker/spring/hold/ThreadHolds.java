package io.locker.spring.hold;

import io.locker.api.Hold;
import io.locker.api.LockName;
import io.locker.internal.holding.HoldsByOwner;
import io.locker.internal.holding.MultiLockTerms.Wait;
import io.locker.internal.holding.RunningCalls;
import io.locker.spi.TimeSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The holds that each thread has acquired through an annotation, and the calls that a shutdown must await. */
public final class ThreadHolds {
    /** Not a {@link ThreadLocal}: the thread that ends a transaction or a deadlock removes the hold of another. */
    private final HoldsByOwner<ReentrantHold> holds =
            new HoldsByOwner<>(held -> held.hold().name());

    private final RunningCalls runningCalls = new RunningCalls(TimeSource.system());

    public List<ReentrantHold> of(Thread thread) {
        return holds.of(thread);
    }

    public @Nullable ReentrantHold find(Thread thread, LockName name) {
        return holds.named(thread, name).stream().findFirst().orElse(null);
    }

    /**
     * Notes that a call uses these locks on this thread, and returns whether any grant is new to the thread. A
     * scheduler or a subscription on another thread may have acquired it.
     */
    public boolean markAsUsed(List<Hold> ofCall) {
        boolean anyIsNew = false;
        for (Hold hold : ofCall) {
            ReentrantHold held = find(Thread.currentThread(), hold.name());
            anyIsNew |= held != null && held.markAsUsed();
        }
        return anyIsNew;
    }

    /** Enters the hold that this thread already has, or returns null. */
    public @Nullable ReentrantHold reenter(LockRequest request) {
        ReentrantHold held = find(Thread.currentThread(), request.name());
        return held != null && held.enterAgain(request.locked().mode(), request.permits()) ? held : null;
    }

    /**
     * Releases the weaker holds that a thread's transaction keeps only for subscriptions, because the request would
     * wait for them. The future does not fail.
     */
    public CompletableFuture<Boolean> makeWayFor(Thread thread, LockRequest request) {
        return ReentrantHold.releaseAsync(holds.named(thread, request.name()).stream()
                        .filter(held -> held.giveWayTo(request))
                        .toList())
                .handle((released, unanswered) -> true);
    }

    /** Acquires holds for this thread, and reports each wait. */
    public List<ReentrantHold> acquire(LockBatch batch, Consumer<Wait> waits) throws InterruptedException {
        Thread thread = Thread.currentThread();
        int permits = batch.first().permits();
        return DeadlockWatch.acquire(batch, of(thread), waits).stream()
                .map(hold -> add(thread, hold, permits))
                .toList();
    }

    /** Runs a body that can enter a hold which the caller has acquired, and will release. */
    public @Nullable Object lend(Hold hold, Body body) throws Throwable {
        ReentrantHold held = add(Thread.currentThread(), hold, 0);
        try {
            return body.run();
        } finally {
            holds.remove(Thread.currentThread(), held);
            held.call().close();
        }
    }

    /** Makes a hold that of a thread, as if a call of that thread had acquired it. */
    public ReentrantHold add(Thread thread, Hold hold, int permits) {
        ReentrantHold held = new ReentrantHold(
                hold, permits, runningCalls.begin(hold.name().value()), left -> holds.remove(thread, left));
        holds.addLast(thread, held);
        return held;
    }

    public RunningCalls runningCalls() {
        return runningCalls;
    }
}
