package io.locker.guards.jdbc;

import io.locker.api.Hold;
import io.locker.api.MergeBatch;
import io.locker.api.MergePoint;
import io.locker.api.MergedOperation;
import io.locker.api.OutcomeUnknownException;
import io.locker.internal.sql.SqlFailure;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import javax.sql.DataSource;

/**
 * Applies the operations of a {@link MergePoint} exactly once, in a database. The ids of the operations and their
 * outcomes are written in the transaction that does the work, so a repeated operation gets its original outcome.
 *
 * <pre>{@code
 * var worker = guard.<Integer, Integer>worker(database, (connection, batch) -> {
 *     int left = read(connection);
 *     for (var order : batch.operations()) {
 *         left -= order.value();
 *         order.settle(left);
 *     }
 *     write(connection, left); // committed by the guard
 * });
 * int left = locker.mergePoint("stock/42", options, worker).submit(3);
 * }</pre>
 *
 * <p>Each batch is one transaction, which begins with the {@linkplain JdbcGuard#check check} of the token: a holder
 * that has lost the lock changes nothing. The notes of {@link JdbcGuard} on databases and isolation also apply here.
 *
 * <p>If the database is down, or the tables {@code locker_guard} and {@code locker_merged} are missing, the callers get
 * an {@code OutcomeUnknownException}. If the worker leaves an operation without an outcome, nothing that it has written
 * for that operation is committed.
 *
 * <h2>What is remembered, and for how long</h2>
 *
 * <p>The table has one row for each client and merge point, with the outcomes that the client may still ask for. Each
 * operation states which outcomes its client has received, and those are removed with the next batch. The row of a
 * client that has been inactive for {@value #DAYS} days, by the database's clock, is removed when the next new client
 * arrives; {@link #cleanUp} does the same for unused merge points. An operation is therefore applied twice only if its
 * client was paused for longer than that while the operation was pending.
 *
 * <p>Instances are immutable and thread-safe.
 */
public final class JdbcMergeGuard {
    /** The default name of the table. */
    public static final String TABLE = "locker_merged";

    /** The number of days for which an inactive client is remembered. */
    public static final int DAYS = 30;

    private final JdbcGuard guard;
    private final String table;

    /** Creates a guard with the tables {@value JdbcGuard#TABLE} and {@value #TABLE}. No I/O. */
    public JdbcMergeGuard() {
        this(new JdbcGuard(), TABLE);
    }

    /**
     * Creates a guard with the given tables. No I/O.
     *
     * @param guard the guard that checks the tokens
     * @param table the name of the table of outcomes: letters, digits and underscores, optionally preceded by a schema
     *     name and a dot
     * @throws IllegalArgumentException if the table name contains other characters
     */
    public JdbcMergeGuard(JdbcGuard guard, String table) {
        this.guard = guard;
        this.table = JdbcGuard.checkName(table);
    }

    /**
     * The work for one batch, which runs in a transaction that the guard begins and ends.
     *
     * @param <O> the type of the operations
     * @param <R> the type of the results
     */
    @FunctionalInterface
    public interface Work<O, R> {

        /**
         * Applies a batch, and settles each of its operations. May be called again with the same operations if the
         * database aborted the transaction.
         *
         * @param connection a connection in a transaction; not to be committed, rolled back or closed
         * @param batch the operations that have not been applied yet
         * @throws Exception if the work fails; the transaction is rolled back
         */
        void apply(Connection connection, MergeBatch<O, R> batch) throws Exception;
    }

    /**
     * Creates the tables if they do not exist, including that of the {@link JdbcGuard}. Several instances may do so at
     * once. If the program lacks the privilege, have an administrator run {@link #script}.
     *
     * @param connection a connection, in auto-commit mode or in a transaction that the caller commits
     * @throws SQLException if the tables cannot be created
     */
    public void createTables(Connection connection) throws SQLException {
        guard.createTable(connection);
        new TableCreation(Statements.of(connection), Dialect.of(connection)).createOutcomesTable(table);
    }

    /**
     * Returns the statements that create the tables, for the database of a connection. Nothing is run.
     *
     * @param connection a connection, used only to identify the database
     * @return the statements, each ending with a semicolon. If the tables exist, they do nothing, or fail on Derby,
     *     Oracle and Db2
     * @throws SQLException if the database is not supported
     */
    public String script(Connection connection) throws SQLException {
        return guard.script(connection) + Dialect.of(connection).outcomesSchema(table) + ";\n";
    }

    /**
     * Returns the worker for a merge point. The resource that it guards has the same name as the merge point.
     *
     * @param connections the data source, from which one connection is borrowed per batch
     * @param work the callback that applies the operations that have not been applied yet
     * @param <O> the type of the operations
     * @param <R> the type of the results
     * @return the worker. It throws an {@link OutcomeUnknownException} if a batch failed, and the guard cannot tell
     *     whether this or another holder has applied it. The exception's cause gives the reason, such as a stale token
     */
    public <O, R> MergePoint.Worker<O, R> worker(DataSource connections, Work<O, R> work) {
        return batch -> apply(connections, batch, work);
    }

