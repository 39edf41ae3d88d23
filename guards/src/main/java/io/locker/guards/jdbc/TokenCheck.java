package io.locker.guards.jdbc;

import io.locker.api.FencingToken;
import io.locker.guards.Offer;
import io.locker.guards.StaleTokenException;
import io.locker.internal.sql.SqlFailure;
import io.locker.internal.sql.SqlProduct;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.util.List;
import java.util.OptionalLong;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * One check of tokens against the guard's table.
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
 *
 * <p>Every statement that can wait for a row goes through {@link LimitedStatements}. On PostgreSQL, a timeout aborts
 * the transaction. So a write is first tried in a form that skips a locked row, and the check asks who has that row
 * before it waits.
 */
final class TokenCheck {
    /** The beginning of the rows of stores in memory. No resource begins with a space. */
    static final String IN_MEMORY = " memory ";

    /**
     * Other transactions can add or remove the row between two attempts, but each such change takes a whole
     * transaction.
     */
    private static final int TRIES = 10;

    private final Statements statements;
    private final LimitedStatements limited;
    private final Dialect dialect;
    private final String table;
    private final CheckSql sql;
    private final boolean isPostgres;

    /** The store in memory whose rows this check uses; null for the ordinary rows. */
    private final @Nullable String memoryId;

    /** The session that PostgreSQL has named before the current wait, as fields; empty for none. */
    private String blocker = "";

