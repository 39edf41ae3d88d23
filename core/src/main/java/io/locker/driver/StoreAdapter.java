package io.locker.driver;

import io.locker.api.BackendUnavailableException;
import io.locker.api.Liveness;
import io.locker.api.LockException;
import io.locker.api.LockInfo;
import io.locker.api.LockName;
import io.locker.api.LockStatus;
import io.locker.api.NotPermittedException;
import io.locker.api.OutcomeUnknownException;
import io.locker.internal.store.BatchingStore;
import io.locker.internal.store.MeasuredClock;
import io.locker.internal.store.PauseSeekingStore;
import io.locker.internal.store.ValueSwap;
import io.locker.protocol.BackendRequest;
import io.locker.protocol.BackendResponse;
import io.locker.protocol.CarriedRecord;
import io.locker.protocol.ClaimUpdate;
import io.locker.protocol.DecodedRecord;
import io.locker.protocol.LingerDeadlines;
import io.locker.protocol.LockOperation;
import io.locker.protocol.StoreLockSettings;
import io.locker.protocol.TokenFloor;
import io.locker.spi.Capability;
import io.locker.spi.LockRecord;
import io.locker.spi.RecordListing;
import io.locker.spi.StoreBackend;
import io.locker.spi.StoreSessions.WakeListener;
import io.locker.spi.SwapResult;
import io.locker.spi.UncontendedRelease;
import io.locker.statemachine.StateMachineLimits;
import io.locker.statemachine.UnreadableDataException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** A store as a backend: one lock client for each lock in use. */
final class StoreAdapter implements BackendAdapter, SessionObserver {
    /** A closing client uses one thread per this many locks, up to a limit, because stores commit writes in groups. */
    private static final int LOCKS_PER_THREAD = 100;

    private static final int MOST_THREADS = 32;

    private static final int LOCKS_PER_READ = 250;

    /** A batch that fails within a quarter of the request timeout leaves time for single writes. */
    private static final int EARLY_FRACTION = 4;

    private final ClientContext client;
    private final StoreBackend store;
    private final AtomicBoolean sweeping = new AtomicBoolean();
    private final DeadSessionCleanup sweep;
    private final RevivedHoldSearch revivedHolds;
    private final Map<LockName, StoreLockDriver> drivers = new ConcurrentHashMap<>();
    private final LingerDeadlines lingering = new LingerDeadlines();
    private final TokenFloor tokenFloor;
    private final BatchPoller poller;
    private final StoreBatchSender batches;
    private final RecentDeaths deaths = new RecentDeaths();
    private final IdleDrivers idleDrivers;
    private final IdleStoreSuspender suspender;
    private final OutageLogger outages;

    private volatile StoreLockSettings lockSettings;

    /** When the store last applied a write while the client was closing. */
    private volatile long closeProgressAt;

    private volatile boolean abandoned;

    /** The open sessions, until all lock clients have heard of their end. */
    private final Set<SessionDriver> sessions = new CopyOnWriteArraySet<>();

    StoreAdapter(ClientContext client, StoreBackend store) {
        this.client = client;
        this.store = store;
        tokenFloor = new TokenFloor(store.hasGlobalRevisions());
        outages = new OutageLogger(client);
        poller = new BatchPoller(client, store);
        batches = new StoreBatchSender(this, store);
        closeProgressAt = client.time().nanos();
        sweep = new DeadSessionCleanup(this, store);
        revivedHolds = new RevivedHoldSearch(this, store);
        lockSettings = settingsFor(store);
        idleDrivers = new IdleDrivers(client, lockSettings.pace().keep());
        suspender = new IdleStoreSuspender(client, store, this::hasSessions);
        suspender.markUsed(); // opening the store may have connected it
    }

    private static StoreLockSettings settingsFor(StoreBackend store) {
        StoreLockSettings woken = StoreLockSettings.of(
                        store.capabilities().lookAgain().toNanos(),
                        StateMachineLimits.ofStore(store.capabilities().maxDocument()))
                .with(store.profile());
        boolean prompt =
                store.capabilities().has(Capability.PUSH) && !woken.profile().hasLateWakeUps();
        return prompt ? woken : woken.withoutWakeUps();
    }

    ClientContext client() {
        return client;
    }

    LingerDeadlines lingering() {
        return lingering;
    }

    TokenFloor tokenFloor() {
        return tokenFloor;
    }

