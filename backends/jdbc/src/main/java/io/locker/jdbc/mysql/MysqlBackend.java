package io.locker.jdbc.mysql;

import static io.locker.jdbc.mysql.MysqlStatement.call;
import static io.locker.jdbc.mysql.MysqlStatement.sessionList;
import static io.locker.jdbc.mysql.MysqlStatement.text;
import static io.locker.jdbc.mysql.MysqlStatement.textList;

import io.locker.api.LockName;
import io.locker.internal.setup.UpgradableSchema;
import io.locker.internal.store.BatchingStore;
import io.locker.internal.store.PauseSeekingStore;
import io.locker.jdbc.connection.ConnectionSource;
import io.locker.jdbc.connection.ConnectionSource.Purpose;
import io.locker.jdbc.connection.SchemaRepair.Policy;
import io.locker.jdbc.failover.FailoverPause;
import io.locker.spi.Capabilities;
import io.locker.spi.Capability;
import io.locker.spi.LockRecord;
import io.locker.spi.StoreBackend;
import io.locker.spi.StoreSessions;
import io.locker.spi.Swap;
import io.locker.spi.SwapResult;
import io.locker.spi.TimeSource;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * Locks in a MySQL or MariaDB database. Each request is one call of a stored procedure.
 *
 * <p>256 fixed rows, the <i>stripes</i>, order the writes. The CRC-32 of a lock's name selects a stripe, and a writer
 * locks that row first. So names that share a stripe wait for each other's commits. Locking the lock's own row would
 * not do: if that row is missing, InnoDB takes gap locks, which deadlock even between different names.
 *
 * <p>Revisions follow the clock, and each write raises its stripe's revision by at least one. A single counter would
 * serialize all commits.
 *
 * <p>A compare-and-set is a stored procedure. No single statement can both advance the stripe and write the lock, and a
 * {@code DataSource} rarely allows several statements in one request. With a transaction that spans several round
 * trips, a frozen client would keep its stripes locked.
 *
 * <p>On MySQL and MariaDB, tables stand in for notifications, sequences and advisory locks. These servers have no
 * notifications, no common form of sequences, and no advisory locks that end with a transaction.
 */
final class MysqlBackend implements StoreBackend, BatchingStore, PauseSeekingStore, UpgradableSchema {
    private static final Set<Capability> CAN = Set.of(
            Capability.FENCED,
            Capability.FIFO,
            Capability.SHARED,
            Capability.PUSH,
            Capability.STORE_TIME,
            Capability.DURABLE);

    private final MysqlRequestSender sender;
    private final MysqlSchema schema;
    private final MysqlSwapSender swaps;
    private final MysqlBatchWriter batches;
    private final MysqlWakeUpPoller poller;
    private final FailoverPause pause;
    private final StoreSessions sessions;
    private final Capabilities capabilities;

    private MysqlBackend(MysqlRequestSender sender, MysqlSchema schema, ServerSettings server, MysqlOptions options) {
        this.sender = sender;
        this.schema = schema;
        capabilities = new Capabilities(CAN, options.lookAgain(), server.maxDocument());
        pause = new FailoverPause(
                new MysqlServerRecord(sender, schema, server),
                options.maxGrantPause(),
                sender.requestTimeout(),
                TimeSource.system());
        swaps = new MysqlSwapSender(sender, schema, capabilities.maxDocument(), pause);
        batches = new MysqlBatchWriter(sender, schema, swaps, this::readAll);
        poller = new MysqlWakeUpPoller(sender, schema, capabilities.lookAgain(), name -> readAll(List.of(name)));
        sessions = pause.watch(new MysqlSessionStore(sender, schema, poller, pause));
    }

    /** Checks the server and installs the schema, so that the caller learns of a problem at once. */
    static MysqlBackend open(ConnectionSource connections, MysqlOptions options, String shown, Duration timeout) {
        return open(connections, options, shown, timeout, Policy.INSTALL);
    }

