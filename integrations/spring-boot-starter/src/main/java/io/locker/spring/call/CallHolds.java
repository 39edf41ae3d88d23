package io.locker.spring.call;

import io.locker.api.Hold;
import io.locker.api.LockLostException;
import io.locker.api.LockName;
import io.locker.spring.hold.LockBatch;
import io.locker.spring.hold.LockRequest;
import io.locker.spring.hold.PoolDeadlocks;
import io.locker.spring.hold.ReentrantHold;
import io.locker.spring.hold.ThreadHolds;
import io.locker.spring.hold.Turns;
import io.locker.spring.jpa.EntityRules;
import io.locker.spring.jpa.PersistenceContexts;
import io.locker.spring.method.LockedMethod;
import io.locker.spring.transaction.CallersTransaction;
import io.locker.spring.transaction.ThreadTransaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** The locks of one {@link BlockingCall}: waits for them, and sees to it that the wait does not block the database. */
public final class CallHolds {
    private final LockedMethod method;
    private final List<LockRequest> requests;
    private final ThreadHolds threadHolds;
    private final PoolDeadlocks poolDeadlocks;
    private final long start = System.nanoTime();
    private final List<ReentrantHold> entered = new ArrayList<>();
    private @Nullable LockName awaited;
    private PoolDeadlocks.@Nullable ConnectingHolder connecting;

    /** The holds that this call acquired rather than re-entered. */
    private final List<Hold> own = new ArrayList<>();

    /** What the persistence contexts contained at the grant, if that came before argument binding. */
    private @Nullable Set<Object> loadedBeforeBinding;

    private @Nullable Exception failureBeforeBinding;

    /** Whether data may have been read under the locks, so that the call must not release and acquire them again. */
    private boolean inUse;

    /** Whether this is the first call on its thread under one of the grants. */
    private boolean hasNewGrant;

    CallHolds(LockedMethod method, List<LockRequest> requests, ThreadHolds threadHolds, PoolDeadlocks poolDeadlocks) {
        this.method = method;
        this.requests = requests;
        this.threadHolds = threadHolds;
        this.poolDeadlocks = poolDeadlocks;
    }

    public LockedMethod method() {
        return method;
    }

    List<ReentrantHold> entered() {
        return entered;
    }

    List<Hold> holds() {
        return entered.stream().map(ReentrantHold::hold).toList();
    }

    public boolean isComplete() {
        return entered.size() == requests.size();
    }

    /** Returns whether the thread did not hold all of the locks before. */
    boolean acquiredAny() {
        return !own.isEmpty();
    }

    /** Returns what is left of the call's wait time; null if it has none. */
    @Nullable
    Duration waitTimeLeft() {
        return requests.isEmpty() ? null : requests.getFirst().waitTimeLeft(start);
    }

    /** Returns the lock whose wait has failed, or null. */
    @Nullable
    LockName awaited() {
        return awaited;
    }

    /**
     * Enters the locks of a web handler. A failure is kept for the call, because a fallback needs the bound arguments.
     *
     * @param needsConnection whether to take open-in-view's connection now, while the call can still give way
     */
    public void enterBeforeBinding(boolean needsConnection) {
        try {
            enterAll();
            if (needsConnection) {
                connect();
            } else {
                connectIfContended();
            }
            enterAgainIfReleased();
            inUse = true;
            loadedBeforeBinding = PersistenceContexts.contents();
        } catch (InterruptedException | RuntimeException e) {
            failureBeforeBinding = e;
        } finally {
            if (loadedBeforeBinding == null) {
                abandon();
            }
        }
    }

    /** Enters the locks, or else takes over the outcome of {@link #enterBeforeBinding}. */
    void enterUnlessTried() throws Exception {
        if (failureBeforeBinding != null) {
            throw failureBeforeBinding;
        }
        if (loadedBeforeBinding == null) {
            enterAll();
            return;
        }
        try {
            holds().forEach(Hold::check);
        } catch (RuntimeException lostDuringBinding) {
            abandon();
            throw lostDuringBinding;
        }
    }

    /** Releases the locks of a method that has not run, and so has not earned its {@code holdAtLeast}. */
    public void abandon() {
        try {
            dropMinimumHoldTimes();
        } finally {
            leaveAll();
        }
    }

    void dropMinimumHoldTimes() {
        if (!method.releasesAtOnce()) {
            own.forEach(CallHolds::dropMinimumHoldTime);
        }
    }

    public static void dropMinimumHoldTime(Hold hold) {
        try {
            hold.extend(Duration.ofMinutes(1), Duration.ZERO);
        } catch (LockLostException | IllegalStateException hasEnded) {
            // Only a live hold can be changed.
        }
    }

    EntityRules.Call describeCall(boolean olderTransaction) {
        // The guard may have waited for the commit of an earlier holder, which binding has not seen.
        Set<Object> older = loadedBeforeBinding == null || method.annotation().guard()
                ? PersistenceContexts.contents()
                : loadedBeforeBinding;
        return new EntityRules.Call(older, olderTransaction, !acquiredAny(), loadedBeforeBinding != null);
    }

