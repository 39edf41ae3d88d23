package io.locker.driver;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LimitReachedException;
import io.locker.api.LockException;
import io.locker.api.Loss;
import io.locker.protocol.BackendRequest;
import io.locker.protocol.BackendResponse;
import io.locker.protocol.SessionLifecycle;
import io.locker.protocol.SessionLifecycle.Phase;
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
    private final ReentrantLock mutex = new ReentrantLock();
    private final ReentrantLock opening = new ReentrantLock();
    private final SessionLifecycle lifecycle;
    private final Set<HoldListener> holds = ConcurrentHashMap.newKeySet();
    private final AtomicLong claims = new AtomicLong();
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
    private final AtomicBoolean checkScheduled = new AtomicBoolean();
    private final AtomicBoolean lossReported = new AtomicBoolean();
    private boolean busy;
    private TimeSource.@Nullable Timer timer;
    private volatile @Nullable LockException lastFailure;

    // Copies of the lifecycle's state, so that an acquire and a hold read them without the mutex.
    private volatile long deadline;
    private volatile Phase phase = Phase.NEW;

    SessionDriver(ClientContext client, BackendAdapter adapter, NewSession session, OutageLogger outages) {
        this.outages = outages;
        this.client = client;
        this.adapter = adapter;
        this.time = client.time();
        this.session = session;
        lifecycle = new SessionLifecycle(session, client.requestTimeout(), time.nanos());
        deadline = lifecycle.deadline();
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
        Phase current = phase;
        return current == Phase.LOST || current == Phase.CLOSED;
    }

    /** Returns whether the session is open and its deadline has not passed, without blocking. */
    boolean isAlive() {
        return phase == Phase.ALIVE && deadline - time.nanos() > 0;
    }

    /** Returns whether a lost session has nothing left to tell its claims or the backend. */
    boolean isLossSettled() {
        return lossReported.get() && ended.isDone();
    }

    /** Ensures that the backend has recorded the session, on the caller's thread. */
    void open() {
        if (phase != Phase.NEW) {
            return;
        }
        opening.lock();
        try {
            if (phase == Phase.NEW) {
                adapter.join();
                drive();
                startExtraHeartbeats();
            }
        } catch (LockException e) {
            lastFailure = e;
            outages.failed(e);
            throw e;
        } finally {
            locked(this::endUnlessOpened);
            opening.unlock();
        }
        if (phase != Phase.ALIVE) {
            LockException why = lastFailure;
            String message = "The client failed to open a session. holder=" + session.holder() + " detail="
                    + (why == null ? "none" : why.getMessage());
            throw why instanceof LimitReachedException
                    ? new LimitReachedException(message)
                    : new BackendUnavailableException(message, why);
        }
    }

    private void startExtraHeartbeats() {
        if (phase == Phase.ALIVE && lifecycle.interval() > ExtraHeartbeats.INTERVAL && adapter.watchesHeartbeats()) {
            ExtraHeartbeats extra = new ExtraHeartbeats(client, this);
            extra.schedule();
            CompletableFuture<?> _ = ended.thenRun(extra::cancel);
        }
    }

    /** Sends a heartbeat before it is due, on the caller's thread, unless one is in flight. */
    void sendExtraHeartbeat() {
        locked(lifecycle::requestExtraHeartbeat);
        drive();
    }

    /** Ends a session that failed to open, so that a waiting thread cannot open it after the client has dropped it. */
    private void endUnlessOpened() {
        if (lifecycle.phase() == Phase.NEW) {
            lifecycle.close(time.nanos());
            reschedule();
        }
    }

    /** Runs an action under the mutex, and then publishes the lifecycle's state. */
    private void locked(Runnable act) {
        mutex.lock();
        try {
            act.run();
        } finally {
            publish();
            mutex.unlock();
        }
    }

    private void publish() {
        deadline = lifecycle.deadline();
        phase = lifecycle.phase();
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
    public Loss.@Nullable Reason lossReason() {
        locked(() -> lifecycle.checkDeadline(time.nanos()));
        return phase == Phase.LOST ? lifecycle.lostBy() : null; // the reason never changes after the loss
    }

    /** Handles the backend's report that the session has ended. */
    void endedAtBackend() {
        locked(() -> {
            lifecycle.endedAtBackend(time.nanos());
            reschedule();
        });
        reportLoss();
    }

    /** Checks now whether the deadline has passed, without waiting for the timer. */
    public void triggerDeadlineCheck() {
        if (checkScheduled.getAndSet(true)) {
            return; // a loop over isValid() must not start a thread each time
        }
        try {
            client.threads().heartbeat(() -> {
                checkScheduled.set(false);
                drive();
            });
        } catch (RuntimeException | Error noThread) {
            checkScheduled.set(false);
            throw noThread;
        }
    }

    /**
     * Sends the requests that are due, unless another thread is waiting for a response. A caller that has opened the
     * session leaves the heartbeats to the timer: on a slow backend one is always due, and it would never return.
     */
    private void drive() {
        BackendRequest request = nextRequest();
        while (request != null) {
            reportLoss(); // closing a lost session may hang, and its holders must not wait for that
            BackendResponse response = adapter.send(request, this);
            onResponse(response);
            if (response instanceof BackendResponse.Failed failed) {
                outages.failed(failed.why());
            } else {
                outages.succeeded();
            }
            boolean opened = request instanceof BackendRequest.OpenSession && phase == Phase.ALIVE;
            request = opened || response instanceof BackendResponse.Failed ? null : nextRequest();
        }
        reportLoss();
    }

    private @Nullable BackendRequest nextRequest() {
        mutex.lock();
        try {
            BackendRequest request = lifecycle.next(time.nanos());
            busy = busy || request != null;
            reschedule();
            return request;
        } finally {
            mutex.unlock();
        }
    }

    private void onResponse(BackendResponse response) {
        locked(() -> {
            busy = false;
            if (response instanceof BackendResponse.Failed failed) {
                lastFailure = failed.why();
            }
            lifecycle.answer(response, time.nanos());
            reschedule();
        });
    }

    private void reschedule() {
        publish();
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
        if (lifecycle.isEnded()) {
            ended.complete(true);
        } else if (lifecycle.phase() != Phase.NEW) {
            timer = time.at(lifecycle.due(time.nanos()), this::onTimer);
        }
    }

    /**
     * Runs on the timer's thread. It checks the deadline even while a request hangs, and must not wait for that
     * request.
     */
    private void onTimer() {
        boolean hangs;
        mutex.lock();
        try {
            hangs = busy;
            if (hangs) {
                nextRequest(); // none while one is under way, and the mutex keeps it so
            }
        } finally {
            mutex.unlock();
        }
        if (hangs) {
            reportLoss();
        } else {
            triggerDeadlineCheck();
        }
    }

    private void reportLoss() {
        if (phase != Phase.LOST || lossReported.getAndSet(true)) {
            return;
        }
        String detail = lastFailure == null ? "" : String.valueOf(lastFailure.getMessage());
        for (HoldListener hold : holds) {
            hold.lose(lifecycle.lostBy(), detail);
        }
        LockException failure = lastFailure;
        adapter.sessionEnded(
                this,
                name -> new BackendUnavailableException(
                        "The session ended while the claim was waiting, so it lost its place in the queue; acquire"
                                + " again to rejoin the queue. name=" + name.value() + " session=" + id() + " reason="
                                + lifecycle.lostBy() + (detail.isEmpty() ? "" : " detail=" + detail),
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
            triggerDeadlineCheck();
        } else {
            drive();
        }
        closeBy.await(ended);
    }

    /** Ends the session without telling the backend, where it expires with its lease. */
    public void abandon() {
        locked(() -> {
            lifecycle.abandon(time.nanos());
            reschedule();
        });
        markClosed();
    }

    /** Gives a lost session its last attempts to close, in the background. */
    void finishClosing() {
        locked(() -> {
            if (lifecycle.phase() == Phase.LOST) {
                lifecycle.close(time.nanos());
                reschedule();
            }
        });
    }

    /** Waits for a last attempt to close a lost session, so that it sends no request afterwards. */
    void stopClosing() {
        if (phase == Phase.LOST && !ended.isDone()) {
            CallDeadline closeBy = client.deadline();
            locked(() -> lifecycle.closeOnce(time.nanos()));
            drive();
            if (!closeBy.await(ended)) {
                abandon();
            }
        }
    }

    /** Ends an idle session, without waiting for a heartbeat that is in flight. */
    void closeIdle() {
        markClosed();
        drive();
    }

    private void markClosed() {
        locked(() -> lifecycle.close(time.nanos()));
        for (HoldListener hold : holds) {
            hold.lose(Loss.Reason.CLOSED, "");
        }
    }
}
