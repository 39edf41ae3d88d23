package io.locker.client;

import io.locker.api.AcquireOptions;
import io.locker.api.CandidateStatus;
import io.locker.api.DistributedJob;
import io.locker.api.DistributedLock;
import io.locker.api.DistributedSemaphore;
import io.locker.api.Election;
import io.locker.api.LockInfo;
import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.api.LockObserver;
import io.locker.api.LockStatus;
import io.locker.api.Loss;
import io.locker.api.MultiLock;
import io.locker.api.ShardGroup;
import io.locker.driver.CallDeadline;
import io.locker.driver.ClientContext;
import io.locker.driver.ClientSettings;
import io.locker.driver.DeadSessionWait;
import io.locker.driver.PartitionRouter;
import io.locker.driver.SessionDriver;
import io.locker.driver.SessionPool;
import io.locker.election.ElectionRuntime;
import io.locker.election.LockElection;
import io.locker.hold.ClaimWaits;
import io.locker.hold.ClientHold;
import io.locker.hold.HoldContext;
import io.locker.hold.LocalDeadlockDetector;
import io.locker.hold.LockFailureTranslator;
import io.locker.hold.UnicodeValidation;
import io.locker.internal.holding.HoldOrigin;
import io.locker.internal.holding.MultiLockTerms;
import io.locker.internal.work.InterruptSwitch;
import io.locker.jobs.LockJob;
import io.locker.jobs.history.JobBacklog;
import io.locker.merging.MergePointRegistry;
import io.locker.service.ServiceConnector;
import io.locker.sharding.LockShardGroup;
import io.locker.spi.Backend;
import io.locker.spi.Capabilities;
import io.locker.spi.PartitionedLog;
import io.locker.spi.StoreBackend;
import io.locker.views.JucLock;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A client of one backend, which owns the sessions and threads and creates the locks. */
public final class LockClient implements AutoCloseable {
    private final ClientContext context;
    private final SessionPool sessions;
    private final PartitionRouter router;
    private final ClientBackend backend;
    private final Duration quietPollInterval;
    private final HoldContext holds;
    private final ClaimReporter reporter;
    private final Acquirer acquirer;
    private final KeptLockSelector keptLocks;
    private final JobBacklog jobBacklog;
    private final ClientLock.Services lockServices;
    private final JucLock.Registry reentrantLocks = new JucLock.Registry();
    private final AtomicReference<@Nullable ElectionRuntime> elections = new AtomicReference<>();
    private final AtomicReference<@Nullable MergePointRegistry> mergePoints = new AtomicReference<>();

    /** Creates a client of a store, which is closed together with the client. No I/O. */
    public LockClient(StoreBackend store, ClientSettings settings) {
        this(store, settings, context -> new PartitionRouter(context, store));
    }

    /** Creates a client of a partitioned log, which is closed together with the client. No I/O. */
    public LockClient(PartitionedLog log, ClientSettings settings) {
        this(log, settings, context -> new PartitionRouter(context, log));
    }

    /** Creates a client of a lock service, which is closed together with the client. No I/O. */
    public LockClient(ServiceConnector service, ClientSettings settings) {
        this(service, settings, context -> new PartitionRouter(context, service));
    }

    private LockClient(Backend opened, ClientSettings settings, Function<ClientContext, PartitionRouter> routing) {
        context = new ClientContext(settings, opened.capabilities());
        jobBacklog = new JobBacklog(context.time(), context.threads().workers());
        sessions = new SessionPool(context);
        router = routing.apply(context);
        backend = new ClientBackend(context, opened, router, sessions, settings.firstCalls());
        quietPollInterval =
                opened instanceof StoreBackend store ? store.profile().quietPollInterval() : Duration.ZERO;
        keptLocks = new KeptLockSelector(context, settings.keepsLocks());
        reporter = new ClaimReporter(context);
        holds = new HoldContext(
                context,
                sessions,
                new HoldOrigin(
                        opened, backend::inspect, () -> reporter.notifyObservers(LockObserver::frozenTransactionEnded)),
                new LocalDeadlockDetector(),
                (name, grant) -> keptLocks.contended(name, grant.isKept()));
        boolean hasTable = router.any().hasLockTable();
        Set<AcquireAttempt> paused = ConcurrentHashMap.newKeySet();
        AcquireContext acquires = new AcquireContext(
                holds,
                backend,
                paused,
                hasTable ? null : new WaiterBacklog(context, paused),
                new TimeoutSnapshots(context.time()),
                hasTable ? 0 : context.capabilities().lookAgain().toNanos(),
                keptLocks::isInUse);
        acquirer =
                new Acquirer(acquires, new ClaimLimit(hasTable ? Integer.MAX_VALUE : settings.maxClaims()), reporter);
        lockServices = new ClientLock.Services(
                acquirer,
                keptLocks.isEnabled() ? new KeepingAcquirer(context, acquirer, reporter, keptLocks) : acquirer,
                backend,
                new HoldBreaker(context, backend, acquirer),
                context);
        if (opened instanceof InterruptSwitch.Store store && store.isClosedByInterrupt()) {
            context.turnOffInterruptOnLoss();
        }
        ClaimWaits.register(sessions);
    }