    BatchPoller poller() {
        return poller;
    }

    RecentDeaths deaths() {
        return deaths;
    }

    IdleDrivers idleDrivers() {
        return idleDrivers;
    }

    boolean batchesPolls() {
        return drivers.size() > client.policies().maxUnbatchedLocks();
    }

    @Override
    public boolean hasClaimsOf(SessionDriver session) {
        return drivers.values().stream()
                .anyMatch(driver -> driver.claimsOf(session).findAny().isPresent());
    }

    @Override
    public List<ClaimHandle> claimsOf(SessionDriver session) {
        return drivers.values().stream()
                .flatMap(driver -> driver.claimsOf(session))
                .toList();
    }

    @Override
    public boolean hasLockTable() {
        return false;
    }

    boolean hasSessions() {
        return !sessions.isEmpty();
    }

    @Override
    public boolean suspendsWhenIdle() {
        return true;
    }

    @Override
    public boolean suspendIfIdle() {
        return suspender.suspendIfIdle();
    }

    StoreLockSettings lockSettings() {
        return lockSettings;
    }

    /** Returns false unless the store has a {@link MeasuredClock}, and its bounds are now narrow. */
    boolean narrowTimeBounds() {
        return store instanceof MeasuredClock clock && client.bugs().call("ReadClock", clock::narrowTimeBounds);
    }

    @Override
    public void join() {
        // A store needs no preparation.
    }

    @Override
    public BackendResponse send(BackendRequest request, SessionDriver session) {
        BackendResponse response = send(request, new WakeUpDispatcher(session.id(), session.lease()));
        if (request instanceof BackendRequest.OpenSession && response instanceof BackendResponse.Alive) {
            sessions.add(session);
        }
        return response;
    }

    /**
     * Sends what a state machine asks, and turns failures into answers. The listener is that of a session to be opened.
     */
    BackendResponse send(BackendRequest request, WakeListener listener) {
        suspender.markUsed();
        try {
            return answer(request, listener);
        } catch (RuntimeException | Error e) {
            return new BackendResponse.Failed(failureOf(request.getClass().getSimpleName(), e));
        }
    }

    /**
     * Sends a batch, and turns its failure into that of each write. If it was refused early, the writes are left out
     * instead, because one blocked or forbidden lock must not fail the others.
     */
    List<BatchingStore.Outcome> writeAll(BatchingStore batching, List<BatchingStore.Write> writes) {
        suspender.markUsed();
        long earlyUntil = client.time().nanos() + client.requestTimeout().toNanos() / EARLY_FRACTION;
        try {
            List<BatchingStore.Outcome> outcomes = batching.writeAll(writes);
            outcomes.stream()
                    .map(BatchingStore.Outcome::result)
                    .filter(Objects::nonNull)
                    .forEach(this::onWritten);
            return outcomes;
        } catch (RuntimeException | Error e) {
            LockException failure = failureOf("Write", e);
            boolean resend = failure.effect() == LockException.Effect.NOTHING_CHANGED
                    && client.time().nanos() - earlyUntil < 0;
            return Collections.nCopies(
                    writes.size(), resend ? BatchingStore.Outcome.LEFT_OUT : BatchingStore.Outcome.failed(failure));
        }
    }

    private void onWritten(SwapResult result) {
        if (result.applied() && client.isClosed()) {
            closeProgressAt = client.time().nanos();
        }
        outages.received(result.record());
    }

    private LockException failureOf(String request, Throwable thrown) {
        return thrown instanceof BackendUnavailableException
                        || thrown instanceof OutcomeUnknownException
                        || thrown instanceof NotPermittedException
                ? (LockException) thrown
                : client.bugs().unknownOutcome(request, thrown);
    }

    @Override
    public boolean isClaimed(LockName name) {
        StoreLockDriver driver = drivers.get(name);
        return driver != null && driver.hasClaims();
    }

    @Override
    public int maxTries() {
        return batches.maxTries();
    }

    @Override
    public void driveAll(List<ClaimHandle> claims, BooleanSupplier satisfied, BooleanSupplier late) {
        batches.drive(
                claims.stream().map(claim -> (StoreLockDriver) claim.driver()).toList(), late);
    }

