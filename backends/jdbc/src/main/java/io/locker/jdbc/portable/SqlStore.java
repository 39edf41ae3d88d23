package io.locker.jdbc.portable;

import io.locker.internal.sql.SqlFailure;
import io.locker.internal.sql.SqlProduct;
import io.locker.internal.store.BulkWriteStore;
import io.locker.internal.work.InterruptSwitch;
import io.locker.jdbc.choice.StoreKind;
import io.locker.jdbc.choice.StoreSurvey;
import io.locker.jdbc.connection.SchemaRepair;
import io.locker.jdbc.connection.SchemaRepair.Policy;
import io.locker.jdbc.connection.StatementCache;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.ServerClock;
import io.locker.spi.StoreBackend;
import io.locker.spi.TimeSource;
import io.locker.versioned.AbstractVersionedStore;
import io.locker.versioned.Attempt;
import io.locker.versioned.StoreRunner.Kind;
import io.locker.versioned.VersionedBackend;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * Items in the rows of one table. Each operation is one statement in autocommit mode, and each version is random.
 *
 * <p>In autocommit mode, a frozen client cannot keep its row locked.
 *
 * <p>On PostgreSQL, MySQL and MariaDB, {@link PrimaryQuery} detects a replica. Elsewhere, reads share their connections
 * with writes, which a replica refuses. A proxy that splits the statements of a connection is not detected.
 */
final class SqlStore extends AbstractVersionedStore implements BulkWriteStore, InterruptSwitch.Store {
    /** Covers the tick of a server's system clock. */
    private static final Duration CLOCK_RESOLUTION = Duration.ofMillis(20);

    private final SqlRequests requests;
    private final Database database;
    private final Safeguards safeguards;
    private final ItemTable items;
    private final String table;
    private final SchemaRepair repair;
    private final ServerClock clock;
    private final H2Batches batches;

    SqlStore(ItemTable table, Policy policy, TimeSource time) {
        super(table.requests().runner());
        requests = table.requests();
        database = table.database();
        safeguards = database.safeguards();
        items = table;
        this.table = table.name();
        repair = new SchemaRepair(table.withinAttempt(), policy, Duration.ZERO);
        clock = new ServerClock(time, CLOCK_RESOLUTION);
        batches = new H2Batches(this, this.table);
    }

    /**
     * Connects, and creates the table if the policy allows it. After a failure, the connections are closed.
     *
     * @param selected false if the user has left the kind of store to Locker
     */
    static SqlStore open(SqlRequests requests, String prefix, boolean selected, Policy policy, OpenRequest request) {
        SqlStore store = null;
        try {
            ItemTable table = ItemTable.connect(requests, prefix, request);
            if (table.mayHaveNativeStore()) {
                StoreSurvey survey = table.survey();
                if (!selected) {
                    survey.yieldToNative();
                }
                survey.require(StoreKind.PORTABLE, policy);
            }
            table.requireSupportedServer();
            if (!table.exists()) {
                if (!policy.installs()) {
                    throw VersionedBackend.notSetUp(requests.errors().server() + " table=" + table.name());
                }
                table.install();
            }
            store = new SqlStore(table, policy, request.time());
            return store;
        } finally {
            if (store == null) {
                requests.close();
            }
        }
    }

    /**
     * Returns the backend, which owns this store. Native clients ignore the table until the backend has written to it.
     */
    StoreBackend openBackend(Policy policy, OpenRequest request) {
        StoreBackend backend =
                policy.installs() ? VersionedBackend.open(this, request) : VersionedBackend.openExisting(this, request);
        try {
            items.checkOtherStores(policy);
            return backend;
        } catch (RuntimeException e) {
            backend.close();
            throw e;
        }
    }

    @Override
    protected Optional<Item> get(String key, Attempt attempt) {
        String sql = query("item_key = ?");
        List<Item> found = send(
                attempt, (statements, seconds) -> safeguards.get(statements, statement(sql, seconds, 0, key), key));
        return found.stream().findFirst();
    }

    @Override
    public boolean isClosedByInterrupt() {
        return database.closedByInterrupt();
    }

    @Override
    public int minBatch() {
        return 2;
    }

    @Override
    protected Map<String, Optional<Item>> getAll(Set<String> keys, Attempt attempt) {
        Map<String, Optional<Item>> items = new HashMap<>();
        keys.forEach(key -> items.put(key, Optional.empty()));
        select("item_key in (?" + ", ?".repeat(keys.size() - 1) + ")", 0, attempt, keys.toArray(String[]::new))
                .forEach(item -> items.put(item.key(), Optional.of(item)));
        return items;
    }

