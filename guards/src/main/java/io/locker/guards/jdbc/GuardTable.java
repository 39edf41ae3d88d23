package io.locker.guards.jdbc;

import io.locker.api.FencingToken;
import io.locker.api.Hold;
import io.locker.guards.Offer;
import io.locker.guards.StaleTokenException;
import io.locker.internal.holding.HoldOrigin;
import io.locker.internal.sql.SqlFailure;
import io.locker.internal.sql.SqlProduct;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The operations on the guard's table, within the transaction of one connection. Not public API.
 *
 * <p>The row of a resource is changed, and so locked, by every check until its transaction ends. A row that is missing
 * is added, and then the floor is read. The clean-up removes rows first and raises the floor then, in one transaction.
 * A transaction that adds a row again therefore runs after the one that removed it, and sees the raised floor.
 *
 * <p>InnoDB updates a row that has changed since the snapshot without an error. To check the snapshot there, the guard
 * locks its row unchanged, and compares a locking read with a plain one. If a token is used again, the row's time
 * advances by a second, so that each commit leaves a different row.
 *
 * <p>No decision rests on a read that a replica could answer. A token is admitted by a write. The floor is read after a
 * write or under a row lock, with a locking read on PostgreSQL and MySQL. Any read may show that a token is stale,
 * because tokens only rise. If reads and writes keep disagreeing, a locking read decides on PostgreSQL.
 */
@org.jetbrains.annotations.ApiStatus.Internal
public final class GuardTable {
    /**
     * Other transactions can add or remove the row between two attempts, but each such change takes a whole
     * transaction.
     */
    private static final int TRIES = 10;

    /** The beginning of the rows of stores in memory. No resource begins with a space. */
    private static final String IN_MEMORY = " memory ";

    /** The tables and stores in memory for which {@link #admitHolds} keeps rows. Only this process uses those. */
    private static final Set<List<String>> WITH_OWN_ROWS = ConcurrentHashMap.newKeySet();

    private final Statements statements;
    private final Dialect dialect;
    private final String table;

    /** The store in memory whose rows this instance uses; null for the ordinary rows. */
    private final @Nullable String memoryId;

    /**
     * Identifies the database.
     *
     * @param guard names the table
     * @param statements the connection
     * @throws SQLException if the guard does not support the database
     */
    public GuardTable(JdbcGuard guard, Statements statements) throws SQLException {
        this(guard.table(), statements, null);
    }

    private GuardTable(String table, Statements statements, @Nullable String memoryId) throws SQLException {
        this.statements = statements;
        dialect = Dialect.of(statements);
        this.table = table;
        this.memoryId = memoryId;
    }

    /** {@return the statements that create the table} */
    public String script() {
        return dialect.schema(table) + ";\n" + dialect.addMissingFloor(table) + ";\n";
    }

    /**
     * Creates the table unless it exists.
     *
     * @throws SQLException if the database fails
     */
    public void create() throws SQLException {
        new TableCreation(statements, dialect).createGuardTable(table);
    }

    /** Accepts an offer and records its token, or rejects it. */
    void admit(Offer offer) throws SQLException {
        try {
            if (dialect.product() == SqlProduct.MYSQL) {
                admitByAdding(offer);
            } else {
                admitByRaising(offer);
            }
        } catch (SQLException e) {
            throw SqlFailure.isSnapshotConflict(e)
                    ? new SQLTransactionRollbackException(e.getMessage(), "40001", e.getErrorCode(), e)
                    : e;
        }
    }

    /**
     * Accepts holds of one client for the resources that are named after their locks. Each store in memory has rows of
     * its own, which neither obey nor raise the floor, so that a test can share the table with an application.
     *
     * @param holds in the order in which to check them
     * @throws SQLException if the database fails
     */
    public void admitHolds(List<Hold> holds) throws SQLException {
        if (table == null) {
            return; // the guard is a mock
        }
        String id = holds.stream()
                .findFirst()
                .flatMap(HoldOrigin::of)
                .flatMap(HoldOrigin::memoryId)
                .orElse(null);
        if (id != null) {
            WITH_OWN_ROWS.add(List.of(table, id));
        }
        try {
            new GuardTable(table, statements, id)
                    .admitWithSnapshot(holds.stream().map(Offer::of).toList());
        } catch (StaleTokenException e) {
            throw holds.stream()
                    .filter(hold -> hold.name().value().equals(e.resource()))
                    .findFirst()
                    .map(hold -> explain(e, hold, table))
                    .orElse(e);
        }
    }

    /** Accepts a hold in memory at the row that {@link #admitHolds} uses too, if that has ever got one of its store. */
    void admitAtOwnRow(Offer offer, Hold hold) throws SQLException {
        String id = HoldOrigin.of(hold).flatMap(HoldOrigin::memoryId).orElse(null);
        if (id != null && WITH_OWN_ROWS.contains(List.of(table, id))) {
            new GuardTable(table, statements, id).admit(offer);
        }
    }

