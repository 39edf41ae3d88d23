package io.locker.server.engine;

import io.locker.api.LockName;
import io.locker.server.log.ClusterIdStatus;
import io.locker.server.log.LogException;
import io.locker.server.log.LogStateMachine;
import io.locker.server.log.LogStatus;
import io.locker.server.log.ReplicatedLog;
import io.locker.spi.TimeSource;
import io.locker.statemachine.LockTable;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The engine of one lock server node, which runs on the network, log and timer threads. A thread with input tries to
 * take the core and process all pending input; if another thread has the core, that thread does the work. Thus one
 * thread at a time forms entries, and no thread has to be woken for it.
 */
public final class ServerEngine implements ConnectionAcceptor, NodeAdministration, AutoCloseable {
    private static final System.Logger LOG = System.getLogger(ServerEngine.class.getName());

    /** The maximum number of clients that wait for a leader; further ones are told to retry at once. */
    private static final int MOST_WAITING = 10_000;

    /** A stalled disk must not prevent a leadership transfer. */
    private static final long LONGEST_FLUSH_MILLIS = 500;

    private final EngineSettings settings;
    private final TimeSource time;
    private final LongSupplier clock;
    private final ServerCore core;
    private final ReentrantLock lock = new ReentrantLock();
    private final ConcurrentLinkedQueue<Runnable> inputs = new ConcurrentLinkedQueue<>();
    private final ConcurrentLinkedQueue<QueuedClientConnection> toDrain = new ConcurrentLinkedQueue<>();
    private final Map<ClientConnectionState, QueuedClientConnection> queuedConnections = new HashMap<>();
    private final CompletableFuture<Void> leaderFound = new CompletableFuture<>();
    private final CompletableFuture<LogException> failure = new CompletableFuture<>();
    private final AtomicBoolean closed = new AtomicBoolean();

    /** The clients that wait for a leader, by number, and the last number used. Added to only under the lock. */
    private final Map<Long, CompletableFuture<Void>> waiting = new ConcurrentHashMap<>();

    private long lastWaiterId;

    private final SnapshotTrigger snapshotTrigger;
    private final EarliestDeadlineTimer timer;
    private volatile CountDownLatch leading = new CountDownLatch(0);
    private volatile @Nullable ReplicatedLog log;
    private volatile @Nullable String signature;
    private volatile boolean follows;

    /**
     * Starts a node.
     *
     * @param time the monotonic clock
     * @param clock the time of day in microseconds; read once whenever this node becomes the leader
     * @throws LogException if the log cannot be opened
     */
    public ServerEngine(
            EngineSettings settings,
            Function<LogStateMachine, ReplicatedLog> opener,
            TimeSource time,
            LongSupplier clock) {
        this.settings = settings;
        this.time = time;
        this.clock = clock;
        core = new ServerCore(settings.node(), settings.signature(), settings.limits());
        snapshotTrigger = new SnapshotTrigger(settings.limits().snapshotBytes());
        timer = new EarliestDeadlineTimer(time, this::processInputs);
        log = opener.apply(new TableStateMachine());
        processInputs();
    }

    /**
     * Returns a future that completes once this node serves clients or has discovered the leader.
     *
     * @return the future; it fails with {@link LogException} if the node stops first
     */
    public CompletableFuture<Void> leaderFound() {
        return leaderFound.copy();
    }

    /** Returns a future that completes when a failure stops this node. */
    public CompletableFuture<LogException> failure() {
        return failure.copy();
    }

    @Override
    public ClientConnection connect(MessageSink sink) {
        return withCoreLocked(() -> {
            if (failure.isDone() || closed.get()) {
                throw new NotServingException("This node has stopped. node=" + settings.node(), core.leader());
            }
            if (!core.serves()) {
                throw core.refusal();
            }
            QueuedClientConnection queued = new QueuedClientConnection(this, sink, core.open());
            queuedConnections.put(queued.connection(), queued);
            return queued;
        });
    }

    @Override
    public ServerStatus status() {
        LogStatus present = log().status();
        return withCoreLocked(() -> {
            LockTable table = core.served().table();
            ServerStatus.Counts counts = new ServerStatus.Counts(
                    core.connections(), table.openSessions(), table.locks().size(), table.grants());
            Optional<String> why = Optional.ofNullable(failure.getNow(null)).map(LogException::getMessage);
            return new ServerStatus(core.serves(), core.leader(), present, counts, why);
        });
    }

    /**
     * Returns the signature of the last applied entry, which identifies the leader that wrote it.
     *
     * @return the signature; empty before the first entry since this node was started
     */
    public Optional<String> signature() {
        return Optional.ofNullable(signature);
    }

    /** Scans the next page of the table, and returns the last complete result; all zero unless this node serves. */
    public TableStatistics scanTable() {
        return withCoreLocked(() -> core.scanTable(time.nanos()));
    }