    /** Enters all locks or none. All waits of the call share its wait time. */
    private void enterAll() throws InterruptedException {
        try {
            enterInTurn();
            if (entered.size() > 1) {
                holds().forEach(Hold::check);
            }
            hasNewGrant = threadHolds.markAsUsed(holds());
            clearCachesIfNewGrant();
        } catch (InterruptedException | RuntimeException | Error e) {
            leaveAll();
            throw e;
        }
    }

    void clearCachesIfNewGrant() {
        if (hasNewGrant) {
            CallersTransaction.clearCaches();
        }
    }

    void enterAgainIfReleased() throws InterruptedException {
        if (!isComplete()) {
            enterAll();
        }
    }

    /**
     * Re-enters the locks that the thread holds, and acquires the others together. A turn need not cover the method,
     * because no subscription shares the hold of a running call.
     */
    private void enterInTurn() throws InterruptedException {
        List<Turns.Turn> turns = new ArrayList<>();
        List<LockRequest> lacking = new ArrayList<>();
        boolean hasWaited = !own.isEmpty();
        try {
            for (LockRequest request : requests) {
                Turns.Turn turn = ThreadTransaction.queueOnThisThread(request);
                if (turn != null) {
                    turns.add(turn);
                    hasWaited |= !turn.begun().isDone();
                    await(turn, request.waitingSince(start));
                    threadHolds.makeWayFor(Thread.currentThread(), request).join();
                }
                ReentrantHold held = threadHolds.reenter(request);
                if (held == null) {
                    lacking.add(request);
                } else {
                    entered.add(held);
                }
            }
            if (!lacking.isEmpty()) {
                acquire(hasWaited ? LockBatch.of(lacking).waitingSince(start) : LockBatch.of(lacking));
            }
        } finally {
            turns.forEach(Turns.Turn::end);
        }
    }

    private void await(Turns.Turn turn, LockRequest request) throws InterruptedException {
        awaited = request.name();
        try {
            long nanos = request.options().waitAtMost().map(Duration::toNanos).orElse(Long.MAX_VALUE);
            turn.begun().get(nanos, TimeUnit.NANOSECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw request.missedTurn();
        }
        awaited = null;
    }

    private void acquire(LockBatch batch) throws InterruptedException {
        // A call that acquires its locks again does so in its own transaction, which has read nothing yet.
        if (own.isEmpty() && !method.suspendsTransaction()) {
            method.snapshotRule().inThreadTransaction().run();
        }
        boolean mayWait = batch.first().mayWait();
        if (mayWait && method.annotation().returnConnection()) {
            PersistenceContexts.returnIdleConnections();
        }
        boolean occupiesConnection = mayWait && isConnected();
        awaited = batch.first().name();
        List<ReentrantHold> acquired = threadHolds.acquire(batch, wait -> {
            awaited = wait.name();
            if (occupiesConnection) {
                poolDeadlocks.connectedThreadWaits(wait.name());
                CompletableFuture<?> _ =
                        wait.ended().thenRun(() -> poolDeadlocks.connectedThreadStopsWaiting(wait.name()));
            }
        });
        awaited = null;
        acquired.forEach(held -> own.add(held.hold()));
        entered.addAll(acquired);
        entered.sort(Comparator.comparing(held -> held.hold().name()));
    }

    private static boolean isConnected() {
        return CallersTransaction.isActive() || PersistenceContexts.isConnected();
    }

    void leaveAll() {
        ReentrantHold.leave(entered);
        entered.clear();
    }

    /**
     * Says that the thread is about to ask for its first connection. Until {@link #stopConnecting()}, the locks may be
     * released to end a deadlock with the pool. That happens at most once, and only to locks that this call acquired.
     */
    void startConnecting() {
        if (!inUse && own.size() == requests.size() && isComplete() && method.releasesAtOnce() && !isConnected()) {
            List<ReentrantHold> all = List.copyOf(entered);
            connecting = poolDeadlocks.connecting(names(), () -> ReentrantHold.leave(all));
        }
    }

    /** Afterwards, {@link #isComplete()} says whether the thread still has its locks. */
    void stopConnecting() {
        if (connecting != null && connecting.end()) {
            entered.clear();
        }
        connecting = null;
    }

    /** Takes open-in-view's connection ahead of a method without a transaction, if waiters compete for the pool. */
    void connectIfContended() {
        if (poolDeadlocks.hasConnectedWaiters(names())) {
            connect();
        }
    }

    /**
     * Explains a deadlock with the pool that Locker cannot end. The holder has begun its work, and a waiter's
     * connection may carry a tenant, so neither can give way.
     */
    public void warnIfStarvedByWaiters(Throwable failure) {
        if (poolDeadlocks.hasConnectedWaiters(names()) && PoolDeadlocks.isLackOfConnection(failure)) {
            method.warn("A @Locked method got no database connection while waiters for its lock"
                    + " occupied some. Take the lock before the caller's first query or transaction."
                    + " If the waiters have their connections only from open-in-view, and set no"
                    + " tenant on them, you can set returnConnection = true instead.");
        }
    }

    private void connect() {
        if (!isConnected()) {
            startConnecting();
            try {
                PersistenceContexts.connect();
            } finally {
                stopConnecting();
            }
        }
    }

    public List<LockName> names() {
        return requests.stream().map(LockRequest::name).toList();
    }
}
