package io.locker.spring.hold;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.api.Hold;
import io.locker.api.LockMode;
import io.locker.internal.holding.RunningCalls;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Consumer;

/**
 * A hold with all that need it: the nested calls and the transactions of one thread, and the futures that those calls
 * returned. The last of them releases it. Futures alone do not let the thread in again.
 */
public final class ReentrantHold {
    private final Hold hold;
    private final int permits;
    private final RunningCalls.Call call;
    private final Consumer<ReentrantHold> whenThreadLeaves;

    @GuardedBy("this")
    private int entries = 1;

    @GuardedBy("this")
    private final List<CompletableFuture<?>> futures = new ArrayList<>();

    public ReentrantHold(Hold hold, int permits, RunningCalls.Call call, Consumer<ReentrantHold> whenThreadLeaves) {
        this.call = call;
        this.permits = permits;
        this.hold = FixedModeHold.of(hold);
        this.whenThreadLeaves = whenThreadLeaves;
    }

    public Hold hold() {
        return hold;
    }

    public RunningCalls.Call call() {
        return call;
    }

    boolean isSemaphore() {
        return permits > 0;
    }

    /** Counts a nested call; false if another thread has just ended the last transaction. */
    synchronized boolean enterAgain(LockMode mode, int wantedPermits) {
        if (entries == 0) {
            return false;
        }
        if (wantedPermits > permits || (isSemaphore() && wantedPermits == 0)) {
            throw new IllegalStateException(
                    "A nested call must use the same semaphore, with no more permits than the thread holds. name="
                            + hold.name() + " held=" + permits + " wanted=" + wantedPermits);
        }
        if (!isSemaphore() && hold.mode() != mode && hold.mode() != LockMode.EXCLUSIVE && mode != LockMode.SHARED) {
            throw new IllegalStateException(
                    "The thread already holds the lock in a weaker mode, so waiting would deadlock. name=" + hold.name()
                            + " held=" + hold.mode() + " wanted=" + mode);
        }
        if ((isSemaphore() || hold.mode() != LockMode.SHARED)
                && !futures.stream().allMatch(Future::isDone)) {
            throw new IllegalStateException(
                    "The future of an earlier call is still using this thread's hold; wait for it to complete. name="
                            + hold.name());
        }
        hold.check();
        entries++;
        return true;
    }

    public synchronized void keepForTransaction() {
        entries++;
    }

    public synchronized void keepFor(CompletableFuture<?> future) {
        futures.add(future);
    }

    /** Ends a future; says whether the caller has to release. */
    @SuppressWarnings("CollectionUndefinedEquality") // identity is meant
    public synchronized boolean futureEnded(CompletableFuture<?> future) {
        futures.remove(future);
        return entries == 0 && futures.isEmpty();
    }

    /** Ends a call or a transaction, and releases if it was the last. */
    public void leave() {
        if (countDown()) {
            call.markAsEnded(); // before the next call can get the lock
            try (call) {
                hold.close();
            }
        }
    }

    /** Releases after the last future has ended. */
    public CompletableFuture<?> releaseAsync() {
        call.markAsEnded();
        return hold.releaseAsync().whenComplete((release, failure) -> call.close());
    }

    private synchronized boolean countDown() {
        if (--entries == 0) {
            if (!futures.isEmpty()) {
                call.detach();
            }
            whenThreadLeaves.accept(this);
        }
        return entries == 0 && futures.isEmpty();
    }
}