    private <O, R> void apply(DataSource connections, MergeBatch<O, R> batch, Work<O, R> work) throws Exception {
        try {
            RetriedTransaction.run(connections, batch.hold(), connection -> applyNew(connection, batch, work));
        } catch (OutcomeUnknownException e) {
            throw e;
        } catch (Exception | Error failure) {
            if (!isAppliedAlready(connections, batch, failure)) {
                throw failure;
            }
        }
    }

    /**
     * A failure tells callers that their operations are not applied. A rollback does not prove that: an earlier holder
     * may have applied them, or may still do so, because the rollback has undone the check of the token too. So this
     * commits the token, and looks the operations up.
     *
     * <p>An operation that has failed by itself is not tried again. Its failure is stored, because a later holder may
     * still find a copy of it in an old claim. Without the hold, nobody hears of the failure, and the next holder
     * tries.
     */
    private <O, R> boolean isAppliedAlready(DataSource connections, MergeBatch<O, R> batch, Throwable failure) {
        List<MergedOperation<O, R>> fresh = new ArrayList<>();
        try {
            RetriedTransaction.run(connections, batch.hold(), connection -> {
                Map<String, AppliedOperations> applied = lookUp(connection, batch);
                fresh.clear();
                fresh.addAll(settleApplied(batch, applied));
                if (!fresh.isEmpty()
                        && batch.operations().size() == 1
                        && batch.hold().isValid()) {
                    fresh.getFirst().fail(failure.toString());
                    store(connection, batch, fresh, applied);
                }
            });
            return fresh.isEmpty();
        } catch (Exception | Error e) {
            throw unknown(batch, failure, e);
        }
    }

    private static OutcomeUnknownException unknown(MergeBatch<?, ?> batch, Throwable failure, Throwable ofLookUp) {
        String sentence = ofLookUp instanceof SQLException refusal && !SqlFailure.isConnectionFailure(refusal)
                ? "The guard cannot use its tables. If they are missing, call createTables."
                : "The batch failed, and the guard cannot determine whether another holder has applied it.";
        OutcomeUnknownException unknown = new OutcomeUnknownException(
                sentence + " name=" + batch.hold().name().value() + " why=" + ofLookUp, failure);
        unknown.addSuppressed(ofLookUp);
        return unknown;
    }

    private <O, R> void applyNew(Connection connection, MergeBatch<O, R> batch, Work<O, R> work) throws Exception {
        Map<String, AppliedOperations> applied = lookUp(connection, batch);
        List<MergedOperation<O, R>> fresh = settleApplied(batch, applied);
        if (!fresh.isEmpty()) {
            work.apply(connection, new NewOperations<>(batch.hold(), List.copyOf(fresh)));
            store(connection, batch, fresh, applied);
        }
    }

    /** Adds the outcomes of operations to what is remembered. */
    private <O, R> void store(
            Connection connection,
            MergeBatch<O, R> batch,
            List<MergedOperation<O, R>> settled,
            Map<String, AppliedOperations> applied)
            throws SQLException {
        settled.forEach(one -> of(one, applied).add(one));
        String resource = batch.hold().name().value();
        new OutcomesTable(connection, table)
                .write(resource, applied, Duration.ofDays(DAYS).toSeconds());
    }

    /** Checks the token, and reads what is remembered of the clients in a batch. */
    private Map<String, AppliedOperations> lookUp(Connection connection, MergeBatch<?, ?> batch) throws SQLException {
        String resource = batch.hold().name().value();
        guard.check(connection, resource, batch.hold());
        Set<String> clients =
                batch.operations().stream().map(one -> one.id().client()).collect(Collectors.toSet());
        return new OutcomesTable(connection, table).read(resource, clients);
    }

    /** Settles the operations that were applied before, and returns the others. */
    private static <O, R> List<MergedOperation<O, R>> settleApplied(
            MergeBatch<O, R> batch, Map<String, AppliedOperations> applied) {
        List<MergedOperation<O, R>> fresh = new ArrayList<>();
        for (MergedOperation<O, R> one : batch.operations()) {
            if (!of(one, applied).settle(one)) {
                fresh.add(one);
            }
        }
        return fresh;
    }

    private static AppliedOperations of(MergedOperation<?, ?> one, Map<String, AppliedOperations> applied) {
        return Objects.requireNonNull(applied.get(one.id().client()));
    }

    private record NewOperations<O, R>(Hold hold, List<MergedOperation<O, R>> operations) implements MergeBatch<O, R> {}

    /**
     * Removes the stored outcomes of inactive clients, at all merge points.
     *
     * @param connections the data source, from which one connection is borrowed
     * @param olderThan the minimum time of inactivity, on the database's clock; at least one second. It should exceed
     *     the longest possible pause of a process, such as {@value #DAYS} days
     * @return the number of rows removed
     * @throws SQLException if a database error occurs; nothing was removed, and a retry is safe
     */
    public int cleanUp(DataSource connections, Duration olderThan) throws SQLException {
        long seconds = olderThan.toSeconds();
        if (seconds < 1) {
            throw new IllegalArgumentException("olderThan must be at least one second. olderThan=" + olderThan);
        }
        try (Connection connection = connections.getConnection()) {
            int removed = new OutcomesTable(connection, table).forget("", seconds);
            if (!connection.getAutoCommit()) {
                connection.commit();
            }
            return removed;
        }
    }
}