    /**
     * Sets the receiver of the claims' waiting times.
     *
     * @param histogram the receiver of each waiting time in nanoseconds; must return quickly, because it blocks the
     *     node
     */
    public void recordWaitsTo(LongConsumer histogram) {
        submit(() -> core.waits().recordTo(histogram));
    }

    /** Adds an observer of the table, which is notified of each command while this node leads. */
    public void observe(TableObserver observer) {
        submit(() -> core.observe(observer));
    }

    /**
     * Returns whether only a kept grant blocks a new claim. This is a hint, which no majority confirms.
     *
     * @return the result; the thread that completes it blocks the node, so continue on another thread
     */
    public CompletableFuture<Boolean> isKept(LockName name) {
        CompletableFuture<Boolean> kept = new CompletableFuture<>();
        submit(() -> kept.complete(core.served()
                .table()
                .lock(name)
                .filter(lock -> lock.waiting() == 0 && lock.hasKeptGrant())
                .isPresent()));
        return kept;
    }

    /** Applies a query to this node's table. For tests. */
    <T> T ask(Function<LockTable, T> query) {
        return withCoreLocked(() -> query.apply(core.served().table()));
    }

    @Override
    public ReplicatedLog log() {
        ReplicatedLog present = log;
        if (present == null) {
            throw new IllegalStateException("The log is not open yet.");
        }
        return present;
    }

    @Override
    public ClusterIdStatus clusterId() {
        ClusterIdStatus known = log().clusterId();
        return follows ? known : new ClusterIdStatus(known.id(), false);
    }

    @Override
    public CompletableFuture<Void> stopDeferring() {
        CompletableFuture<Void> written = new CompletableFuture<>();
        submit(() -> core.stopDeferring(() -> written.complete(null), time.nanos()));
        return written.completeOnTimeout(null, LONGEST_FLUSH_MILLIS, TimeUnit.MILLISECONDS);
    }

    @Override
    public CompletableFuture<Backup> backup() {
        CompletableFuture<Backup> taken = new CompletableFuture<>();
        log().confirmLeadership(leads -> submit(() -> {
            try {
                if (!leads || !core.serves()) {
                    throw core.refusal();
                }
                taken.complete(Backup.begin(core.served(), settings.node()));
            } catch (RuntimeException e) {
                taken.completeExceptionally(e);
            }
        }));
        return taken;
    }

    @Override
    public CompletableFuture<Void> settled() {
        CompletableFuture<Void> waits = new CompletableFuture<>();
        return withCoreLocked(() -> {
            if (isSettled() || waiting.size() >= MOST_WAITING) {
                waits.complete(null);
            } else {
                lastWaiterId++;
                long number = lastWaiterId;
                waiting.put(number, waits);
                var _ = waits.whenComplete((nothing, why) -> waiting.remove(number));
            }
            return waits;
        });
    }

    private boolean isSettled() {
        return core.serves() || core.leader().isPresent() || failure.isDone() || closed.get();
    }

    /** Handles calls that arrived on a connection. */
    void receive(List<ClientCall> calls) {
        long now = time.nanos();
        submit(() -> calls.forEach(call -> core.receive(call, now)));
    }

    /** Called when a client has closed its connection. */
    void closed(QueuedClientConnection queued) {
        submit(() -> {
            queuedConnections.remove(queued.connection());
            core.closed(queued.connection());
        });
    }

    /**
     * Runs an action on the core immediately. Other threads leave their input to this thread meanwhile, so it processes
     * the inputs afterwards, as {@link #work} does.
     */
    private <T> T withCoreLocked(Supplier<T> what) {
        lock.lock();
        try {
            return what.get();
        } finally {
            lock.unlock();
            if (!lock.isHeldByCurrentThread()) {
                drain();
                if (!inputs.isEmpty()) {
                    work();
                }
            }
        }
    }

    /** Triggers processing by queuing an input, so that a thread that currently has the core cannot miss it. */
    private void processInputs() {
        submit(() -> {});
    }

    private void submit(Runnable input) {
        inputs.add(input);
        work();
    }

    /** Processes the pending inputs, unless another thread is doing so. */
    private void work() {
        if (lock.isHeldByCurrentThread()) {
            return; // reentrant call; the outer call processes the inputs
        }
        do {
            if (!lock.tryLock()) {
                return; // the lock's holder checks the inputs again after unlocking
            }
            try {
                turn();
            } catch (RuntimeException | Error e) {
                fail(new LogException("The node failed. why=\"" + e + "\"", e));
            } finally {
                lock.unlock();
            }
            drain();
        } while (!inputs.isEmpty());
    }

    /** Processes one round of inputs. The caller must hold the lock. */
    private void turn() {
        ReplicatedLog to = log;
        for (Runnable input = inputs.poll(); input != null; input = inputs.poll()) {
            input.run();
        }
        long now = time.nanos();
        if (to != null && !failure.isDone()) {
            for (AppendBatch batch = core.next(now); batch != null; batch = core.next(now)) {
                append(batch, to);
            }
            core.answerReads(now);
            long query = core.beginQuorumCheck();
            if (query != 0) {
                to.confirmLeadership(leads -> submit(() -> core.confirmed(query, leads, time.nanos())));
            }
        }
        collect();
        timer.runAt(core.due(now), now);
    }