    @Override
    protected List<Item> list(String prefix, String after, int limit, Attempt attempt) {
        int last = prefix.length() - 1;
        String end = prefix.substring(0, last) + (char) (prefix.charAt(last) + 1);
        return after.compareTo(prefix) < 0
                ? select("item_key >= ? and item_key < ? order by item_key", limit, attempt, prefix, end)
                : select("item_key > ? and item_key < ? order by item_key", limit, attempt, after, end);
    }

    private List<Item> select(String condition, int limit, Attempt attempt, String... parameters) {
        String sql = query(condition);
        List<Item> found = send(
                attempt,
                (statements, seconds) ->
                        safeguards.select(statements, statement(sql, seconds, limit, parameters), ItemTable::item));
        return found.stream().sorted(Comparator.comparing(Item::key)).toList();
    }

    private String query(String condition) {
        return "select item_key, item_version, item_value from " + table + " where " + condition;
    }

    private <T> T send(Attempt attempt, SqlRequests.Work<T> work) {
        return repair.run(() -> requests.send(attempt, work));
    }

    @Override
    protected Optional<String> put(Put put, Attempt attempt) {
        String version = UUID.randomUUID().toString();
        String expected = put.expectedVersion();
        String insert = "insert into " + table + " (item_key, item_version, item_value) values (?, ?, ?)";
        String update =
                "update " + table + " set item_version = ?, item_value = ? where item_key = ? and item_version = ?";
        boolean written = expected == null
                ? change(insert, attempt, put.key(), version, put.value())
                : change(update, attempt, version, put.value(), put.key(), expected);
        if (!written) {
            return Optional.empty();
        }
        safeguards.confirmed(put.key(), version);
        return Optional.of(version);
    }

    @Override
    protected boolean delete(String key, String expectedVersion, Attempt attempt) {
        String sql = "delete from " + table + " where item_key = ? and item_version = ?";
        return change(sql, attempt, key, expectedVersion);
    }

    @Override
    public boolean acceptsBulkWrites() {
        return database.isH2Server();
    }

    @Override
    public boolean sendsMixedBatchAtOnce() {
        return false;
    }

    @Override
    public List<Result> writeAll(List<Write> writes, Duration timeout) {
        return batches.writeAll(writes, timeout);
    }

    @Override
    public void deleteAll(Map<String, String> versions, Duration timeout) {
        batches.deleteAll(versions, timeout);
    }

    /** Runs a write of several rows, and returns how many it has changed; none if it has met a duplicate key. */
    int changeRows(String sql, List<String> parameters, Duration timeout) {
        SqlRequests.Work<Integer> write = (statements, seconds) ->
                changeRows(statements, statement(sql, seconds, 0, parameters.toArray(String[]::new)));
        return requests.runner().run(Kind.WRITE, timeout, attempt -> send(attempt, write));
    }

    private boolean change(String sql, Attempt attempt, String... parameters) {
        return send(attempt, (statements, seconds) -> change(statements, statement(sql, seconds, 0, parameters)));
    }

    private boolean change(StatementCache statements, SqlStatement write) throws SQLException {
        int rows = changeRows(statements, write);
        if (rows < 0 || rows > 1) {
            throw new SQLException("The database reports a wrong number of changed rows; turn NOCOUNT off, and"
                    + " remove triggers from Locker's table. rows=" + rows);
        }
        return rows == 1;
    }

    private int changeRows(StatementCache statements, SqlStatement write) throws SQLException {
        try {
            return safeguards.change(statements, write);
        } catch (SQLException e) {
            if (SqlFailure.of(e) == SqlFailure.DUPLICATE_KEY) {
                return 0;
            }
            throw e;
        }
    }

    /** H2 would apply a statement's timeout to the whole connection, which may be borrowed. It limits waits itself. */
    private SqlStatement statement(String sql, int seconds, int maxRows, String... parameters) {
        return new SqlStatement(sql, List.of(parameters), database.product() == SqlProduct.H2 ? 0 : seconds, maxRows);
    }

    @Override
    public int maxValueBytes() {
        return ItemTable.MAX_VALUE_BYTES;
    }

    @Override
    public boolean isDurable() {
        return database.isDurable();
    }

    @Override
    public Optional<ServerClock> clock() {
        return database.hasClock() ? Optional.of(clock) : Optional.empty();
    }

    @Override
    protected void readClock(Attempt attempt) {
        requests.send(attempt, (statements, seconds) -> {
            long sentAt = clock.nanos();
            clock.observe(database.time(statements), sentAt);
            return true;
        });
    }

    @Override
    public void suspend() {
        requests.closeIdle();
    }

    @Override
    protected void closeConnections() {
        requests.closeConnections();
    }
}