    private BackendResponse answer(BackendRequest request, WakeListener listener) {
        if (request instanceof BackendRequest.Read read) {
            return current(store.read(read.name()));
        }
        if (request instanceof BackendRequest.Write write) {
            UncontendedRelease release = write.release();
            SwapResult result = release == null ? store.compareAndSet(write.swap()) : store.release(release);
            onWritten(result);
            return new BackendResponse.Written(result);
        }
        if (request instanceof BackendRequest.Heartbeat beat) {
            return new BackendResponse.Alive(store.sessions().beat(beat.session(), beat.timeout()));
        }
        if (request instanceof BackendRequest.OpenSession open) {
            store.sessions().open(open.session(), listener);
            lockSettings = settingsFor(store); // a store that connects late knows its limits only now
            return new BackendResponse.Alive(true);
        }
        if (request instanceof BackendRequest.CloseSession close) {
            store.sessions().close(close.session());
            return new BackendResponse.Alive(false);
        }
        return switch (request) {
            case BackendRequest.Post post -> current(store.post(post.name(), post.requests(), post.wake()));
            case BackendRequest.FindDeadSessions bury -> {
                Set<String> dead = Objects.requireNonNull(store.sessions().bury(bury.suspects()));
                deaths.onAnswer(bury.suspects(), dead);
                yield new BackendResponse.DeadSessions(dead);
            }
            case BackendRequest.Read _,
                    BackendRequest.Write _,
                    BackendRequest.Heartbeat _,
                    BackendRequest.OpenSession _,
                    BackendRequest.CloseSession _ -> throw new AssertionError(request);
        };
    }

    private BackendResponse current(LockRecord record) {
        outages.received(Objects.requireNonNull(record));
        return new BackendResponse.CurrentRecord(record);
    }

    /** Hands the wake-ups for a session to the lock clients. */
    private final class WakeUpDispatcher implements WakeListener {
        private final String session;
        private final Duration lease;

        WakeUpDispatcher(String session, Duration lease) {
            this.session = session;
            this.lease = lease;
        }

        @Override
        public void wake(LockName name) {
            if (!client.isClosed()) {
                driver(name).wake(session);
            }
        }

        @Override
        public void wake(LockName name, LockRecord written, boolean hasInbox) {
            if (!client.isClosed()) {
                driver(name).wake(session, new CarriedRecord(written, hasInbox));
            }
        }

        @Override
        public void wakeBeforeInbox(LockName name, LockRecord written) {
            if (!client.isClosed()) {
                driver(name).wake(session, new CarriedRecord(written, CarriedRecord.Inbox.FOLLOWS));
            }
        }

        @Override
        public void gap() {
            drivers.values().forEach(driver -> driver.wake(session));
            // A session outlives an outage of one lease at most; the second is for a replica that lagged.
            idleDrivers
                    .droppedSince(client.time().nanos() - 2 * lease.toNanos())
                    .forEach(this::wake);
        }

        @Override
        public void dataLost() {
            gap();
            revivedHolds.request();
        }
    }

    private StoreLockDriver driver(LockName name) {
        return drivers.computeIfAbsent(name, absent -> new StoreLockDriver(this, absent));
    }

    @Override
    public ClaimHandle want(
            LockName name, SessionDriver session, LockOperation operation, BiConsumer<ClaimHandle, ClaimUpdate> turn) {
        sessions.add(session);
        while (true) {
            StoreLockDriver driver = driver(name);
            endLostSessions(name, driver, session);
            ClaimHandle handle = new ClaimHandle(operation.id(), name, driver, session, turn);
            if (driver.want(operation, handle)) {
                if (session.isOver()) {
                    sessions.remove(session);
                    driver.sessionEnded(
                            session.id(),
                            new BackendUnavailableException(
                                    "The session ended before the claim was sent. session=" + session.id(), null));
                } else if (client.isClosed()) {
                    driver.withdrawUnlessAnswered(handle, false); // it came too late for those that close() withdraws
                }
                return handle;
            }
        }
    }

    /** A holder may hear of its loss and ask again before the lock client hears that the old session is over. */
    private void endLostSessions(LockName name, StoreLockDriver driver, SessionDriver asking) {
        for (SessionDriver other : sessions) {
            if (other != asking && other.isOver()) {
                driver.sessionEnded(
                        other.id(),
                        new BackendUnavailableException(
                                "The session ended while the claim was waiting, so it lost its place in the queue;"
                                        + " acquire again to rejoin the queue. name=" + name.value() + " session="
                                        + other.id(),
                                null));
            }
        }
    }