    TokenCheck(
            Statements statements,
            LimitedStatements limited,
            Dialect dialect,
            String table,
            @Nullable String memoryId) {
        this.statements = statements;
        this.limited = limited;
        this.dialect = dialect;
        this.table = table;
        this.memoryId = memoryId;
        sql = CheckSql.of(dialect, table);
        isPostgres = dialect.product() == SqlProduct.POSTGRESQL;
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
            throw explain(e, new Batch(List.of(offer)), false);
        }
        blocker = "";
    }

    /** Returns the exception for a statement that has failed while it checked some offers. */
    SQLException explain(SQLException e, Batch offers, boolean checksSnapshot) throws SQLException {
        if (checksSnapshot && showsStaleSnapshot(e)) {
            return new StaleSnapshotException(offers.fields(), e);
        }
        return SqlFailure.isSnapshotConflict(e)
                ? new SQLTransactionRollbackException(e.getMessage(), "40001", e.getErrorCode(), e)
                : explainTimeout(e, offers);
    }

    /** Returns a failure unchanged, unless it has ended a wait. */
    private SQLException explainTimeout(SQLException e, Batch offers) {
        if (!limited.hasTimedOut(e)) {
            return e;
        }
        limited.stopWatching();
        long waited = limited.elapsedNanos();
        return new GuardTimeoutException(
                offers.fields() + " waited=" + waited / 1_000_000 + "ms"
                        + (blocker.isEmpty() ? BlockingSession.afterWait(statements, dialect, waited) : blocker),
                e);
    }

    /** A long name is hashed, because a resource may already fill the column. */
    String rowOf(Offer offer) {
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
                offer -> limited.update(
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
                throw explain(e, new Batch(List.of(offer)), true);
            }
            blocker = "";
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
        if (row == null || (floor == null && memoryId == null)) {
            throw incomplete();
        }
        long greatest = row.greatest(floor);
        if (token < greatest) {
            throw new StaleTokenException(offer, new FencingToken(greatest));
        }
        if (!row.equals(rows(rowOf(offer), false).resource())) {
            throw new StaleSnapshotException(new Batch(List.of(offer)).fields(), null);
        }
        limited.update(dialect.advance(table), token, token, rowOf(offer));
    }

    boolean obeysFloor() {
        return memoryId == null;
    }

    record Row(long token, long seenAt) {
        /** Reads the columns that follow the resource. */
        static Row of(List<String> columns) {
            return new Row(Long.parseLong(columns.get(1)), Long.parseLong(columns.get(2)));
        }

        /** Returns the least token that MySQL admits at this row. */
        long greatest(@Nullable Row floor) {
            return floor == null ? token : Math.max(token, floor.token);
        }
    }

    private record Rows(@Nullable Row resource, @Nullable Row floor) {}

    private Rows rows(String resource, boolean committedNow) throws SQLException {
        Rows rows = new Rows(null, null);
        for (List<String> columns : limited.query(3, dialect.rows(table, committedNow, obeysFloor()), resource)) {
            Row row = Row.of(columns);
            rows = Dialect.FLOOR.equals(columns.get(0)) ? new Rows(rows.resource(), row) : new Rows(row, rows.floor());
        }
        return rows;
    }

    private void admitByRaising(Offer offer) throws SQLException {
        if (isPostgres && admitIfFree(offer)) {
            return;
        }
        for (int tries = 0; tries < TRIES; tries++) {
            if (raise(offer)) {
                return;
            }
            OptionalLong seen = look(offer, tries == TRIES - 1);
            refuseIfSeenLater(seen, offer);
            if (seen.isEmpty() && add(offer)) {
                refuseBelow(least(), List.of(offer));
                return;
            }
        }
        throw new SQLException(
                "The guard's row kept changing; retry the transaction. resource=" + offer.resource(), "40001");
    }

    /** Takes one statement for a known row of PostgreSQL, and two for a new one. Returns false if it has to wait. */
    private boolean admitIfFree(Offer offer) throws SQLException {
        long token = offer.token().value();
        List<List<String>> raised = statements.query(1, dialect.raiseIfFree(table), token, rowOf(offer), token);
        if (!raised.isEmpty() || admitNewIfFree(offer)) {
            return true;
        }
        refuseIfSeenLater(look(offer, false), offer);
        return false;
    }

    private boolean admitNewIfFree(Offer offer) throws SQLException {
        String row = rowOf(offer);
        long token = offer.token().value();
        List<List<String>> added;
        try {
            added = limited.query(2, dialect.addIfFree(table, memoryId == null), row, token, row, row);
        } catch (SQLException e) {
            if (SqlFailure.of(e) != SqlFailure.FIREWALL) {
                throw e;
            }
            return false;
        }
        if (!added.isEmpty() && memoryId == null) {
            long floor = Long.parseLong(added.get(0).get(1));
            refuseBelow(floor < 0 ? least() : floor, List.of(offer));
        }
        return !added.isEmpty();
    }

    private static void refuseIfSeenLater(OptionalLong seen, Offer offer) {
        if (seen.isPresent() && seen.getAsLong() > offer.token().value()) {
            throw new StaleTokenException(offer, new FencingToken(seen.getAsLong()));
        }
    }

    private boolean raise(Offer offer) throws SQLException {
        long token = offer.token().value();
        blocker = isPostgres ? BlockingSession.beforeWait(statements, dialect, table, rowOf(offer)) : "";
        return change(sql.raise(), token, rowOf(offer), token);
    }

    /** A standby may have answered the looks before the last, which take no lock. */
    private OptionalLong look(Offer offer, boolean isLast) throws SQLException {
        if (!isPostgres) {
            return find(sql.look(), rowOf(offer));
        }
        return isLast
                ? find(sql.look() + dialect.onlyAtPrimary(), rowOf(offer))
                : first(statements.query(1, sql.look(), rowOf(offer)));
    }

    /** Reads the least token that a new row may have. */
    long least() throws SQLException {
        blocker = "";
        return memoryId == null ? find(sql.floor()).orElseThrow(this::incomplete) : 0;
    }

    private boolean add(Offer offer) throws SQLException {
        try {
            return change(sql.add(), rowOf(offer), offer.token().value());
        } catch (SQLException e) {
            requireDuplicate(e, new Batch(List.of(offer)));
            return false;
        }
    }

    /** Throws unless a statement has failed only because another transaction added a row first. */
    void requireDuplicate(SQLException e, Batch offers) throws SQLException {
        if (dialect.ignoresDuplicates() || SqlFailure.of(e) != SqlFailure.DUPLICATE_KEY) {
            throw e;
        }
        if (dialect.product() == SqlProduct.SQLSERVER
                && find("select @@trancount").orElse(0) == 0) {
            // With XACT_ABORT, the error has also undone the transaction's earlier checks and work.
            throw new SQLTransactionRollbackException(
                    "Another transaction added the guard's row, and the database rolled this one back; retry it. "
                            + offers.fields(),
                    "40001",
                    e.getErrorCode(),
                    e);
        }
    }

    /** Also raises the added rows to the floor, in case the writer commits despite the rejection. */
    void refuseBelow(long least, List<Offer> added) throws SQLException {
        Offer refused = null;
        for (Offer offer : added) {
            if (offer.token().value() < least) {
                limited.update(dialect.raiseToFloor(table), least, offer.resource(), least);
                refused = refused == null ? offer : refused;
            }
        }
        if (refused != null) {
            throw new StaleTokenException(refused, new FencingToken(least));
        }
    }

    /**
     * Admits without reading a row that may be absent: InnoDB would lock the gap, and writers of new resources would
     * block each other.
     */
    private void admitByAdding(Offer offer) throws SQLException {
        long token = offer.token().value();
        limited.update(dialect.addOrRaise(table), rowOf(offer), token, token, token);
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
        return new MissingFloorException(table);
    }

    /** Runs an update, and returns whether it matched a row. */
    private boolean change(String text, Object... parameters) throws SQLException {
        return dialect.answersWithRows() ? !all(text, parameters).isEmpty() : limited.update(text, parameters) > 0;
    }

    private OptionalLong find(String text, Object... parameters) throws SQLException {
        return first(limited.query(1, text, parameters));
    }

    static OptionalLong first(List<List<String>> rows) {
        return rows.isEmpty()
                ? OptionalLong.empty()
                : OptionalLong.of(Long.parseLong(rows.get(0).get(0)));
    }

    private List<Long> all(String text, Object... parameters) throws SQLException {
        return limited.query(1, text, parameters).stream()
                .map(row -> Long.valueOf(row.get(0)))
                .toList();
    }
}
