package io.locker.driver;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.api.Loss;
import io.locker.protocol.BackendRequest;
import io.locker.protocol.BackendResponse;
import io.locker.protocol.SessionLifecycle;
import io.locker.spi.StoreSessions.NewSession;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** Runs one {@link SessionLifecycle} on real threads, and notifies its holds when the session is lost. */
public final class SessionDriver {
    private final ClientContext client;
    private final BackendAdapter adapter;
    private final TimeSource time;
    private final NewSession session;
    private final OutageLogger outages;
    private final ReentrantLock guard = new ReentrantLock();
    private final ReentrantLock opening = new ReentrantLock();
    private final SessionLifecycle keeper;
    private final Set<HoldListener> holds = ConcurrentHashMap.newKeySet();
    private final AtomicLong claims = new AtomicLong();
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
    private final AtomicBoolean noticing = new AtomicBoolean();
    private boolean busy;
    private boolean lossTold;
    private TimeSource.@Nullable Timer timer;
    private @Nullable LockException lastFailure;
    private volatile long deadline;

    SessionDriver(ClientContext client, BackendAdapter place, NewSession session, OutageLogger outages) {
        this.outages = outages;
        this.client = client;
        this.adapter = place;
        this.time = client.time();
        this.session = session;
        keeper = new SessionLifecycle(session, client.requestTimeout(), time.nanos());
        deadline = keeper.deadline();
    }

    public String id() {
        return session.id();
    }

    public Duration lease() {
        return session.timeToLive();
    }

    /** Returns the adapter to which this session's claims are sent. */
    public BackendAdapter adapter() {
        return adapter;
    }

    public long nextClaim() {
        return claims.incrementAndGet();
    }

    /** Returns the deadline of this session's holds, without blocking. */
    public long deadline() {
        return deadline;
    }

    public boolean isOver() {
        guard.lock();
        try {
            return keeper.phase() == SessionLifecycle.Phase.LOST || keeper.phase() == SessionLifecycle.Phase.CLOSED;
        } finally {
            guard.unlock();
        }
    }

    boolean isLossTold() {
        guard.lock();
        try {
            return lossTold;
        } finally {
            guard.unlock();
        }
    }

    /** Ensures that the backend has recorded the session, on the caller's thread. */
    void open() {
        if (phase() != SessionLifecycle.Phase.NEW) {
            return;
        }
        opening.lock();
        try {
            if (phase() == SessionLifecycle.Phase.NEW) {
                adapter.join();
                drive();
            }
        } catch (LockException e) {
            guarded(() -> lastFailure = e);
            outages.failed(e);
            throw e;
        } finally {
            guarded(this::endUnlessOpened);
            opening.unlock();
        }
        if (phase() != SessionLifecycle.Phase.ALIVE) {
            LockException why = lastFailure;
            throw new BackendUnavailableException(
                    "The client failed to open a session. holder=" + session.holder() + " detail="
                            + (why == null ? "none" : why.getMessage()),
                    why);
        }
    }

    /** Ends a session that failed to open, so that a waiting thread cannot open it after the client has dropped it. */
    private void endUnlessOpened() {
        if (keeper.phase() == SessionLifecycle.Phase.NEW) {
            keeper.close(time.nanos());
            rest();
        }
    }

    private void guarded(Runnable act) {
        guard.lock();
        try {
            act.run();
        } finally {
            guard.unlock();
        }
    }

    private SessionLifecycle.Phase phase() {
        guard.lock();
        try {
            return keeper.phase();
        } finally {
            guard.unlock();
        }
    }

    public void add(HoldListener hold) {
        holds.add(hold);
    }

    public void remove(HoldListener hold) {
        holds.remove(hold);
    }

    public Set<HoldListener> holds() {
        return holds;
    }

    /** Returns the reason for the loss if the deadline has passed, even if it is not yet reported; otherwise null. */
    public Loss.@Nullable Reason overdue() {
        guard.lock();
        try {
            keeper.checkDeadline(time.nanos());
            return keeper.phase() == SessionLifecycle.Phase.LOST ? keeper.lostBy() : null;
        } finally {
            guard.unlock();
        }
    }

    /** Handles the backend's report that the session has ended. */
    void toldOver() {
        guard.lock();
        try {
            keeper.toldOver(time.nanos());
            rest();
        } finally {
            guard.unlock();
        }
        tellLoss();
    }

