package io.locker.client;

import io.locker.api.AcquireOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.DistributedLock;
import io.locker.api.DistributedSemaphore;
import io.locker.api.Election;
import io.locker.api.Hold;
import io.locker.api.LockException;
import io.locker.api.LockInfo;
import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.api.LockObserver;
import io.locker.api.Loss;
import io.locker.api.MultiLock;
import io.locker.api.NotPermittedException;
import io.locker.api.OutcomeUnknownException;
import io.locker.merging.MergePointRegistry;
import io.locker.protocol.ClaimUpdate;
import io.locker.protocol.LockOperation;
import io.locker.replica.ParticipantSettings;
import io.locker.service.ServiceConnector;
import io.locker.spi.Capabilities;
import io.locker.spi.Capability;
import io.locker.spi.PartitionedLog;
import io.locker.spi.StoreBackend;
import io.locker.spi.TimeSource;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.ClaimOrigin;
import io.locker.statemachine.Demand;
import io.locker.views.LockElection;
import io.locker.views.OrderedMultiLock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** A client of one backend: its sessions and its threads, and what can be asked of them. */
public final class LockClient implements AutoCloseable {
    private final Settings settings;
    private final ClientThreads threads = new ClientThreads();
    private final SessionPool sessions = new SessionPool(this);
    private final PartitionRouter places;
    private final KeptLocks keptLocks;
    private final Set<AcquireAttempt> pollingAttempts = ConcurrentHashMap.newKeySet();
    private final LocalDeadlockDetector actorWaits = new LocalDeadlockDetector();
    private final ClaimReporter reporter = new ClaimReporter(this);
    private final AtomicLong breaks = new AtomicLong();
    private final AtomicBoolean closed = new AtomicBoolean();
    private final AtomicReference<@Nullable MergePointRegistry> mergePoints = new AtomicReference<>();

    /**
     * How a client works.
     *
     * @param lease the lease of holds that do not say otherwise
     * @param requestTimeout how long a call waits for the backend at most
     * @param holder who the client is, as shown to others
     * @param time the clock and the timers
     * @param keepsLocks whether it keeps locks that it takes again and again
     */
    public record Settings(
            Duration lease, Duration requestTimeout, String holder, TimeSource time, boolean keepsLocks) {}

    /**
     * Makes a client of a store. No I/O.
     *
     * @param store the store, closed together with the client
     * @param settings how to work
     */
    public LockClient(StoreBackend store, Settings settings) {
        this.settings = settings;
        places = new PartitionRouter(this, store, List.of(new StoreAdapter(this, store)));
        keptLocks = new KeptLocks(this, settings.keepsLocks());
    }

    /**
     * Makes a client of a log in partitions. No I/O.
     *
     * @param log the log, closed together with the client
     * @param settings how to work
     */
    public LockClient(PartitionedLog log, Settings settings) {
        this.settings = settings;
        places = new PartitionRouter(
                this,
                log,
                log.partitions().stream()
                        .map(one -> new LogAdapter(this, one, ParticipantSettings.of(SessionPool.newId())))
                        .toList());
        keptLocks = new KeptLocks(this, settings.keepsLocks());
    }

    /**
     * Makes a client of a lock service. No I/O.
     *
     * @param service the service, closed together with the client
     * @param settings how to work
     */
    public LockClient(ServiceConnector service, Settings settings) {
        this.settings = settings;
        ParticipantSettings figures = ParticipantSettings.of(SessionPool.newId());
        places = new PartitionRouter(this, service, List.of(new ServiceAdapter(this, service, figures)));
        keptLocks = new KeptLocks(this, settings.keepsLocks());
    }

    TimeSource time() {
        return settings.time();
    }

    Duration lease() {
        return settings.lease();
    }

    Duration requestTimeout() {
        return settings.requestTimeout();
    }

    String holder() {
        return settings.holder();
    }

    BackendAdapter adapterOf(LockName name) {
        return places.of(name);
    }

    ClientThreads threads() {
        return threads;
    }

    SessionPool sessions() {
        return sessions;
    }

    KeptLocks keptLocks() {
        return keptLocks;
    }

    ClaimReporter reporter() {
        return reporter;
    }

    /**
     * Reports the claims that begin from now on. No I/O.
     *
     * @param observer to whom
     */
    public void addObserver(LockObserver observer) {
        reporter.add(observer);
    }

    /** Who waits for whom in this client. */
    LocalDeadlockDetector actorWaits() {
        return actorWaits;
    }

    /** The actor of claims for which this client looks for circles of waiting; empty if the backend does so itself. */
    String actorHere(AcquireOptions options) {
        String actor = options.actor();
        return actor.isEmpty() || capabilities().has(Capability.DEADLOCK_SEARCH) ? "" : actor;
    }

    /** Those who poll and are between two looks: nobody else knows of them meanwhile. */
    Set<AcquireAttempt> pollingAttempts() {
        return pollingAttempts;
    }

