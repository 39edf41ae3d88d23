package io.locker.driver;

import io.locker.api.LockException;
import io.locker.api.LockInfo;
import io.locker.api.LockName;
import io.locker.protocol.BackendRequest;
import io.locker.protocol.BackendResponse;
import io.locker.protocol.CarriedRecord;
import io.locker.protocol.ClaimUpdate;
import io.locker.protocol.LockOperation;
import io.locker.protocol.StoreLockClient;
import io.locker.spi.LockRecord;
import io.locker.spi.StoreSessions.WakeListener;
import io.locker.spi.TimeSource;
import io.locker.statemachine.Claim;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.Demand;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs one {@link StoreLockClient} on real threads.
 *
 * <p>At most one thread at a time sends requests for the lock. That is the caller's thread while its operation is
 * pending, so an uncontended lock needs no thread switch, and otherwise a thread of the client. Updates are dispatched
 * in order under the mutex, so their receivers must do no more than record them.
 *
 * <p>A process has at most one request in flight for each lock, and operations that arrive meanwhile go out together.
 * This bounds the load on the store, but a request that hangs delays that lock until it times out.
 */
final class StoreLockDriver implements ClaimDriver {
    static final WakeListener NO_LISTENER = new WakeListener() {
        @Override
        public void wake(LockName name) {}

        @Override
        public void gap() {}
    };

    private final StoreAdapter adapter;
    private final ClientContext client;
    private final TimeSource time;
    private final CombiningMutex mutex = new CombiningMutex(this::dispatchUpdates);
    private final StoreLockClient lockClient;
    private final Map<ClaimId, ClaimHandle> handles = new ConcurrentHashMap<>(1);
    private boolean requestInFlight;
    private boolean dropped;
    private boolean wanted;
    /** Whether the due poll is with the {@link BatchPoller}. */
    private boolean inBatch;
    /** Whether the last batch could not replace the due poll. */
    private boolean pollsAlone;
    /** Whether {@link IdleDrivers} will call {@link #onIdleCheck}. */
    private boolean awaitsIdleCheck;

    private @Nullable CompletableFuture<Boolean> answered;
    private @Nullable CompletableFuture<LockException> nextFailure;
    private TimeSource.@Nullable Timer timer;
    private long timerAt;
    private long recordReadAt;
    private volatile @Nullable RequestFailure lastFailure;
    private volatile @Nullable GrantPause pause;

    /** Whether an operation has a duration that will count from the store's time. */
    private volatile boolean needsStoreTime;

    StoreLockDriver(StoreAdapter adapter, LockName name) {
        this.adapter = adapter;
        client = adapter.client();
        time = client.time();
        lockClient = new StoreLockClient(
                name, adapter.lockSettings(), adapter.lingering(), adapter.tokenFloor(), time.nanos());
    }

    /** Submits an operation with the handle that receives its updates; returns false if this driver was dropped. */
    boolean want(LockOperation operation, ClaimHandle handle) {
        return mutex.with(() -> {
            if (!dropped) {
                wanted = true;
                handles.put(handle.id(), handle);
                lockClient.want(operation, time.nanos());
            }
            return !dropped;
        });
    }

    @Override
    public void want(LockOperation operation) {
        mutex.with(() -> submit(operation));
    }

    private void submit(LockOperation operation) {
        ClaimHandle handle = handles.get(operation.id());
        if (handle == null || handle.admit(operation)) {
            if ((operation instanceof LockOperation.Release release && release.lingerMicros() > 0)
                    || (operation instanceof LockOperation.Attach attach && attach.keepMicros() > 0)) {
                needsStoreTime = true;
            }
            lockClient.want(operation, time.nanos());
        }
    }

    @Override
    public void withdrawUnlessAnswered(ClaimHandle handle, boolean timeIsUp) {
        mutex.with(() -> {
            if (!handle.isAnswered()) {
                lockClient.want(new LockOperation.Withdraw(handle.id(), timeIsUp), time.nanos());
            }
        });
        driveLater();
    }

    void wake(String session) {
        mutex.with(() -> {
            if (!dropped) {
                lockClient.wake(session, time.nanos());
            }
        });
        driveLater();
    }

    /**
     * A grant in the record reaches its caller without a request. Does not wait for the mutex, because the timer's
     * thread repeats such wake-ups.
     */
    void wake(String session, CarriedRecord carried) {
        mutex.post(() -> {
            if (!dropped && lockClient.wake(session, carried, time.nanos())) {
                recordReadAt = time.nanos();
            }
        });
        if (mutex.isBusyOr(this::hasWork)) {
            driveLater();
        }
    }

    boolean knows(String session) {
        return mutex.with(() -> lockClient.knows(session));
    }

    /** Schedules the removal of dead sessions' claims. */
    void removeDeadClaims() {
        mutex.with(() -> {
            if (!dropped) {
                lockClient.removeDeadClaims(time.nanos());
            }
        });
        driveLater();
    }

