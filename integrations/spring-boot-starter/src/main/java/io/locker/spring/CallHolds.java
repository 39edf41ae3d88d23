package io.locker.spring;

import io.locker.api.Hold;
import io.locker.api.LockName;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The locks of one {@link BlockingCall}: waits for them, and sees to it that the wait does not block the database. */
final class CallHolds {
    private final LockedMethod method;
    private final List<LockRequest> requests;
    private final CurrentHolds currentHolds;
    private final PoolDeadlocks poolDeadlocks;
    private final long start = System.nanoTime();
    private final List<ReentrantHold> entered = new ArrayList<>();
    private int acquired;
    private @Nullable LockName awaited;
    private PoolDeadlocks.@Nullable ConnectingHolder connecting;

    CallHolds(LockedMethod method, List<LockRequest> requests, CurrentHolds currentHolds, PoolDeadlocks poolDeadlocks) {
        this.method = method;
        this.requests = requests;
        this.currentHolds = currentHolds;
        this.poolDeadlocks = poolDeadlocks;
    }

    List<ReentrantHold> entered() {
        return entered;
    }

    List<Hold> holds() {
        return entered.stream().map(ReentrantHold::hold).toList();
    }

    boolean isComplete() {
        return entered.size() == requests.size();
    }

    /** Returns whether the thread did not hold all of the locks before. */
    boolean acquiredAny() {
        return acquired > 0;
    }

    /** Returns the lock whose wait has failed, or null. */
    @Nullable
    LockName awaited() {
        return awaited;
    }

    /** Enters all locks or none. All waits of the call share its wait time. */
    void enterAll() throws InterruptedException {
        try {
            for (LockRequest request : requests) {
                ReentrantHold held = currentHolds.reenter(request);
                entered.add(held != null ? held : acquire(acquired == 0 ? request : request.waitingSince(start)));
            }
            if (entered.size() > 1) {
                holds().forEach(Hold::check);
            }
        } catch (InterruptedException | RuntimeException | Error e) {
            leaveAll();
            throw e;
        }
    }

    private ReentrantHold acquire(LockRequest request) throws InterruptedException {
        boolean mayWait =
                request.options().waitAtMost().map(wait -> !wait.isZero()).orElse(true);
        if (mayWait && method.annotation().returnConnection()) {
            PersistenceContexts.returnIdleConnections();
        }
        boolean occupiesConnection = mayWait && isConnected();
        if (occupiesConnection) {
            poolDeadlocks.connectedThreadWaits(request.name());
        }
        try {
            awaited = request.name();
            ReentrantHold held = currentHolds.acquire(request);
            awaited = null;
            acquired++;
            return held;
        } finally {
            if (occupiesConnection) {
                poolDeadlocks.connectedThreadStopsWaiting(request.name());
            }
        }
    }

    private static boolean isConnected() {
        return CallersTransaction.isActive() || PersistenceContexts.isConnected();
    }

    void leaveAll() {
        entered.forEach(ReentrantHold::leave);
        entered.clear();
    }

    /**
     * Says that the thread is about to ask for its first connection. Until {@link #stopConnecting()}, the locks may be
     * released to end a deadlock with the pool. That happens at most once, and only to locks that this call acquired.
     */
    void startConnecting() {
        if (acquired == requests.size() && isComplete() && method.releasesAtOnce() && !isConnected()) {
            List<ReentrantHold> all = List.copyOf(entered);
            connecting = poolDeadlocks.connecting(names(), () -> all.forEach(ReentrantHold::leave));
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
        if (poolDeadlocks.hasConnectedWaiters(names()) && !isConnected()) {
            startConnecting();
            try {
                PersistenceContexts.connect();
            } finally {
                stopConnecting();
            }
        }
    }

    private List<LockName> names() {
        return requests.stream().map(LockRequest::name).toList();
    }
}
