package io.locker.driver;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.api.LockName;
import io.locker.internal.concurrent.Throttle;
import io.locker.protocol.BackendRequest;
import io.locker.protocol.BackendResponse;
import io.locker.protocol.ClaimUpdate;
import io.locker.protocol.LockOperation;
import io.locker.spi.TimeSource;
import io.locker.statemachine.ClaimId;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A backend in which one state machine has all claims of the client, whatever their locks. This class passes operations
 * to the state machine, dispatches its updates, and runs its timer.
 */
abstract class LockTableAdapter implements BackendAdapter, ClaimDriver {
    /** Claims share a log entry or a write to the connection, so only the work that a failure wastes sets a limit. */
    private static final int MAX_TRIES = 1_024;

    private final ClientContext client;
    private final TimeSource time;
    private final CombiningMutex guard = new CombiningMutex(this::dispatchResults);
    private final Map<ClaimId, ClaimHandle> handles = new HashMap<>();
    private final Throttle failureWarnings = new Throttle();
    private final Throttle tokenWarnings = new Throttle();
    private final AtomicInteger waitingHeartbeats = new AtomicInteger();
    private final AtomicBoolean urgentWorkScheduled = new AtomicBoolean();
    private boolean closed;
    private TimeSource.@Nullable Timer timer;
    private long timerAt;
    private volatile @Nullable RequestFailure lastFailure;

    LockTableAdapter(ClientContext client) {
        this.client = client;
        time = client.time();
    }

    /** Hands an operation to the state machine. */
    abstract void applyOperation(LockName name, LockOperation operation);

    /** Ends all claims of a session in the state machine. */
    abstract void endSession(String session, Function<LockName, LockException> why);

    /** Takes the updates from the state machine. */
    abstract List<ClaimUpdate> updates();

    /** Dispatches the state machine's responses to pending requests. */
    abstract void dispatchResponses();

    abstract void failPendingRequests(LockException why);

    /** Returns when the state machine must run again. */
    abstract long due();

    /** Takes the state machine's warning about fallen tokens; null if there is none. */
    abstract @Nullable String takeWarning();

    /** When the backend last responded to a request of this client. Called under the mutex. */
    abstract long respondedAt();

    /** Does all I/O that is due, on this thread. */
    abstract void work();

    /** Sends a session's request, and waits for the response. */
    abstract BackendResponse exchange(BackendRequest request, SessionDriver session, Duration timeout);

    @Override
    public final BackendResponse send(BackendRequest request, SessionDriver session) {
        if (!(request instanceof BackendRequest.Heartbeat heartbeat)) {
            return exchange(request, session, client.requestTimeout());
        }
        waitingHeartbeats.incrementAndGet();
        try {
            return exchange(request, session, heartbeat.timeout());
        } finally {
            waitingHeartbeats.decrementAndGet();
        }
    }

    @Override
    public final int maxTries() {
        return MAX_TRIES;
    }

    @Override
    public final void driveAll(List<ClaimHandle> claims, BooleanSupplier satisfied, BooleanSupplier late) {
        drive(satisfied, late);
    }

    @Override
    public final void driveLater() {
        client.threads().request(this::work);
    }

    /**
     * Waits for a heartbeat's response. A response to an earlier request shows that the connection is only slow, and
     * restarts the timeout once.
     */
    final boolean awaitHeartbeat(CompletableFuture<?> response, long deadline, long timeout) {
        return time.await(deadline, response) || time.await(guarded(this::respondedAt) + timeout, response);
    }

    /** Records the failure of a request, which explains the timeouts that follow. */
    final void recordFailure(LockException why) {
        lastFailure = new RequestFailure(why, now());
    }

    @Override
    public final @Nullable LockException failureSince(long since) {
        return RequestFailure.since(lastFailure, since);
    }

    /** Logs a failure of background work, which no caller may see, at a bounded rate. */
    final void warn(String sentence, LockException why) {
        warn(failureWarnings, sentence + " detail=" + why.getMessage());
    }

    private void warn(Throttle throttle, @Nullable String message) {
        if (message != null && !client.isClosed() && throttle.tryAcquire(now())) {
            client.threads()
                    .log(() -> System.getLogger("io.locker.client.Backend").log(Level.WARNING, message));
        }
    }

    final ClientContext client() {
        return client;
    }

    final long now() {
        return time.nanos();
    }

    final TimeSource time() {
        return time;
    }

    /** Requires the mutex. */
    final boolean isClosed() {
        return closed;
    }

    /** Runs an action on the state machine under the mutex, and dispatches the results. */
    final <T> T guarded(Supplier<T> act) {
        return guard.with(act);
    }