    void sessionEnded(String session, LockException why) {
        mutex.with(() -> lockClient.sessionEnded(session, why));
        driveLater();
    }

    @Override
    public void awaitDelivery() {
        mutex.with(() -> {});
    }

    @Override
    public void forget(ClaimHandle handle) {
        handles.remove(handle.id(), handle);
    }

    /** Submits the withdrawals and releases of all claims of a session. No I/O. */
    void beginLeaving(SessionDriver session) {
        mutex.with(() -> {
            // Waiters first, or a released lock would be handed over to them.
            submitAll(session, false, LockOperation.Withdraw::new);
            submitAll(session, true, held -> new LockOperation.Release(held, 0));
            lockClient.stopDelaying();
        });
    }

    /**
     * Sends them, on this thread or on one that is already sending. Claims that remain at the deadline end with the
     * session.
     */
    void finishLeaving(long giveUpAt) {
        BooleanSupplier late = () -> time.nanos() - giveUpAt >= 0;
        drive(late);
        CompletableFuture<Boolean> answer = pendingResponse();
        while (answer != null && !late.getAsBoolean()) {
            time.await(giveUpAt, answer);
            drive(late);
            answer = pendingResponse();
        }
    }

    private void submitAll(SessionDriver session, boolean answered, Function<ClaimId, LockOperation> operation) {
        for (ClaimHandle handle : handles.values()) {
            if (handle.session() == session && handle.isAnswered() == answered) {
                submit(operation.apply(handle.id()));
            }
        }
    }

    /** Returns a future that completes when another thread's request has its response; null if none is in flight. */
    private @Nullable CompletableFuture<Boolean> pendingResponse() {
        return mutex.with(() -> {
            if (requestInFlight && answered == null) {
                answered = new CompletableFuture<>();
            }
            return answered;
        });
    }

    @Override
    public LockInfo others(ClaimHandle handle) {
        return mutex.with(
                () -> LockInfoFactory.without(handle.id(), lockClient.decoded(), time.nanos() - recordReadAt));
    }

    @Override
    public List<Claim> waitingWork(ClaimHandle holder) {
        return mutex.with(lockClient::waitingWork);
    }

    @Override
    public int position(ClaimHandle handle) {
        ClaimUpdate.Queued queued = handle.queuePosition();
        return queued == null ? 0 : queued.position();
    }

    @Override
    public void driveLater() {
        client.threads().request(() -> drive(() -> false));
    }

    /**
     * Sends requests on this thread until {@code satisfied}. If a response shows that another claim can be granted, as
     * when the next waiter has left, this thread makes that write before it returns: the process may exit right
     * afterwards.
     */
    @Override
    public void drive(BooleanSupplier satisfied, BooleanSupplier late) {
        boolean canGrant = false;
        while (true) {
            if ((!canGrant && satisfied.getAsBoolean()) || late.getAsBoolean()) {
                if (hasWork()) {
                    driveLater();
                }
                return;
            }
            BackendResponse failure = null;
            if (needsStoreTime) {
                failure = measureStoreTime();
                if (failure == null) {
                    continue; // the caller may no longer have the time for a request
                }
            }
            BackendRequest request = nextRequest();
            if (request == null) {
                return;
            }
            canGrant = onResponse(failure != null ? failure : adapter.send(request, NO_LISTENER)) && !canGrant;
        }
    }

    /**
     * Narrows the upper bound of the store's time, so that a duration does not end later than necessary. Returns null,
     * or the failure that the next request gets without being sent: its caller has already waited for the store.
     */
    private @Nullable BackendResponse measureStoreTime() {
        needsStoreTime = false;
        try {
            if (adapter.narrowTimeBounds()) {
                mutex.with(() -> boundStoreTime(time.nanos()));
            }
            return null;
        } catch (LockException e) {
            return new BackendResponse.Failed(e);
        }
    }

    /** Prepares for a request in a batch, and returns false if the store has failed. */
    boolean measureStoreTimeIfNeeded() {
        return !needsStoreTime || measureStoreTime() == null;
    }

    private void boundStoreTime(long now) {
        lockClient.boundStoreTime(adapter.lockSettings().profile().latestTime().orElse(0), now);
    }

    @Override
    public @Nullable LockException failureSince(long since) {
        return RequestFailure.since(lastFailure, since);
    }

    @Override
    public @Nullable LockException failureByPause(ClaimHandle handle, Demand demand) {
        GrantPause seen = pause;
        return seen == null ? null : seen.failureOf(handle.id(), demand, time.nanos());
    }

    @Override
    public CompletableFuture<ClaimUpdate> endOrOutage(ClaimHandle handle) {
        if (client.policies().retriesOutages()) {
            return handle.end();
        }
        return mutex.with(() -> {
            if (nextFailure == null) {
                nextFailure = new CompletableFuture<>();
            }
            CompletableFuture<ClaimUpdate> failed =
                    nextFailure.thenApply(why -> new ClaimUpdate.Failed(handle.id(), why));
            return handle.end().applyToEither(failed, Function.identity());
        });
    }