    /** Returns a refusal unchanged, unless the hold's backend confirms that there has been no later holder. */
    static StaleTokenException explain(StaleTokenException refusal, Hold hold, String table) {
        if (HoldOrigin.of(hold).filter(origin -> origin.confirms(hold)).isEmpty()) {
            return refusal;
        }
        return new StaleTokenException(
                "The hold is valid, but the guard has a greater token that the backend never issued for this lock, so"
                        + " nothing was changed; if another lock guards the same resource, use one lock for it, and"
                        + " only if the locks have moved to another backend or namespace, stop all instances that use"
                        + " the old one, and then run the reset once. table=" + table
                        + " reset=\"update " + table + " set token = 0\"",
                new Offer(refusal.resource(), refusal.offered()),
                refusal.seen());
    }

    /** A long name is hashed, because a resource may already fill the column. */
    private String rowOf(Offer offer) {
        String name = offer.resource();
        if (memoryId == null) {
            return name;
        }
        return IN_MEMORY + memoryId + " "
                + (name.length() <= 200 ? name : UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)));
    }

    /** Accepts offers only if the transaction's snapshot contains the last check of each resource. */
    void admitWithSnapshot(List<Offer> offers) throws SQLException {
        if (dialect.product() != SqlProduct.MYSQL) {
            // These databases refuse to update or add a row that has changed since the snapshot.
            forEach(offers, this::admitByRaising);
            return;
        }
        // The comparison may start the snapshot, so it follows the wait for all earlier transactions.
        forEach(
                offers,
                offer -> statements.update(
                        dialect.addOrLock(table), rowOf(offer), offer.token().value()));
        forEach(offers, this::admitByComparing);
    }

    private interface Step {
        void apply(Offer offer) throws SQLException;
    }

    private void forEach(List<Offer> offers, Step step) throws SQLException {
        for (Offer offer : offers) {
            try {
                step.apply(offer);
            } catch (SQLException e) {
                throw showsStaleSnapshot(e) ? new StaleSnapshotException(offer.resource(), e) : e;
            }
        }
    }

    /** Only PostgreSQL has another state than 40001 for a deadlock. */
    private boolean showsStaleSnapshot(SQLException e) throws SQLException {
        if (!SqlFailure.ROLLED_BACK_STATE.equals(e.getSQLState())) {
            return SqlFailure.isSnapshotConflict(e)
                    || String.valueOf(e.getMessage()).contains("[SQLITE_BUSY_SNAPSHOT]");
        }
        return switch (dialect.product()) {
            case POSTGRESQL -> true;
            case H2, HSQLDB -> isAboveReadCommitted();
            // The guard's own error has no code. It arises if a row is there, but not in the snapshot.
            default -> e.getErrorCode() == 0 && isAboveReadCommitted();
        };
    }

    private boolean isAboveReadCommitted() throws SQLException {
        return statements instanceof JdbcStatements jdbc && jdbc.isAboveReadCommitted();
    }

    /**
     * InnoDB applies an update to the newest version of a row, whatever the snapshot shows, and the transaction then
     * sees its own version. So the two are compared before the row is written.
     */
    private void admitByComparing(Offer offer) throws SQLException {
        long token = offer.token().value();
        Rows committed = rows(rowOf(offer), true);
        Row row = committed.resource();
        Row floor = committed.floor();
        if (row == null || floor == null) {
            throw incomplete();
        }
        long greatest = memoryId == null ? Math.max(row.token(), floor.token()) : row.token();
        if (token < greatest) {
            throw new StaleTokenException(offer, new FencingToken(greatest));
        }
        if (!row.equals(rows(rowOf(offer), false).resource())) {
            throw new StaleSnapshotException(offer.resource(), null);
        }
        statements.update(dialect.advance(table), token, token, rowOf(offer));
    }

    private record Row(long token, long seenAt) {}

    private record Rows(@Nullable Row resource, @Nullable Row floor) {}

    private Rows rows(String resource, boolean committedNow) throws SQLException {
        Rows rows = new Rows(null, null);
        for (List<String> columns : statements.query(3, dialect.rows(table, committedNow), resource)) {
            Row row = new Row(Long.parseLong(columns.get(1)), Long.parseLong(columns.get(2)));
            rows = Dialect.FLOOR.equals(columns.get(0)) ? new Rows(rows.resource(), row) : new Rows(row, rows.floor());
        }
        return rows;
    }

    private void admitByRaising(Offer offer) throws SQLException {
        long token = offer.token().value();
        for (int tries = 0; tries < TRIES; tries++) {
            if (change(dialect.raise(table), token, rowOf(offer), token)) {
                return;
            }
            // A standby may have answered the earlier looks, which take no lock.
            String look = dialect.look(table) + (tries == TRIES - 1 ? dialect.onlyAtPrimary() : "");
            OptionalLong seen = find(look, rowOf(offer));
            if (seen.isPresent() && seen.getAsLong() > token) {
                throw new StaleTokenException(offer, new FencingToken(seen.getAsLong()));
            }
            if (seen.isEmpty() && add(offer)) {
                if (memoryId == null) {
                    refuseBelow(find(dialect.floor(table)), offer);
                }
                return;
            }
        }
        throw new SQLException(
                "The guard's row kept changing; retry the transaction. resource=" + offer.resource(), "40001");
    }

    private boolean add(Offer offer) throws SQLException {
        try {
            return change(dialect.add(table), rowOf(offer), offer.token().value());
        } catch (SQLException e) {
            boolean isThere = !dialect.ignoresDuplicates() && SqlFailure.of(e) == SqlFailure.DUPLICATE_KEY;
            if (!isThere) {
                throw e;
            }
            if (dialect.product() == SqlProduct.SQLSERVER
                    && find("select @@trancount").orElse(0) == 0) {
                // With XACT_ABORT, the error has also undone the transaction's earlier checks and work.
                throw new SQLTransactionRollbackException(
                        "Another transaction added the guard's row, and the database rolled this one back; retry it."
                                + " resource=" + offer.resource(),
                        "40001",
                        e.getErrorCode(),
                        e);
            }
            return false;
        }
    }

    /** Also raises the added row to the floor, in case the writer commits despite the rejection. */
    private void refuseBelow(OptionalLong floor, Offer offer) throws SQLException {
        long least = floor.orElseThrow(this::incomplete);
        if (offer.token().value() < least) {
            change(dialect.raise(table), least, offer.resource(), least);
            throw new StaleTokenException(offer, new FencingToken(least));
        }
    }

    /**
     * Admits without reading a row that may be absent: InnoDB would lock the gap, and writers of new resources would
     * block each other.
     */
    private void admitByAdding(Offer offer) throws SQLException {
        long token = offer.token().value();
        statements.update(dialect.addOrRaise(table), rowOf(offer), token, token, token);
        List<Long> seen = all(dialect.read(table), rowOf(offer));
        if (seen.size() < 2) {
            throw incomplete();
        }
        long greatest = memoryId == null
                ? Math.max(seen.get(0), seen.get(1))
                : find(dialect.lock(table), rowOf(offer)).orElseThrow();
        if (token < greatest) {
            throw new StaleTokenException(offer, new FencingToken(greatest));
        }
    }

    private SQLException incomplete() {
        return new SQLException(
                "The guard's table has no floor row; call createTable or run its script. table=" + table);
    }

    OptionalLong seen(String resource) throws SQLException {
        return find(dialect.look(table), resource);
    }

    /** Removes up to {@code limit} resources that have not been used recently, and returns how many it found. */
    int clean(long seconds, int limit) throws SQLException {
        if (dialect.product() == SqlProduct.SQLITE) {
            // The first statement must write, because a read-only transaction cannot start to write later.
            statements.update(dialect.raiseFloor(table), 0L, 0L);
        }
        List<String> old = statements.query(1, dialect.old(table), seconds, limit).stream()
                .map(row -> row.get(0))
                .toList();
        long greatest = 0;
        for (String resource : old) {
            if (!dialect.locksByReading()) {
                statements.update(dialect.touch(table), resource);
            }
            OptionalLong token = find(dialect.lock(table), resource);
            // With SQL Server's NOCOUNT the count is -1, and the row may be gone.
            boolean removed = token.isPresent() && statements.update(dialect.remove(table), resource, seconds) != 0;
            if (removed && !resource.startsWith(IN_MEMORY)) {
                greatest = Math.max(greatest, token.getAsLong());
            }
        }
        statements.update(dialect.raiseFloor(table), greatest, greatest);
        return old.size();
    }

    /** Runs an update, and returns whether it matched a row. */
    private boolean change(String sql, Object... parameters) throws SQLException {
        return dialect.answersWithRows() ? !all(sql, parameters).isEmpty() : statements.update(sql, parameters) > 0;
    }

    private OptionalLong find(String sql, Object... parameters) throws SQLException {
        List<Long> all = all(sql, parameters);
        return all.isEmpty() ? OptionalLong.empty() : OptionalLong.of(all.get(0));
    }

    private List<Long> all(String sql, Object... parameters) throws SQLException {
        return statements.query(1, sql, parameters).stream()
                .map(row -> Long.valueOf(row.get(0)))
                .toList();
    }
}