    @Override
    public void sessionOpened() {
        if (sweeping.compareAndSet(false, true)) {
            sweep.begin();
        }
    }

    @Override
    public void sessionEnded(SessionDriver session, Function<LockName, LockException> why) {
        drivers.forEach((name, driver) -> {
            if (driver.knows(session.id())) {
                driver.sessionEnded(session.id(), why.apply(name));
            }
        });
        sessions.remove(session);
    }

    void removeDeadClaims(LockName name) {
        driver(name).removeDeadClaims();
    }

    /**
     * Ends the claims that this client's live sessions have on a lock but no longer track, because a store may lose a
     * release. Returns whether there were any.
     */
    boolean endForgottenClaims(LockName name, Set<String> seen) {
        boolean found = false;
        for (SessionDriver session : sessions) {
            if (seen.contains(session.id())
                    && !session.isOver()
                    && !driver(name).knows(session.id())) {
                driver(name).wake(session.id());
                found = true;
            }
        }
        return found;
    }

    void drop(LockName name, StoreLockDriver driver) {
        if (driver.wasWanted()) {
            idleDrivers.dropped(name);
        }
        drivers.remove(name, driver);
    }

    @Override
    public List<LockName> names(String prefix, String after, int limit) {
        suspender.markUsed();
        return client.bugs().call("Names", () -> store.names(prefix, after, limit));
    }

    DecodedRecord decode(LockName name, LockRecord record) {
        return DecodedRecord.of(name, record, Set.of(), lockSettings.limits());
    }

    @Override
    public LockInfo inspect(LockName name) {
        return reading(name, () -> describe(name, store.read(name)));
    }

    @Override
    public Duration remainingPause(LockName name) {
        LockRecord record = reading(name, () -> {
            if (store instanceof PauseSeekingStore seeking) {
                seeking.lookForPause();
            }
            return store.read(name);
        });
        return record.isPaused() ? GrantPause.timeLeft(record, 0) : Duration.ZERO;
    }

    @Override
    public Optional<ValueSwap.Reading> readForSwap(LockName name) {
        long requestedAt = client.time().nanos();
        return Optional.of(readingOf(name, reading(name, () -> store.read(name)), requestedAt));
    }

    ValueSwap.Reading readingOf(LockName name, LockRecord record, long requestedAt) {
        return reading(name, () -> {
            DecodedRecord read = decode(name, record);
            return new ValueSwap.Reading(describe(name, read), StoreValueSwap.of(this, read, requestedAt));
        });
    }

    @Override
    public boolean guessesVersions() {
        return lockSettings.profile().hasConflictingPosts();
    }

    @Override
    public List<LockInfo> inspectAll(List<LockName> names, Function<LockName, LockInfo> inspectOne) {
        return readAll(names, this::describe);
    }

    /** Unlike an inspection, this starts no clean-up, so that repeated calls keep showing a dead holder. */
    @Override
    public List<LockStatus> statusOf(List<LockName> names, Function<LockName, LockInfo> inspectOne) {
        return withLiveness(readAll(names, this::infoOf));
    }

    @Override
    public boolean listWithStatus(String prefix, Consumer<LockStatus> action) {
        RecordListing listing = store.listing().orElse(null);
        if (listing == null) {
            return false;
        }
        List<LockInfo> page = listPage(listing, prefix, "");
        while (page.size() == LOCKS_PER_READ) {
            withLiveness(page).forEach(action);
            page = listPage(listing, prefix, page.get(page.size() - 1).name().value());
        }
        withLiveness(page).forEach(action);
        return true;
    }

    private List<LockInfo> listPage(RecordListing listing, String prefix, String after) {
        suspender.markUsed();
        List<LockInfo> page = new ArrayList<>();
        client.bugs()
                .call("Names", () -> listing.page(prefix, after, LOCKS_PER_READ))
                .forEach((name, record) -> page.add(reading(name, () -> infoOf(name, record))));
        return page;
    }

    private List<LockStatus> withLiveness(List<LockInfo> locks) {
        LivenessCheck check = new LivenessCheck(store.sessions(), some -> readAll(some, this::infoOf));
        return client.bugs().call("FindDeadSessions", () -> check.statusOf(locks));
    }

    @Override
    public boolean watchesHeartbeats() {
        return !store.sessions().detectsExpiryOnFirstCheck();
    }

    @Override
    public Optional<SessionObserver> sessionObserver() {
        return Optional.of(this);
    }