    /** What those are told who wait when the client is closed. */
    static BackendUnavailableException closedMeanwhile(LockName name) {
        return new BackendUnavailableException(
                "The client was closed while the claim waited. name=" + name.value(), null);
    }

    boolean isClosed() {
        return closed.get();
    }

    /**
     * Returns a lock. No I/O.
     *
     * @param name its name
     * @param mode in which mode to take it
     * @return its description
     */
    public DistributedLock lock(LockName name, LockMode mode) {
        return new ClientLock(this, name, mode);
    }

    /**
     * Returns a semaphore. No I/O.
     *
     * @param name its name
     * @param limit how many permits there are
     * @return its description
     */
    public DistributedSemaphore semaphore(LockName name, int limit) {
        return new ClientSemaphore(this, name, limit);
    }

    /**
     * Returns several locks that are taken together. No I/O.
     *
     * @param names at least one
     * @return their description
     */
    public MultiLock all(List<LockName> names) {
        return places.all(names);
    }

    /**
     * Returns an election. No I/O.
     *
     * @param name its name, which is that of its lock
     * @return its description
     */
    public Election election(LockName name) {
        requireShared("No election can be held", name);
        ClientLock lock = new ClientLock(this, name, LockMode.UPDATE);
        return new LockElection(
                lock,
                lock::awaitTurn,
                new LockElection.Settings(time(), capabilities().lookAgain(), lease(), requestTimeout()));
    }

    /**
     * Returns the merge points of this client. No I/O.
     *
     * @param name the name for which they are wanted
     * @return where to make them
     */
    public MergePointRegistry mergePoints(LockName name) {
        requireQueue("No work can be merged", name);
        MergePointRegistry present = mergePoints.get();
        if (present == null) {
            mergePoints.compareAndSet(
                    null, new MergePointRegistry(new ClientWorkClaimSender(this), SessionPool.newId()));
            present = Objects.requireNonNull(mergePoints.get());
        }
        return present;
    }

    /** Several locks that are taken one after the other. */
    MultiLock inOrder(List<LockName> names) {
        return new OrderedMultiLock(names, name -> lock(name, LockMode.EXCLUSIVE), time());
    }

    /**
     * Lists names.
     *
     * @param prefix what they begin with
     * @param after only greater ones
     * @param limit how many at most
     * @return the names, sorted
     */
    public List<LockName> names(String prefix, String after, int limit) {
        if (limit < 1) {
            throw new IllegalArgumentException("A page has at least one name. limit=" + limit);
        }
        UnicodeValidation.whole("prefix", prefix);
        UnicodeValidation.whole("after", after);
        refuseIfClosed("");
        return places.names(prefix, after, limit);
    }

    /**
     * Returns what the backend can do.
     *
     * @return its capabilities
     */
    public Capabilities capabilities() {
        return places.capabilities();
    }

    /** What is asked of a closed client is refused, whatever the closed store would say. */
    void refuseIfClosed(String fields) {
        if (isClosed()) {
            throw new IllegalStateException("The client is closed." + fields);
        }
    }

    /** Refuses what needs a clock that all clients share. */
    void requireTime(String what, LockName name) {
        require(Capability.STORE_TIME, what, "has no time of its own", name);
    }

    void requireShared(String what, LockName name) {
        require(Capability.SHARED, what, "has exclusive locks only", name);
    }

    void requireQueue(String what, LockName name) {
        require(Capability.FIFO, what, "keeps no queue", name);
    }

    private void require(Capability needed, String what, String lack, LockName name) {
        if (!capabilities().has(needed)) {
            throw new NotPermittedException(
                    what + ", for this backend " + lack + ". name=" + name.value() + " missing=" + needed, null);
        }
    }

    LockInfo inspect(LockName name) {
        refuseIfClosed(" name=" + name.value());
        try {
            return adapterOf(name).inspect(name);
        } catch (LockException e) {
            refuseIfClosed(" name=" + name.value());
            throw LockFailureTranslator.about("name=" + name.value(), e);
        }
    }

    /**
     * Looks at several locks.
     *
     * @param names the locks
     * @return what is seen of each, in the same order
     */
    public List<LockInfo> inspectAll(List<LockName> names) {
        refuseIfClosed("");
        return !names.isEmpty() && adapterOf(names.get(0)) instanceof StoreAdapter store
                ? store.inspectAll(names)
                : names.stream().map(this::inspect).toList();
    }

    /** Nobody waits for the answer: during an outage that would take the threads which reconnect and retry. */
    void releaseInBackground(ClientHold hold) {
        threads().request(() -> hold.endBy(Runnable::run));
    }