    /** Does the same for an action without a result. */
    final void guarded(Runnable act) {
        guard.with(act);
    }

    private void dispatchResults() {
        for (ClaimUpdate update : updates()) {
            ClaimHandle handle = handles.get(update.id());
            if (handle != null && handle.dispatch(update)) {
                handles.remove(update.id());
            }
        }
        dispatchResponses();
        if (closed) {
            failPendingRequests(new BackendUnavailableException("The client is closed.", null));
        }
        warn(tokenWarnings, takeWarning());
    }

    /** Sets the timer for the next due work. */
    final void scheduleNext() {
        guarded(() -> {
            long due = due();
            if (!closed && (timer == null || due - timerAt < 0)) {
                if (timer != null) {
                    timer.cancel();
                }
                timerAt = due;
                timer = time.at(due, this::onTimer);
            }
        });
    }

    /** Does not wait for the guard: the timer's thread also serves the heartbeats of all clients. */
    private void onTimer() {
        guard.post(() -> timer = null);
        if (waitingHeartbeats.get() == 0) {
            driveLater();
        } else if (!urgentWorkScheduled.getAndSet(true)) {
            // The threads for requests may all be blocked.
            client.threads().heartbeat(() -> {
                urgentWorkScheduled.set(false);
                work();
            });
        }
    }

    /** Stops all further work, and fails the pending requests and all later ones. */
    final void stop() {
        guarded(() -> {
            closed = true;
            if (timer != null) {
                timer.cancel();
            }
        });
    }

    @Override
    public void sessionEnded(SessionDriver session, Function<LockName, LockException> why) {
        guarded(() -> {
            endSession(session.id(), why);
        });
    }

    @Override
    public final ClaimHandle want(
            LockName name, SessionDriver session, LockOperation operation, BiConsumer<ClaimHandle, ClaimUpdate> turn) {
        ClaimHandle handle = new ClaimHandle(operation.id(), name, this, session, turn);
        guard.post(() -> {
            handles.put(operation.id(), handle);
            applyOrFail(handle, operation);
            if (session.isOver()) {
                endSession(
                        session.id(),
                        lock -> new BackendUnavailableException(
                                "The session ended before the claim was sent; acquire again. name=" + lock.value()
                                        + " session=" + session.id(),
                                null));
            } else if (client.isClosed() && !handle.isAnswered()) {
                applyOrFail(handle, new LockOperation.Withdraw(operation.id()));
            }
        });
        return handle;
    }

    /** Submits an operation that belongs to no session. */
    final ClaimHandle wantWithoutSession(
            LockName name, LockOperation operation, BiConsumer<ClaimHandle, ClaimUpdate> turn) {
        ClaimHandle handle = new ClaimHandle(operation.id(), name, this, null, turn);
        guarded(() -> {
            handles.put(operation.id(), handle);
            applyOrFail(handle, operation);
        });
        return handle;
    }

    @Override
    public final void want(LockOperation operation) {
        guard.post(() -> {
            ClaimHandle handle = handles.get(operation.id());
            if (handle != null && handle.admit(operation)) {
                applyOrFail(handle, operation);
            }
        });
    }

    /** Submits an operation. A failure goes to the claim's owner, not to the thread that holds the mutex. */
    private void applyOrFail(ClaimHandle handle, LockOperation operation) {
        try {
            applyOperation(handle.name(), operation);
        } catch (RuntimeException e) {
            LockException why = client.bugs().unavailable(operation.getClass().getSimpleName(), e);
            if (handle.dispatch(new ClaimUpdate.Failed(operation.id(), why))) {
                handles.remove(operation.id());
            }
        }
    }

    @Override
    public final void withdrawUnlessAnswered(ClaimHandle handle, boolean timeIsUp) {
        guarded(() -> {
            if (!handle.isAnswered()) {
                applyOperation(handle.name(), new LockOperation.Withdraw(handle.id(), timeIsUp));
            }
        });
        driveLater();
    }

    @Override
    public final void forget(ClaimHandle handle) {
        guarded(() -> handles.remove(handle.id(), handle));
    }

    @Override
    public final void awaitDelivery() {
        guarded(() -> {});
    }

    @Override
    public final void leave(SessionDriver session, long giveUpAt) {
        // Ending the session frees all its claims.
    }

    @Override
    public boolean hasClaimsOf(SessionDriver session) {
        return guarded(() -> handles.values().stream().anyMatch(handle -> handle.belongsTo(session)));
    }

    @Override
    public final List<ClaimHandle> claimsOf(SessionDriver session) {
        return guarded(() -> handles.values().stream()
                .filter(handle -> handle.belongsTo(session))
                .toList());
    }
}