    /** Notes that opening the backend has reached it, so that a wait without a time limit outlasts any outage. */
    public void markReached() {
        backend.markReached();
    }

    ClientContext context() {
        return context;
    }

    Acquirer acquirer() {
        return acquirer;
    }

    /** For tests. */
    ClientBackend backend() {
        return backend;
    }

    /** For tests. */
    KeptLockSelector keptLocks() {
        return keptLocks;
    }

    /** Adds an observer of all claims that begin after this call, and of all candidates. No I/O. */
    public void addObserver(LockObserver observer) {
        reporter.add(observer);
        ElectionRuntime runtime = elections.get();
        if (runtime != null) {
            runtime.reportCandidates();
        }
    }

    /** Returns a lock that is acquired in the given mode. No I/O. */
    public DistributedLock lock(LockName name, LockMode mode) {
        return new ClientLock(lockServices, name, mode);
    }

    DistributedLock lockOfJob(LockName name) {
        return ClientLock.ofJob(lockServices, name);
    }

    /** Returns the re-entrant lock with the given name. No I/O. */
    public JucLock reentrantLock(LockName name, AcquireOptions options) {
        return reentrantLocks.viewOf(
                lock(name, LockMode.EXCLUSIVE),
                ClientLock.checkViewOptions(name, options),
                context.threads()::isCallbackThread);
    }

    /** Returns a semaphore with {@code limit} permits in total. No I/O. */
    public DistributedSemaphore semaphore(LockName name, int limit) {
        return new ClientSemaphore(acquirer, backend, name, limit);
    }

    /** Returns a multi-lock of at least one lock. A name given twice counts once. No I/O. */
    public MultiLock all(List<LockName> given) {
        if (given.isEmpty()) {
            throw new IllegalArgumentException("A multi-lock must have at least one name.");
        }
        List<LockName> names = given.stream()
                .distinct()
                .sorted(Comparator.comparing(LockName::value))
                .toList();
        return new ClientMultiLock(context, acquirer, names, MultiLockTerms.EXCLUSIVE);
    }

    /** Returns an election. No I/O. */
    public Election election(LockName name) {
        context.requireShared("Elections are not supported", name);
        if (elections.get() == null) {
            LockElection.Settings settings = new LockElection.Settings(
                    context.time(), observerInterval(), context.lease(), context.requestTimeout());
            elections.compareAndSet(
                    null,
                    new ElectionRuntime(
                            new ClientElectionLocks(context, backend, acquirer, reporter),
                            settings,
                            !router.any().hasLockTable()));
        }
        return Objects.requireNonNull(elections.get()).election(lock(name, LockMode.UPDATE));
    }

    /** Returns the status of each candidate that has not left. No I/O. */
    public List<CandidateStatus> candidates() {
        ElectionRuntime runtime = elections.get();
        return runtime == null ? List.of() : runtime.statuses();
    }

    /** An observer polls for as long as it exists, so it uses the slower interval of a store that has two. */
    private Duration observerInterval() {
        Duration usual = capabilities().lookAgain();
        return quietPollInterval.compareTo(usual) > 0 ? quietPollInterval : usual;
    }

    /** Returns a job. No I/O. */
    public DistributedJob job(LockName name) {
        return new LockJob(new ClientJobLocks(this, backend, jobBacklog), name, AcquireOptions.defaults());
    }

    /** Returns a shard group. No I/O. */
    public ShardGroup shards(LockName name, Collection<String> shards) {
        context.requireShared("Shard groups are not supported", name);
        return LockShardGroup.of(new ClientShardLocks(context, lockServices), name, shards);
    }

    /** Returns the merge points of this client. The name is reported if the backend cannot merge. No I/O. */
    public MergePointRegistry mergePoints(LockName name) {
        context.requireQueue("Merge points and single flights are not supported", name);
        return mergePoints();
    }

    /** Waits for pending merge operations and single flights, and refuses new ones. */
    public boolean drain(Duration timeout) throws InterruptedException {
        if (context.threads().isCallbackThread()) {
            throw new IllegalStateException(
                    "A callback must not call drain, because that would deadlock; use another thread.");
        }
        return mergePoints().drain(timeout);
    }