    /** Opens a backend with the given policy for missing tables. */
    static MysqlBackend open(
            ConnectionSource connections, MysqlOptions options, String shown, Duration timeout, Policy policy) {
        MysqlRequestSender sender = new MysqlRequestSender(connections, new MysqlErrors(shown), timeout);
        MysqlBackend backend = null;
        try {
            ServerSettings server =
                    new ServerSettings(sender.ask(Purpose.REQUEST, ServerSettings.QUERY, ServerSettings::read));
            server.requireOnlyWriter();
            MysqlSchema schema = new MysqlSchema(sender, options.prefix(), policy);
            schema.prepare();
            backend = new MysqlBackend(sender, schema, server, options);
            return backend;
        } catch (SQLException e) {
            throw sender.errors().failed(e, false);
        } finally {
            if (backend == null) {
                sender.close();
            }
        }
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
        LockRecord record = readAll(List.of(name)).get(0);
        poller.noteContention(name, false);
        return record;
    }

    @Override
    public List<LockRecord> readAll(List<LockName> names) {
        long sentAt = System.nanoTime();
        MysqlStatement read = call(
                schema.name("read"),
                textList(names.stream().map(LockName::value).toList()));
        List<LockRecord> records =
                RecordRow.records(schema.repairing(() -> sender.ask(Purpose.REQUEST, read, RecordRow::read)), null);
        for (int i = 0; i < names.size(); i++) {
            poller.observe(names.get(i), records.get(i), sentAt);
        }
        return records.stream().map(pause::mark).toList();
    }

    @Override
    public LockRecord post(LockName name, List<String> requests, Set<String> wake) {
        if (requests.isEmpty() && wake.isEmpty()) {
            return read(name);
        }
        long sentAt = System.nanoTime();
        MysqlStatement post = call(schema.name("post"), name.value(), textList(requests), sessionList(wake));
        List<RecordRow> rows = schema.repairing(() -> sender.change(Purpose.REQUEST, post, RecordRow::read));
        LockRecord record = RecordRow.records(rows, null).get(0);
        poller.observe(name, record, sentAt);
        poller.noteContention(name, true);
        return pause.mark(record);
    }

    @Override
    public SwapResult compareAndSet(Swap swap) {
        long sentAt = System.nanoTime();
        SwapResult result = pause.swap(swap, () -> schema.repairing(() -> swaps.compareAndSet(swap)), this::read);
        observe(swap, result, sentAt);
        return result;
    }

    @Override
    public int maxBatch() {
        return schema.optional().canSwap() ? MysqlBatchWriter.MAX_WRITES : 1;
    }

    @Override
    public List<Outcome> writeAll(List<Write> writes) {
        long sentAt = System.nanoTime();
        List<Outcome> outcomes = pause.writeAll(
                writes, () -> batches.writeAll(writes.stream().map(Write::swap).toList()));
        for (int i = 0; i < writes.size(); i++) {
            SwapResult result = outcomes.get(i).result();
            if (result != null) {
                observe(writes.get(i).swap(), result, sentAt);
            }
        }
        return outcomes;
    }

    @Override
    public void lookForPause() {
        pause.look();
    }

    private void observe(Swap swap, SwapResult result, long sentAt) {
        poller.observe(swap.name(), result.record(), sentAt);
        if (!result.applied() || swap.expected() != 0) {
            poller.noteContention(swap.name(), true);
        }
    }

    @Override
    public List<LockName> names(String prefix, String after, int limit) {
        MysqlStatement names = call(schema.name("names"), prefix, after, limit);
        return schema.repairing(() -> sender.ask(Purpose.REQUEST, names, row -> text(row, 1))).stream()
                .takeWhile(name -> name.startsWith(prefix))
                .map(LockName::new)
                .toList();
    }

    @Override
    public List<String> outdatedParts() {
        return schema.outdatedParts();
    }

    @Override
    public void upgrade() {
        schema.upgrade();
    }

    @Override
    public void suspend() {
        poller.suspend(sender::closeIdleConnections);
    }

    @Override
    public StoreSessions sessions() {
        return sessions;
    }

    @Override
    public void close() {
        poller.close();
        sender.close();
    }
}