    /** Checks now whether the deadline has passed, without waiting for the timer. */
    public void notice() {
        if (noticing.getAndSet(true)) {
            return; // a loop over isValid() must not start a thread each time
        }
        try {
            client.threads().heartbeat(() -> {
                noticing.set(false);
                drive();
            });
        } catch (RuntimeException | Error noThread) {
            noticing.set(false);
            throw noThread;
        }
    }

    /**
     * Sends the requests that are due, unless another thread is waiting for a response. A caller that has opened the
     * session leaves the heartbeats to the timer: on a slow backend one is always due, and it would never return.
     */
    private void drive() {
        BackendRequest request = take();
        while (request != null) {
            tellLoss(); // closing a lost session may hang, and its holders must not wait for that
            BackendResponse response = adapter.send(request, this);
            put(response);
            if (response instanceof BackendResponse.Failed failed) {
                outages.failed(failed.why());
            } else {
                outages.succeeded();
            }
            boolean opened = request instanceof BackendRequest.OpenSession && phase() == SessionLifecycle.Phase.ALIVE;
            request = opened || response instanceof BackendResponse.Failed ? null : take();
        }
        tellLoss();
    }

    private @Nullable BackendRequest take() {
        guard.lock();
        try {
            BackendRequest request = keeper.next(time.nanos());
            busy = busy || request != null;
            rest();
            return request;
        } finally {
            guard.unlock();
        }
    }

    private void put(BackendResponse response) {
        guard.lock();
        try {
            busy = false;
            if (response instanceof BackendResponse.Failed failed) {
                lastFailure = failed.why();
            }
            keeper.answer(response, time.nanos());
            rest();
        } finally {
            guard.unlock();
        }
    }

    private void rest() {
        deadline = keeper.deadline();
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
        if (keeper.isEnded()) {
            ended.complete(true);
        } else if (keeper.phase() != SessionLifecycle.Phase.NEW) {
            timer = time.at(keeper.due(time.nanos()), this::timeHasCome);
        }
    }

    /**
     * Runs on the timer's thread. It checks the deadline even while a request hangs, and must not wait for that
     * request.
     */
    private void timeHasCome() {
        boolean hangs;
        guard.lock();
        try {
            hangs = busy;
            if (hangs) {
                BackendRequest unused = take(); // none while one is under way, and the guard keeps it so
            }
        } finally {
            guard.unlock();
        }
        if (hangs) {
            tellLoss();
        } else {
            notice();
        }
    }

    private void tellLoss() {
        guard.lock();
        try {
            if (lossTold || keeper.phase() != SessionLifecycle.Phase.LOST) {
                return;
            }
            lossTold = true;
        } finally {
            guard.unlock();
        }
        String detail = lastFailure == null ? "" : String.valueOf(lastFailure.getMessage());
        for (HoldListener hold : holds) {
            hold.lose(keeper.lostBy(), detail);
        }
        LockException failure = lastFailure;
        adapter.sessionEnded(
                this,
                name -> new BackendUnavailableException(
                        "The session ended while the claim was waiting, so it lost its place in the queue; acquire"
                                + " again to rejoin the queue. name=" + name.value() + " session=" + id() + " reason="
                                + keeper.lostBy() + (detail.isEmpty() ? "" : " detail=" + detail),
                        failure));
    }

    /**
     * Ends the session, and waits until the backend has recorded that. If a heartbeat is in flight, the thread that
     * awaits its response closes the session. If the backend cannot be reached in time, the session ends when its lease
     * expires.
     */
    public void close(CallDeadline closeBy) {
        markClosed();
        if (closeBy.isTooLateToSend()) {
            notice();
        } else {
            drive();
        }
        boolean unused = closeBy.await(ended);
    }

    /** Ends an idle session, without waiting for a heartbeat that is in flight. */
    void closeIdle() {
        markClosed();
        drive();
    }

    private void markClosed() {
        guard.lock();
        try {
            keeper.close(time.nanos());
            deadline = keeper.deadline();
        } finally {
            guard.unlock();
        }
        for (HoldListener hold : holds) {
            hold.lose(Loss.Reason.CLOSED, "");
        }
    }
}
