package io.locker.spring.hold;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.api.Hold;
import io.locker.api.LockMode;
import io.locker.internal.framework.HoldUsers;
import io.locker.internal.framework.LockedRules;
import io.locker.internal.holding.RunningCalls;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Consumer;

/**
 * A hold with all that need it: the nested calls and the transactions of one thread, and the futures that those calls
 * returned. The last of them releases it. Futures alone do not let the thread in again.
 */
public final class ReentrantHold {
    private final HoldUsers users;
    private final Hold hold;
    private final int permits;
    private final RunningCalls.Call call;
    private final Consumer<ReentrantHold> whenThreadLeaves;

    /** How many of the users are transactions. */
    @GuardedBy("this")
    private int transactions;

    @GuardedBy("this")
    private boolean ofSubscriptions;

    @GuardedBy("this")
    private boolean usedByThread;

    @GuardedBy("this")
    private final List<CompletableFuture<?>> futures = new ArrayList<>();

    public ReentrantHold(Hold hold, int permits, RunningCalls.Call call, Consumer<ReentrantHold> whenThreadLeaves) {
        this.call = call;
        this.permits = permits;
        users = new HoldUsers(hold instanceof MethodHold view ? view.delegate() : hold, call);
        this.hold = new MethodHold(hold);
        this.whenThreadLeaves = whenThreadLeaves;
    }

    public Hold hold() {
        return hold;
    }

    RunningCalls.Call call() {
        return call;
    }

    public int permits() {
        return permits;
    }

    boolean isSemaphore() {
        return permits > 0;
    }

    /** Counts a nested call; false if another thread has just ended the last transaction. */
    synchronized boolean enterAgain(LockMode mode, int wantedPermits) {
        if (users.count() == 0) {
            return false;
        }
        if (wantedPermits > permits || (isSemaphore() && wantedPermits == 0)) {
            throw new IllegalStateException(
                    "A nested call must use the same semaphore, with no more permits than the thread holds. name="
                            + hold.name() + " held=" + permits + " wanted=" + wantedPermits);
        }
        if (!isSemaphore()) {
            users.checkMode(mode);
        }
        if (isUsedByFuture()) {
            throw new IllegalStateException(
                    "The future of an earlier call is still using this thread's hold; wait for it to complete. name="
                            + hold.name());
        }
        hold.check();
        ofSubscriptions = false;
        return users.enter();
    }

    private synchronized boolean isUsedByFuture() {
        return (isSemaphore() || hold.mode() != LockMode.SHARED)
                && !futures.stream().allMatch(Future::isDone);
    }

    /** Returns whether the thread is inside a blocking method that has this hold. */
    public synchronized boolean isInCall() {
        return users.count() > transactions;
    }

    /** Notes that a call uses the hold on its thread; says whether it is the first. */
    synchronized boolean markAsUsed() {
        boolean isFirst = !usedByThread;
        usedByThread = true;
        return isFirst;
    }

    /** Returns whether no blocking method has used this hold. */
    public synchronized boolean isOfSubscriptions() {
        return ofSubscriptions;
    }

    /** Makes a subscription the user of a new hold, in place of the call that is about to {@link #leave}. */
    public synchronized void passTo(CompletableFuture<?> subscription) {
        ofSubscriptions = true;
        call.detach();
        futures.add(subscription);
    }

    /** Takes a hold of subscriptions from its transactions if it is too weak; says whether the caller must release. */
    synchronized boolean giveWayTo(LockRequest request) {
        LockMode wanted = request.locked().mode();
        boolean isTooWeak =
                request.permits() > permits || (!isSemaphore() && LockedRules.isWeaker(hold.mode(), wanted));
        if (!isTooWeak || !ofSubscriptions || users.count() == 0 || isInCall()) {
            return false;
        }
        boolean isUnused = false;
        while (transactions > 0) {
            isUnused = countDownTransaction();
        }
        return isUnused;
    }

    /** Throws if the hold is lost, unless it has given way. */
    public synchronized void checkForTransaction() {
        if (transactions > 0) {
            hold.check();
        }
    }

    /** As {@link #keepFor}, but only if transactions keep the hold, and nothing uses it. */
    public synchronized boolean lendTo(CompletableFuture<?> future) {
        return users.count() > 0 && !isInCall() && !isUsedByFuture() && futures.add(future);
    }

    /** Completes when the futures that use the hold now have ended. */
    public synchronized CompletableFuture<Boolean> futuresEnded() {
        return CompletableFuture.allOf(futures.toArray(CompletableFuture<?>[]::new))
                .handle((results, failure) -> true);
    }

    /** Counts a transaction; false if the thread has left the hold. */
    public synchronized boolean keepForTransaction() {
        if (!users.enter()) {
            return false;
        }
        transactions++;
        return true;
    }

    public synchronized void keepFor(CompletableFuture<?> future) {
        futures.add(future);
    }

    /** Ends a future; says whether the caller has to release. */
    @SuppressWarnings("CollectionUndefinedEquality") // identity is meant
    public synchronized boolean futureEnded(CompletableFuture<?> future) {
        futures.remove(future);
        return users.count() == 0 && futures.isEmpty();
    }

    /** Ends a call, and releases the holds of which it was the last user. */
    public static void leave(Collection<ReentrantHold> holds) {
        release(holds.stream().filter(ReentrantHold::countDown).toList());
    }

    /** Ends a transaction, and releases the holds of which it was the last user. */
    public static void leaveTransaction(Collection<ReentrantHold> holds) {
        release(holds.stream().filter(ReentrantHold::countDownTransaction).toList());
    }

    private synchronized boolean countDownTransaction() {
        if (transactions == 0) {
            return false;
        }
        transactions--;
        return countDown();
    }

    private static void release(List<ReentrantHold> unused) {
        HoldUsers.release(unused.stream().map(held -> held.users).toList());
    }

    /** Releases holds whose last future has ended. */
    public static CompletableFuture<?> releaseAsync(List<ReentrantHold> unused) {
        return HoldUsers.releaseAsync(unused.stream().map(held -> held.users).toList());
    }

    private synchronized boolean countDown() {
        if (users.leave()) {
            if (!futures.isEmpty()) {
                call.detach();
            }
            whenThreadLeaves.accept(this);
        }
        return users.count() == 0 && futures.isEmpty();
    }
}