    private void append(AppendBatch batch, ReplicatedLog to) {
        byte[] entry = ServerLogEntry.encode(batch, settings.signature());
        to.append(batch.term(), entry, why -> submit(() -> core.failed(batch.number(), why, time.nanos())));
    }

    private void collect() {
        for (ClientConnectionState connection : core.takeConnectionsWithOutput()) {
            QueuedClientConnection queued =
                    connection.isEnded() ? queuedConnections.remove(connection) : queuedConnections.get(connection);
            if (queued == null) {
                continue;
            }
            if (queued.take() > settings.limits().ofConnection().unsentWords()) {
                inputs.add(() -> core.end(connection, "The client is not reading its responses."));
            }
            toDrain.add(queued);
        }
        if (!waiting.isEmpty() && isSettled()) {
            waiting.values().forEach(waits -> waits.complete(null));
        }
    }

    /** Delivers the outgoing messages. The caller must not hold the lock. */
    private void drain() {
        for (QueuedClientConnection queued = toDrain.poll(); queued != null; queued = toDrain.poll()) {
            ClientConnectionState connection = queued.connection();
            if (queued.drain() > settings.limits().ofConnection().unsentBytes()) {
                inputs.add(() -> core.end(connection, "The client is not reading its responses."));
            }
        }
    }

    private void fail(LogException why) {
        if (failure.complete(why)) {
            LOG.log(System.Logger.Level.ERROR, "This node is stopping. node=" + settings.node(), why);
            leaderFound.completeExceptionally(why);
            core.stopLeading(Optional.empty());
            collect();
            leading.countDown();
        }
    }

    /** The state machine that the log drives. */
    private final class TableStateMachine implements LogStateMachine {

        @Override
        public void apply(long index, byte[] entry) {
            ServerLogEntry read = ServerLogEntry.decode(entry);
            signature = read.entry().writer();
            locked(() -> core.apply(index, read, time.nanos()));
            ReplicatedLog open = log;
            if (open != null && snapshotTrigger.applied(entry.length)) {
                snapshotTrigger.asked(open.snapshot());
            }
        }

        @Override
        public void becameLeader(long term) {
            long began = clock.getAsLong();
            leading = new CountDownLatch(1);
            locked(() -> core.leads(term, time.nanos(), began));
        }

        @Override
        public void lostLeadership() {
            locked(() -> core.stopLeading(Optional.empty()));
            leading.countDown();
        }

        @Override
        public void leaderChanged(Optional<String> leader) {
            follows = leader.isPresent();
            locked(() -> core.follows(leader));
            if (leader.isPresent()) {
                leaderFound.complete(null);
            }
        }

        @Override
        public Image save() {
            snapshotTrigger.taken();
            ReplicatedLockTable.Image image = withCoreLocked(() -> core.served().image());
            return out -> {
                image.writeTo(out);
                snapshotTrigger.saved(image.bytes());
            };
        }

        @Override
        public void load(InputStream in) throws IOException {
            try {
                locked(() -> {
                    try {
                        core.served().load(in);
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                });
            } catch (UncheckedIOException e) {
                throw e.getCause();
            }
        }

        @Override
        public void stopped(LogException why) {
            locked(() -> fail(why));
        }

        /** Runs an input on the log's thread, which must not leave it to another thread. */
        private void locked(Runnable input) {
            withCoreLocked(() -> {
                input.run();
                turn();
                return core.serves() && leaderFound.complete(null);
            });
        }
    }

    /**
     * Transfers leadership if this node is the leader, closes all connections, and stops the node. Blocks until that is
     * done.
     */
    @Override
    public void close() {
        close(true);
    }

    /**
     * Stops the node. A graceful stop first transfers leadership, and any other resembles a crash. No acknowledged
     * command is lost.
     */
    void close(boolean gracefully) {
        if (!closed.compareAndSet(false, true)) {
            return;
        }
        processInputs(); // releases the clients that wait for a leader
        if (gracefully) {
            stopDeferring().join();
        }
        ReplicatedLog ending = log();
        if (gracefully && ending.status().leads() && ending.status().members().size() > 1) {
            handOver(ending);
        }
        ending.close();
        leaderFound.completeExceptionally(new LogException("This node was closed. node=" + settings.node(), null));
        withCoreLocked(() -> {
            core.stopLeading(Optional.empty());
            collect();
            timer.close();
            return true;
        });
    }

    private void handOver(ReplicatedLog ending) {
        CountDownLatch present = leading;
        try {
            ending.handOver().get(settings.handOver().toMillis(), TimeUnit.MILLISECONDS);
            present.await(settings.handOver().toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            LOG.log(System.Logger.Level.WARNING, "Leadership transfer failed; the other nodes will elect a leader.", e);
        }
    }
}
