package io.locker.zookeeper;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockName;
import io.locker.internal.concurrent.BackgroundPool;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.internal.store.BatchingStore;
import io.locker.internal.store.SortedPages;
import io.locker.spi.Capabilities;
import io.locker.spi.Capability;
import io.locker.spi.LockRecord;
import io.locker.spi.StoreBackend;
import io.locker.spi.StoreSessions;
import io.locker.spi.Swap;
import io.locker.spi.SwapResult;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;

/** Locks in ZooKeeper: one connection, and one thread for wake-ups and the sweep of dead sessions. */
final class ZooKeeperBackend implements StoreBackend, BatchingStore {
    /** At three bytes for a character, a document and its wake-ups still fit into one request. */
    private static final int MAX_DOCUMENT = 250_000;

    private static final Capabilities CAPABILITIES = new Capabilities(
            Set.of(
                    Capability.FENCED,
                    Capability.FIFO,
                    Capability.SHARED,
                    Capability.PUSH,
                    Capability.STORE_TIME,
                    Capability.DURABLE),
            Duration.ofSeconds(1),
            MAX_DOCUMENT);
    private static final Duration SWEEP_INTERVAL = Duration.ofSeconds(5);

    /** One conflict undoes a whole batch, and one request can read this many locks. */
    private static final int MAX_BATCH = ZooKeeperConnection.READS_PER_REQUEST / 2;

    private final TimeSource time;
    private final ZnodeLayout layout;
    private final ZooKeeperConnection connection;
    private final ZooKeeperTxnBatcher transactions;
    private final ZooKeeperRoot root;
    private final ZooKeeperRecordStore store;
    private final ZooKeeperSessions sessions;
    private final SortedPages<LockName> pages;
    private final ExecutorService background =
            BackgroundPool.bounded(1, Duration.ofMinutes(1), task -> DaemonThreads.create("locker-zookeeper", task));
    private volatile TimeSource.Timer nextSweep = () -> {};

    private ZooKeeperBackend(ZooKeeperAddress address, Duration timeout, TimeSource time, boolean mayCreate) {
        this.time = time;
        pages = new SortedPages<>(time, LockName::value);
        layout = ZnodeLayout.of(address);
        connection = new ZooKeeperConnection(address, timeout, time);
        transactions = new ZooKeeperTxnBatcher(connection, layout, time);
        LockZnodeReader reader = new LockZnodeReader(connection);
        root = new ZooKeeperRoot(connection, transactions, layout, reader, mayCreate);
        ZooKeeperWakeUps wakeUps = new ZooKeeperWakeUps(connection, layout, reader, transactions, this::inBackground);
        store = new ZooKeeperRecordStore(transactions, layout, reader, wakeUps);
        sessions = new ZooKeeperSessions(connection, transactions, layout, wakeUps, root);
        connection.onConnected(() -> inBackground(() -> {
            if (connection.isStarted()) {
                wakeUps.resubscribe(connection.client(connection.deadline()));
            }
        }));
    }

    /** Connects and creates the root, so that a wrong address or login is reported immediately. */
    static StoreBackend open(ZooKeeperAddress address, Duration timeout, TimeSource time, boolean mayCreate) {
        ZooKeeperBackend backend = new ZooKeeperBackend(address, timeout, time, mayCreate);
        try {
            backend.connection.start();
            backend.root.create();
            backend.scheduleSweep();
            return backend;
        } catch (RuntimeException e) {
            backend.close();
            throw e;
        }
    }

    ZooKeeperConnection connection() {
        return connection;
    }

    private void scheduleSweep() {
        nextSweep = time.at(
                time.nanos() + SWEEP_INTERVAL.toNanos(),
                () -> inBackground(() -> {
                    try {
                        sessions.sweep();
                    } finally {
                        scheduleSweep();
                    }
                }));
    }

    private void inBackground(Runnable task) {
        try {
            background.execute(() -> {
                try {
                    task.run();
                } catch (BackendUnavailableException e) {
                    // The next sweep or the next connect retries.
                }
            });
        } catch (RejectedExecutionException closed) {
            // The backend has been closed.
        }
    }

    @Override
    public Capabilities capabilities() {
        return CAPABILITIES;
    }

    @Override
    public boolean wasReached() {
        return true;
    }

    @Override
    public LockRecord read(LockName name) {
        return root.call(deadline -> store.read(name, deadline).record());
    }

    @Override
    public List<LockRecord> readAll(List<LockName> names) {
        return root.call(deadline -> store.readAll(names, deadline));
    }

    @Override
    public LockRecord post(LockName name, List<String> requests, Set<String> wake) {
        return root.call(deadline -> store.post(name, requests, wake, deadline));
    }

    @Override
    public SwapResult compareAndSet(Swap swap) {
        return root.call(deadline -> store.compareAndSet(swap, deadline));
    }

    @Override
    public int maxBatch() {
        return MAX_BATCH;
    }

    @Override
    public List<Outcome> writeAll(List<Write> writes) {
        List<Swap> swaps = writes.stream().map(Write::swap).toList();
        return Outcome.byPosition(root.call(deadline -> store.writeAll(swaps, deadline)), writes.size());
    }

    /** ZooKeeper lists children neither in order nor in pages, so the first page reads all names. */
    @Override
    public List<LockName> names(String prefix, String after, int limit) {
        return pages.page(prefix, after, limit, () -> allNames(prefix, after));
    }

    private List<LockName> allNames(String prefix, String after) {
        List<String> znodes = root.call(deadline -> {
            transactions.barrier(deadline);
            return connection.children(layout.locks(), deadline);
        });
        Comparator<String> byCodePoints = Comparator.comparing(text -> text.getBytes(UTF_8), Arrays::compareUnsigned);
        return znodes.stream()
                .flatMap(znode -> ZnodeLayout.decode(znode).stream())
                .filter(name -> name.value().startsWith(prefix) && byCodePoints.compare(name.value(), after) > 0)
                .sorted(Comparator.comparing(LockName::value, byCodePoints))
                .toList();
    }

    @Override
    public boolean hasGlobalRevisions() {
        return true;
    }

    @Override
    public StoreSessions sessions() {
        return sessions;
    }

    /** The sweep continues, but sends nothing while the client has no session. */
    @Override
    public void suspend() {
        connection.disconnect();
    }

    @Override
    public void close() {
        background.shutdownNow();
        nextSweep.cancel();
        connection.close();
    }
}
