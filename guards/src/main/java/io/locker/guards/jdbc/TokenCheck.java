package io.locker.guards.jdbc;

import io.locker.api.FencingToken;
import io.locker.api.Hold;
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
 * Checks tokens against the guard's table one by one, on every database but MySQL and MariaDB.
 *
 * <p>The row of a resource is changed, and so locked, by every check until its transaction ends. A row that is missing
 * is added, and then the floor is read. The {@link CleanUp} raises the floor before it removes a row. A transaction
 * that adds that row again therefore sees the raised floor.
 *
 * <p>The floor only stands in for the row that may have been removed, so {@link #isLatest} can overrule it.
 *
 * <p>No decision rests on a read that a replica could answer. A token is admitted by a write. The floor is read after a
 * write or under a row lock, with a locking read on PostgreSQL and MySQL. Any read may show that a token is stale,
 * because tokens only rise. If reads and writes keep disagreeing, a locking read decides on PostgreSQL.
 *
 * <p>Every statement that can wait for a row goes through {@link LimitedStatements}. On PostgreSQL, a timeout aborts
 * the transaction. So the {@link BatchCheck} first tries a write that skips a locked row, and this check asks who has
 * that row before it waits.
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
    private final FrozenTransactions frozen;

    /** The store in memory whose rows this check uses; null for the ordinary rows. */
    private final @Nullable String memoryId;

    /** The session that PostgreSQL has named before the current wait, as fields; empty for none. */
    private String blocker = "";

    TokenCheck(LimitedStatements limited, BatchSql target, FrozenTransactions frozen, @Nullable String memoryId) {
        statements = limited.statements();
        this.limited = limited;
        this.frozen = frozen;
        dialect = target.dialect();
        table = target.table();
        this.memoryId = memoryId;
        sql = CheckSql.of(dialect, table);
        isPostgres = dialect.product() == SqlProduct.POSTGRESQL;
    }

    /**
     * Accepts an offer and records its token, or rejects it. These databases refuse to update or add a row that has
     * changed since the snapshot, so a check of the snapshot differs only in its exception.
     */
    void admit(Offer offer, boolean checksSnapshot) throws SQLException {
        try {
            admitByRaising(offer);
        } catch (SQLException e) {
            throw explain(e, new Batch(List.of(offer)), checksSnapshot);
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

    boolean obeysFloor() {
        return memoryId == null;
    }

    private void admitByRaising(Offer offer) throws SQLException {
        if (isPostgres) {
            refuseIfSeenLater(look(offer, false), offer); // A stale token need not wait.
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

    private static void refuseIfSeenLater(OptionalLong seen, Offer offer) {
        if (seen.isPresent() && seen.getAsLong() > offer.token().value()) {
            throw new StaleTokenException(offer, new FencingToken(seen.getAsLong()));
        }
    }

    private boolean raise(Offer offer) throws SQLException {
        long token = offer.token().value();
        if (isPostgres) {
            List<BlockingSession> sessions = BlockingSession.beforeWait(statements, dialect, table, rowOf(offer));
            blocker = sessions.isEmpty() ? "" : sessions.getFirst().fields();
            frozen.endIfFrozen(sessions, offer.resource());
        }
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
            if (offer.token().value() < least && (refused != null || !isLatest(offer))) {
                limited.update(dialect.raiseToFloor(table), least, offer.resource(), least);
                refused = refused == null ? offer : refused;
            }
        }
        if (refused != null) {
            throw new StaleTokenException(refused, new FencingToken(least));
        }
    }

    /**
     * Asks the backend whether the hold of an offer still has its lock; false for an offer without a hold. The
     * transaction must have locked the offer's row. No removed row can then have had a greater token of this lock, and
     * the check of any successor has to wait for this transaction.
     */
    boolean isLatest(Offer offer) {
        List<Hold> holds = limited.holds();
        return holds.stream()
                .filter(hold -> holds.size() == 1 || hold.name().value().equals(offer.resource()))
                .filter(hold -> hold.token().equals(offer.token()))
                .anyMatch(GuardTable::isConfirmed);
    }

    private SQLException incomplete() {
        return new MissingFloorException(table);
    }

    /** Runs an update, and returns whether it matched a row. */
    private boolean change(String text, Object... parameters) throws SQLException {
        // The second column of PostgreSQL's add only takes a lock.
        int columns = text.equals(sql.add()) ? 2 : 1;
        return dialect.answersWithRows()
                ? !limited.query(columns, text, parameters).isEmpty()
                : limited.update(text, parameters) > 0;
    }

    private OptionalLong find(String text, Object... parameters) throws SQLException {
        return first(limited.query(1, text, parameters));
    }

    static OptionalLong first(List<List<String>> rows) {
        return rows.isEmpty()
                ? OptionalLong.empty()
                : OptionalLong.of(Long.parseLong(rows.get(0).get(0)));
    }
}
