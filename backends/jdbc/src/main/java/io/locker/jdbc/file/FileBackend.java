package io.locker.jdbc.file;

import io.locker.api.LockName;
import io.locker.internal.store.BatchingStore;
import io.locker.jdbc.file.FileDatabase.Durability;
import io.locker.spi.Capabilities;
import io.locker.spi.Capability;
import io.locker.spi.LockRecord;
import io.locker.spi.StoreBackend;
import io.locker.spi.StoreSessions;
import io.locker.spi.Swap;
import io.locker.spi.SwapResult;
import io.locker.spi.TimeSource;
import io.locker.spi.UncontendedRelease;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Locks in an SQLite database on this machine, for any number of processes. */
final class FileBackend implements StoreBackend, BatchingStore {

    /*
     * Four connections, each opened when first needed.
     *
     *   writer    posts and swaps; a commit waits for the disk, unless it has only uncontended releases: a
     *             power cut that undoes those also ends their sessions
     *   reader    reads, which in WAL mode neither wait for writers nor hold them up
     *   keeper    sessions; a commit does not wait for the disk, because a session that a power cut could take away
     *             is dead after it anyway, and a heartbeat should not keep a disk awake
     *   watcher   polls for wake-ups, on a thread of its own
     */

    /** The capabilities that need a total order over all locks. */
    private static final Set<Capability> NEED_TOTAL_ORDER = EnumSet.of(Capability.DEADLOCK_SEARCH);

    /** More than the document of a lock with the maximum number of claims and waiters. */
    private static final int MAX_DOCUMENT = 64 << 20;

    private final Capabilities capabilities;
    private final SqliteTransactionRunner writer;
    private final FileSwapSender swaps;
    private final SqliteTransactionRunner reader;
    private final FileSessionStore sessions;
    private final FileWakeUpPoller watch;

    private FileBackend(FileAddress location, Duration requestTimeout, TimeSource time, boolean mayCreate) {
        FileDatabase database = new FileDatabase(location, requestTimeout, mayCreate);
        Set<Capability> can = EnumSet.allOf(Capability.class);
        can.removeAll(NEED_TOTAL_ORDER);
        capabilities = new Capabilities(can, location.lookAgain(), MAX_DOCUMENT);
        writer = database.connection(Durability.DISK);
        reader = database.connection(Durability.DISK);
        watch = new FileWakeUpPoller(database.connection(Durability.SYSTEM), this::doChores, location.lookAgain());
        swaps = new FileSwapSender(writer, watch, requestTimeout);
        sessions = new FileSessionStore(database, watch, location.sessions(), time);
    }

    /** Opens the backend and its database, so that a problem is reported immediately. */
    static FileBackend open(FileAddress location, Duration requestTimeout, TimeSource time) {
        return open(location, requestTimeout, time, true);
    }

    static FileBackend open(FileAddress location, Duration requestTimeout, TimeSource time, boolean mayCreate) {
        FileBackend backend = new FileBackend(location, requestTimeout, time, mayCreate);
        backend.writer.query(sql -> sql.number("select count(*) from locker_lock where name = ''"));
        return backend;
    }

    private void doChores() {
        sessions.sweep();
        sessions.shrink();
    }

    @Override
    public Capabilities capabilities() {
        return capabilities;
    }

    @Override
    public boolean wasReached() {
        return true;
    }

    @Override
    public LockRecord read(LockName name) {
        sessions.followFileIfIdle();
        // A single statement reads a consistent state, and needs no transaction.
        LockRecord record = reader.query(sql -> new FileRecordStore(sql).read(name));
        watch.onRead(record);
        return record;
    }

    @Override
    public List<LockRecord> readAll(List<LockName> names) {
        sessions.followFileIfIdle();
        return reader.read(sql -> {
            List<LockRecord> records = new ArrayList<>();
            for (LockName name : names) {
                records.add(new FileRecordStore(sql).read(name));
            }
            return records;
        });
    }

    @Override
    public LockRecord post(LockName name, List<String> requests, Set<String> wake) {
        watch.markActive();
        Set<String> others = watch.others(wake);
        LockRecord record = requests.isEmpty() && others.isEmpty()
                ? read(name)
                : writer.write(sql -> {
                    watch.clean(sql);
                    return new FileRecordStore(sql).post(name, requests, others);
                });
        watch.wakeOwn(name, wake);
        return record;
    }

    @Override
    public SwapResult compareAndSet(Swap swap) {
        watch.markActive();
        SwapResult result = swaps.compareAndSet(swap, true);
        wakeOwn(swap, result);
        return result;
    }

    @Override
    public SwapResult release(UncontendedRelease release) {
        watch.markActive();
        return swaps.compareAndSet(release.swap(), false);
    }

    @Override
    public int maxBatch() {
        return FileSwapSender.LARGEST_BATCH;
    }

    @Override
    public List<Outcome> writeAll(List<Write> writes) {
        watch.markActive();
        Map<Integer, SwapResult> results = swaps.writeAll(writes);
        results.forEach((position, result) -> wakeOwn(writes.get(position).swap(), result));
        return Outcome.byPosition(results, writes.size());
    }

    private void wakeOwn(Swap swap, SwapResult result) {
        if (result.applied()) {
            watch.wakeOwn(swap.name(), swap.wake());
        }
    }

    @Override
    public List<LockName> names(String prefix, String after, int limit) {
        sessions.followFileIfIdle();
        return reader.read(sql -> new FileRecordStore(sql).names(prefix, after, limit));
    }

    @Override
    public boolean hasGlobalRevisions() {
        return true;
    }

    @Override
    public StoreSessions sessions() {
        return sessions;
    }

    @Override
    public void close() {
        watch.close();
        sessions.close();
        reader.close();
        writer.close();
    }
}