    @Override
    public LockInfo read(LockName name) {
        return reading(name, () -> infoOf(name, store.read(name)));
    }

    @Override
    public Map<String, Liveness> observe(LockName name, Set<String> sessions) {
        LivenessCheck check = new LivenessCheck(store.sessions(), some -> readAll(some, this::infoOf));
        return client.bugs().call("FindDeadSessions", () -> check.observe(name, sessions));
    }

    private LockInfo infoOf(LockName name, LockRecord record) {
        DecodedRecord decoded = decode(name, record);
        client.breaks().addNotesOf(decoded.written());
        client.breaks().addNotesOf(decoded.coming());
        return LockInfoFactory.of(decoded);
    }

    private List<LockInfo> readAll(List<LockName> names, BiFunction<LockName, LockRecord, LockInfo> decoder) {
        List<LockInfo> infos = new ArrayList<>();
        for (int from = 0; from < names.size(); from += LOCKS_PER_READ) {
            List<LockName> part = names.subList(from, Math.min(names.size(), from + LOCKS_PER_READ));
            Iterator<LockRecord> records =
                    reading(part.get(0), () -> store.readAll(part)).iterator();
            part.forEach(name -> infos.add(reading(name, () -> decoder.apply(name, records.next()))));
        }
        return infos;
    }

    private LockInfo describe(LockName name, LockRecord record) {
        return describe(name, decode(name, record));
    }

    private LockInfo describe(LockName name, DecodedRecord decoded) {
        if (!decoded.coming().sessions().isEmpty()) {
            sweep.inspected(name, decoded.coming().sessions());
        }
        return LockInfoFactory.of(decoded);
    }

    private <T> T reading(LockName name, Supplier<T> read) {
        suspender.markUsed();
        try {
            return read.get();
        } catch (UnreadableDataException e) {
            throw BackendUnavailableException.lasting(
                    "The store holds data that this version cannot read as a lock. name=" + name.value(), e);
        } catch (LockException e) {
            throw e;
        } catch (RuntimeException | Error e) {
            throw client.bugs().unavailable("Read", e);
        }
    }

    @Override
    public void leave(SessionDriver session, long giveUpAt) {
        List<StoreLockDriver> all = List.copyOf(drivers.values());
        all.forEach(driver -> driver.beginLeaving(session));
        Queue<StoreLockDriver> remaining = new ConcurrentLinkedQueue<>(all);
        Runnable release = () -> {
            for (StoreLockDriver driver = remaining.poll(); driver != null; driver = remaining.poll()) {
                driver.finishLeaving(extendedByProgress(giveUpAt));
            }
        };
        // The caller only waits, because it could not abandon a request of its own at the deadline.
        int threads = Math.min(MOST_THREADS, (remaining.size() + LOCKS_PER_THREAD - 1) / LOCKS_PER_THREAD);
        BooleanSupplier late = () -> client.time().nanos() - extendedByProgress(giveUpAt) >= 0;
        CompletableFuture<?> inBatches = all.size() > 1 && batches.batchSize() > 1
                ? CompletableFuture.runAsync(
                        () -> batches.driveInTurn(all, late), client.threads().workers())
                : CompletableFuture.completedFuture(true);
        CompletableFuture<?>[] workers = new CompletableFuture<?>[threads];
        for (int i = 0; i < workers.length; i++) {
            workers[i] = inBatches.thenRunAsync(release, client.threads().workers());
        }
        CompletableFuture<?> released = CompletableFuture.allOf(workers);
        long deadline = extendedByProgress(giveUpAt);
        while (!client.time().await(deadline, released) && extendedByProgress(giveUpAt) != deadline) {
            deadline = extendedByProgress(giveUpAt);
        }
    }

    /** A closing client continues while the store applies its releases, however many there are. */
    private long extendedByProgress(long deadline) {
        long extended = closeProgressAt + client.requestTimeout().toNanos();
        return extended - deadline > 0 ? extended : deadline;
    }

    @Override
    public void close() {
        // The store itself is closed by the client.
        sweep.close();
        idleDrivers.close();
        suspender.close();
        drivers.values().forEach(StoreLockDriver::close);
    }

    @Override
    public void abandon() {
        abandoned = true;
    }

    /** Returns whether the drivers must not write, because a write would drop the claims of an ended session. */
    boolean isAbandoned() {
        return abandoned;
    }
}