    LockInfo breakHolds(LockName name, String reason) {
        LockInfo before = inspect(name);
        if (before.holders().stream().anyMatch(RecallingTryAcquire::mayBeUnused)
                && (recall(name) || hasPassedOn(name, before))) {
            return before;
        }
        BackendAdapter adapter = adapterOf(name);
        SessionDriver session = sessions.open(adapter, lease());
        CompletableFuture<ClaimUpdate> done = new CompletableFuture<>();
        ClaimId id = new ClaimId("break", breaks.incrementAndGet());
        ClaimUpdateTracker handle = adapter.want(
                name, session, new LockOperation.BreakHolds(id, holder(), reason), (from, told) -> done.complete(told));
        ClaimUpdate update = TimedWaits.awaitUpdate(this, done, handle.driver());
        handle.driver().awaitDelivery(); // the same answer ends this client's own holds
        handle.driver().forget(handle);
        if (update instanceof ClaimUpdate.Failed failed) {
            throw LockFailureTranslator.about("name=" + name.value(), failed.why());
        }
        if (update == null) {
            throw new OutcomeUnknownException(
                    "The backend did not answer in time, and the lock may be broken later. name=" + name.value(), null);
        }
        return before;
    }

    /** During a recall the lock may go to an earlier waiter, and the break is not meant for that one. */
    private boolean hasPassedOn(LockName name, LockInfo before) {
        String keeper = before.holders().get(0).session();
        return inspect(name).holders().stream()
                .noneMatch(holder -> holder.isKept() && holder.session().equals(keeper));
    }

    /**
     * Ends the keeping of a lock before a break, so that the keeper begins no hold on the broken grant. Says whether
     * the lock came back, which leaves nothing to break.
     */
    private boolean recall(LockName name) {
        AcquireParameters briefly = new AcquireParameters(
                name,
                Demand.exclusive(),
                AcquireOptions.within(Duration.ofMillis(ClaimOrigin.RECALL_MILLIS)),
                LockOperation.WaitMode.QUEUE);
        try {
            Optional<ClientHold> hold =
                    AcquireAttempt.unobserved(this, briefly).start().join();
            hold.ifPresent(ClientHold::close);
            return hold.isPresent();
        } catch (LockException refused) {
            return false; // a user may have the right to break a lock, and not to take it
        }
    }

    /** Takes a lock if it is free now. */
    Optional<Hold> tryAcquire(AcquireAttempt acquiring) {
        return acquiring.start().join().map(LeakDetectingHold::of);
    }

    /** Starts an attempt on a thread of the client. */
    CompletableFuture<Hold> acquireAsync(AcquireAttempt acquiring) {
        CompletableFuture<Hold> promise = promise(acquiring);
        threads.requestOrRun(acquiring::start);
        return promise;
    }

    /** A future for the program to see: it is completed on the callback thread, and cancelling it ends the attempt. */
    CompletableFuture<Hold> promise(AcquireAttempt acquiring) {
        CompletableFuture<Hold> promise = new CompletableFuture<>() {
            @Override
            public boolean cancel(boolean mayInterrupt) {
                boolean cancelled = super.cancel(mayInterrupt);
                if (cancelled) {
                    acquiring.cancel();
                }
                return cancelled;
            }
        };
        Thread asking = Thread.currentThread();
        acquiring.whenDone(threads.callbacks(), (hold, failure) -> {
            if (failure != null) {
                promise.completeExceptionally(failure);
            } else if (hold.isEmpty()) {
                promise.completeExceptionally(TimedWaits.timeout(acquiring.seen()));
            } else if (!promise.complete(LeakDetectingHold.of(hold.get(), asking))) {
                hold.get().close();
            }
        });
        return promise;
    }

    /** The number that a ticket drew. */
    long number(AcquireAttempt acquiring) {
        try {
            return acquiring.ticketNumber().join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof TimeoutException
                    ? TimedWaits.timeout(acquiring.seen())
                    : LockFailureTranslator.of(acquiring.name(), e.getCause());
        }
    }

    @Override
    public void close() {
        if (!closed.compareAndSet(false, true)) {
            return;
        }
        pollingAttempts.forEach(AcquireAttempt::endWithClient);
        long closeBy = time().nanos() + requestTimeout().toNanos();
        MergePointRegistry merging = mergePoints.get();
        if (merging != null) {
            merging.close(closeBy);
        }
        List<SessionDriver> open = sessions.close();
        List<ClientHold> holds = new ArrayList<>();
        for (SessionDriver session : open) {
            holds.addAll(session.holds());
        }
        for (ClientHold hold : holds) {
            hold.lose(Loss.Reason.CLOSED, "");
        }
        // The end of the session would free these locks before their least time.
        List<ClientHold> lingering =
                holds.stream().filter(hold -> hold.lingerMicros() > 0).toList();
        lingering.forEach(hold -> hold.handle().release(hold.lingerMicros()));
        open.forEach(session -> session.adapter().leave(session, closeBy));
        lingering.forEach(hold -> hold.handle().awaitEnd(closeBy, time()));
        open.forEach(session -> session.adapter().sessionEnded(session, LockClient::closedMeanwhile));
        open.forEach(session -> session.close(closeBy));
        threads.close();
        places.close();
    }
}