    private MergePointRegistry mergePoints() {
        MergePointRegistry present = mergePoints.get();
        if (present == null) {
            mergePoints.compareAndSet(
                    null, new MergePointRegistry(new ClientWorkClaimSender(holds, backend), SessionPool.newId()));
            present = Objects.requireNonNull(mergePoints.get());
        }
        return present;
    }

    /** Lists, sorted, at most {@code limit} names in use that have the prefix and are greater than {@code after}. */
    public List<LockName> names(String prefix, String after, int limit) {
        if (limit < 1) {
            throw new IllegalArgumentException("The page limit must be at least 1. limit=" + limit);
        }
        UnicodeValidation.whole("prefix", prefix);
        UnicodeValidation.whole("after", after);
        return backend.repeatIfCold(() -> router.names(prefix, after, limit));
    }

    public Capabilities capabilities() {
        return context.capabilities();
    }

    /** Returns the state of each lock, in the order of the names. */
    public List<LockInfo> inspectAll(List<LockName> names) {
        return backend.inspectAll(names);
    }

    /** Returns several locks with the liveness of their sessions, in the given order. */
    public List<LockStatus> statusOf(List<LockName> names) {
        return backend.statusOf(names);
    }

    /** Watches the sessions at the locks until each is known to be alive or dead; returns whether one was dead. */
    public boolean expireDeadSessions(List<LockName> names) throws InterruptedException {
        return new DeadSessionWait(context, router).run(names);
    }

    /** Passes the status of each lock with a prefix to an action, in the order of their names. */
    public void forEachStatus(String prefix, Consumer<LockStatus> action) {
        UnicodeValidation.whole("prefix", prefix);
        context.requireOpen();
        if (!router.any().listWithStatus(prefix, action)) {
            StatusListing.forEach(this, context.threads().workers(), prefix, action);
        }
        backend.markReached();
    }

    /** Ends idle sessions, and returns whether the client has closed its connections to a store. */
    public boolean suspend() {
        return context.isClosed()
                || ClientSuspension.suspend(sessions, router, context.policies().threadTime());
    }

    /** Closes the client, and leaves its sessions to expire. */
    public void abandon() {
        if (!context.markClosed()) {
            return;
        }
        List<SessionDriver> open = stopAcquiring(context.deadline());
        open.forEach(session -> session.adapter().abandon());
        open.forEach(SessionDriver::abandon);
        open.forEach(session -> session.adapter().sessionEnded(session, LockFailureTranslator::closedMeanwhile));
        context.threads().close();
        // Some backends end their sessions when they are closed.
        long lease = open.stream()
                .mapToLong(session -> session.lease().toNanos())
                .max()
                .orElse(0);
        router.close(closeBackend -> context.time()
                .at(
                        context.time().nanos() + lease,
                        () -> context.threads().workers().execute(closeBackend)));
    }

    /** Ends all that could make a new claim, and returns the open sessions. */
    private List<SessionDriver> stopAcquiring(CallDeadline releaseBy) {
        jobBacklog.close();
        keptLocks.close();
        acquirer.close();
        MergePointRegistry merging = mergePoints.get();
        if (merging != null) {
            merging.close(releaseBy.at());
        }
        return sessions.close();
    }

    @Override
    public void close() {
        if (!context.markClosed()) {
            return;
        }
        CallDeadline releaseBy = context.deadline();
        List<SessionDriver> open = stopAcquiring(releaseBy);
        List<ClientHold> held = open.stream().flatMap(ClientHold::of).toList();
        for (ClientHold hold : held) {
            if (!hold.heldGrant().work().isEmpty()) {
                hold.heldGrant().logLoss(false); // the next holder does not begin beside this work
            }
            hold.lose(Loss.Reason.CLOSED, "");
        }
        // Work that begins from now on finds its hold lost.
        if (held.stream().allMatch(hold -> hold.heldGrant().work().isEmpty())) {
            endSessions(open, held, releaseBy);
        } else {
            WorkAtClose.closeAfterWork(context, open, held, () -> endSessions(open, List.of(), context.deadline()));
        }
    }

    private void endSessions(List<SessionDriver> open, List<ClientHold> held, CallDeadline releaseBy) {
        // Ending the session would free these locks before their minimum hold time.
        List<ClientHold> lingering =
                held.stream().filter(hold -> hold.lingerMicros() > 0).toList();
        lingering.forEach(hold -> hold.handle().release(hold.lingerMicros()));
        open.forEach(session -> session.adapter().leave(session, releaseBy.at()));
        lingering.forEach(hold -> hold.handle().awaitEnd(releaseBy));
        open.forEach(session -> session.adapter().sessionEnded(session, LockFailureTranslator::closedMeanwhile));
        CallDeadline closeBy = context.deadline();
        open.forEach(session -> session.close(closeBy));
        context.threads().close();
        router.close();
    }
}