    private boolean hasWork() {
        return mutex.with(() -> !requestInFlight && !dropped && scheduleNext(time.nanos(), false));
    }

    /** Returns the request that the caller must now send, and whose response it must pass to {@link #onResponse}. */
    @Nullable
    BackendRequest nextRequest() {
        return mutex.with(() -> {
            if (requestInFlight || dropped || adapter.isAbandoned()) {
                return null;
            }
            long now = time.nanos();
            if (leavePollToBatch(now)) {
                return null;
            }
            pollsAlone = false;
            BackendRequest request = lockClient.next(now);
            requestInFlight = request != null;
            if (request == null) {
                dispatchUpdates(); // removes finished handles, so that an idle driver can be dropped
                scheduleNext(now, true);
            }
            return request;
        });
    }

    private boolean leavePollToBatch(long now) {
        if (pollsAlone || !lockClient.isOnlyPollDue(now)) {
            return false;
        }
        if (!inBatch && adapter.batchesPolls()) {
            inBatch = true;
            adapter.poller().submit(new BatchPoller.Poll(lockClient.name(), lockClient.blockers(), this));
        }
        return inBatch;
    }

    /** Receives the record from a batched poll, or null if the driver must poll by itself. */
    void onBatchPoll(@Nullable LockRecord record, long sentAt) {
        mutex.with(() -> {
            inBatch = false;
            pollsAlone = record == null || !lockClient.skipPollIfUnchanged(record, sentAt, time.nanos());
            if (!pollsAlone) {
                recordReadAt = time.nanos();
            }
        });
        if (hasWork()) {
            driveLater();
        }
    }

    boolean hasClaims() {
        return !handles.isEmpty();
    }

    Stream<ClaimHandle> claimsOf(SessionDriver session) {
        return handles.values().stream().filter(handle -> handle.belongsTo(session));
    }

    /** Passes a response to the protocol, and returns whether the next write would grant a claim. */
    boolean onResponse(BackendResponse response) {
        return mutex.with(() -> {
            long now = time.nanos();
            requestInFlight = false;
            if (answered != null) {
                answered.complete(true);
                answered = null;
            }
            if (response instanceof BackendResponse.Failed failed) {
                lastFailure = new RequestFailure(failed.why(), now);
                if (nextFailure != null) {
                    nextFailure.complete(failed.why());
                    nextFailure = null;
                }
            }
            lockClient.answer(response, now);
            if (response instanceof BackendResponse.CurrentRecord || response instanceof BackendResponse.Written) {
                recordReadAt = now;
                boundStoreTime(now);
                lockClient.checkHoldersIfAmong(adapter.deaths().sessions());
            }
            return lockClient.decoded().coming().hasOpenGrant();
        });
    }

    private void dispatchUpdates() {
        if (lockClient.decoded().record().isPaused()) {
            pause = new GrantPause(lockClient.decoded(), recordReadAt);
        } else if (pause != null) {
            pause = null;
        }
        for (ClaimUpdate update : lockClient.updates()) {
            ClaimHandle handle = handles.get(update.id());
            if (handle != null && handle.dispatch(update)) {
                handles.remove(update.id());
            }
        }
    }

    /**
     * Sets the timer for the next request. A driver without work has no timer, and is dropped now or soon.
     *
     * @param evenIfDue whether a request that is due now also gets a timer
     * @return whether a request is due now
     */
    private boolean scheduleNext(long now, boolean evenIfDue) {
        if (lockClient.hasWork(now)) {
            long due = lockClient.due(now);
            if (evenIfDue || due - now > 0) {
                setTimer(due);
            }
            return due - now <= 0;
        }
        if (handles.isEmpty() && !lockClient.hasRecordWorthKeeping(now)) {
            drop();
        } else {
            cancelTimer();
            if (!awaitsIdleCheck) {
                awaitsIdleCheck = true;
                adapter.idleDrivers().add(this);
            }
        }
        return false;
    }

    /** Drops this driver if it has been idle for long enough. */
    void onIdleCheck() {
        mutex.with(() -> {
            awaitsIdleCheck = false;
            long now = time.nanos();
            if (!dropped && !lockClient.hasWork(now)) {
                scheduleNext(now, true);
            }
        });
    }

    private void setTimer(long due) {
        if (timer == null || due - timerAt < 0) {
            cancelTimer();
            timerAt = due;
            timer = time.at(due, this::onTimer);
        }
    }

    private void cancelTimer() {
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
    }

    private void drop() {
        dropped = true;
        cancelTimer();
        adapter.drop(lockClient.name(), this);
    }

    /** Whether a caller has used the lock, and not only a wake-up or a sweep. Requires the mutex. */
    boolean wasWanted() {
        return wanted;
    }

    /** Stops sending requests. */
    void close() {
        mutex.with(this::drop);
    }

    /** Does not wait for the mutex: the timer's thread also serves the heartbeats of all clients. */
    private void onTimer() {
        mutex.post(() -> timer = null);
        driveLater();
    }
}
