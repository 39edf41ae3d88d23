package io.locker.guards.jdbc;

import io.locker.api.Hold;
import io.locker.internal.sql.SqlFailure;
import io.locker.internal.sql.SqlProduct;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs the statements of one check that may wait for another transaction, all within one {@link WaitLimit}. Once it is
 * closed, the connection has the settings that it had before.
 *
 * <p>Each statement gets the database's own timeout, in the way that its {@link Timeout} describes. Those timeouts know
 * nothing of a hold that is lost meanwhile, and most apply to each lock by itself. So the {@link Watchdog} also cancels
 * a JDBC statement that outlasts the limit or its hold.
 */
final class LimitedStatements implements AutoCloseable {
    /**
     * A call that has used up its wait time still waits this long, because the previous holder may just be rolling
     * back.
     */
    private static final long SHORTEST_MILLIS = 200;

    /** A cancellation also hits a statement that is merely slow, so each statement first gets this long. */
    private static final long UNCANCELLED_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Connector/J gives this error the SQLSTATE of a deadlock, and SQL Server uses the number for one. */
    private static final int MYSQL_LOCK_WAIT_TIMEOUT = 1205;

    /** How a database limits the wait of a statement. */
    private enum Timeout {
        /** PostgreSQL reads {@code lock_timeout} when a wait begins, so a statement can set and restore it itself. */
        IN_STATEMENT,
        /** MariaDB's {@code SET STATEMENT}, in whole seconds. */
        PREFIX,
        /** JDBC's query timeout, in whole seconds. */
        QUERY,
        /**
         * A setting of the session, for the time of the check. A query timeout would change the settings of H2 and
         * SQLite for good. MySQL has no timeout for a single write: it ignores {@code SET_VAR} for this variable, and
         * {@code MAX_EXECUTION_TIME} for writes. Its drivers cancel one through a new login, which the server may
         * refuse, and R2DBC cannot cancel at all.
         */
        SESSION
    }

    private final Statements statements;
    private final @Nullable JdbcStatements jdbc;
    private final SqlProduct product;
    private final WaitLimit limit;
    private final long startedAt = System.nanoTime();

    private Timeout timeout;
    private @Nullable String restore;

    /** The lock timeout that H2 or SQLite had before the check shortened it; zero if it is unchanged. */
    private int ownMillis;

    private volatile boolean cancelled;

    private LimitedStatements(Statements statements, WaitLimit limit) throws SQLException {
        this.statements = statements;
        this.limit = limit;
        jdbc = statements instanceof JdbcStatements own ? own : null;
        product = statements.product();
        timeout = switch (product) {
            case POSTGRESQL -> Timeout.IN_STATEMENT;
            case H2, SQLITE -> Timeout.SESSION;
            case MYSQL -> {
                // MySQL's own JDBC driver refuses a query that begins with SET.
                if (statements.version().contains("MariaDB") && (jdbc == null || jdbc.hasMariaDbDriver())) {
                    yield Timeout.PREFIX;
                }
                yield Timeout.SESSION;
            }
            default -> Timeout.QUERY;
        };
    }

    /** Starts the limit. */
    static LimitedStatements open(Statements statements, WaitLimit limit) throws SQLException {
        LimitedStatements limited = new LimitedStatements(statements, limit);
        limited.limitSession();
        if (limited.jdbc != null && limited.jdbc.canCancel()) {
            Watchdog.watch(limited);
        }
        return limited;
    }

    private void limitSession() throws SQLException {
        if (product == SqlProduct.HSQLDB) {
            beginTransaction();
        } else if (timeout == Timeout.SESSION && product == SqlProduct.MYSQL) {
            shortenOnMysql();
        } else if (timeout == Timeout.SESSION) {
            shorten(Objects.requireNonNull(jdbc));
        }
    }

    private void shortenOnMysql() throws SQLException {
        String undo = "set session innodb_lock_wait_timeout = @locker_lock_wait_timeout";
        try {
            statements.changeSession(
                    "set @locker_lock_wait_timeout = @@session.innodb_lock_wait_timeout,"
                            + " session innodb_lock_wait_timeout ="
                            + " cast(least(@@session.innodb_lock_wait_timeout, " + secondsLeft() + ") as unsigned)",
                    undo);
            restore = undo;
        } catch (SQLException e) {
            if (SqlFailure.of(e) != SqlFailure.FIREWALL) {
                throw e;
            }
            timeout = Timeout.QUERY;
        }
    }

    /** On HSQLDB, neither a timeout nor a cancellation ends the wait of the statement that begins a transaction. */
    private void beginTransaction() throws SQLException {
        try {
            statements.update("start transaction");
        } catch (SQLException e) {
            if (!"25001".equals(e.getSQLState())) { // It has begun already.
                throw e;
            }
        }
    }

    private void shorten(JdbcStatements embedded) throws SQLException {
        int own = embedded.lockTimeoutMillis();
        long millis = millisLeft();
        if (own > millis) {
            embedded.setLockTimeoutMillis((int) millis);
            ownMillis = own;
        }
    }

    private long millisLeft() {
        return Math.max(SHORTEST_MILLIS, nanosLeft() / 1_000_000);
    }

    private int secondsLeft() {
        return (int) ((millisLeft() + 999) / 1000);
    }

    /** Returns the connection, for statements that cannot wait. */
    Statements statements() {
        return statements;
    }

    List<Hold> holds() {
        return limit.holds();
    }

    /** Returns what is left of the limit, which is negative once that has passed. */
    long nanosLeft() {
        return limit.nanos() - elapsedNanos();
    }

    long elapsedNanos() {
        return System.nanoTime() - startedAt;
    }

    /** Changes rows, and returns the driver's count. On PostgreSQL, the statement must not return rows itself. */
    int update(String sql, Object... parameters) throws SQLException {
        if (timeout == Timeout.IN_STATEMENT) {
            return query(1, sql + " returning 1", parameters).size();
        }
        return run(sql, 0, parameters, statements::update);
    }

    /** Does what {@link JdbcStatements#updateEach} does, on a database that the guard reaches only through JDBC. */
    boolean updateEach(String sql, List<Object[]> parameters) throws SQLException {
        JdbcStatements batches = Objects.requireNonNull(jdbc);
        return run(sql, 0, new Object[0], (text, none) -> batches.updateEach(text, parameters));
    }

    /** Reads or changes rows, and returns the columns of each row as text. */
    List<List<String>> query(int columns, String sql, Object... parameters) throws SQLException {
        return run(sql, columns, parameters, (text, values) -> statements.query(columns, text, values));
    }

    private interface Call<T> {
        T run(String sql, Object[] parameters) throws SQLException;
    }

    private <T> T run(String sql, int columns, Object[] parameters, Call<T> call) throws SQLException {
        try {
            return switch (timeout) {
                case IN_STATEMENT -> {
                    Object[] all = Arrays.copyOf(parameters, parameters.length + 1);
                    all[parameters.length] = millisLeft();
                    yield call.run(withLockTimeout(sql, columns), all);
                }
                case PREFIX ->
                    call.run("set statement innodb_lock_wait_timeout = " + secondsLeft() + " for " + sql, parameters);
                case QUERY -> runWithQueryTimeout(sql, parameters, call);
                case SESSION -> call.run(sql, parameters);
            };
        } catch (SQLException e) {
            if (timeout == Timeout.QUERY || SqlFailure.of(e) != SqlFailure.FIREWALL) {
                throw e;
            }
            return runWithQueryTimeout(sql, parameters, call);
        }
    }

    /**
     * PostgreSQL runs the branches of a union in their order, and a common table expression when it is first read. An
     * error rolls the setting back. A shorter timeout of the transaction stays in force.
     */
    private static String withLockTimeout(String sql, int columns) {
        String noRow = "select null" + ", null".repeat(columns - 1) + " where ";
        return "with result as (" + sql + ") " + noRow + "set_config('lock_timeout', least(?, nullif(1000 * extract("
                + "epoch from set_config('locker.lock_timeout', current_setting('lock_timeout'), true)::interval), 0))"
                + "::int::text, true) is null union all select * from result union all " + noRow
                + "set_config('lock_timeout', current_setting('locker.lock_timeout'), true) is null";
    }

    private <T> T runWithQueryTimeout(String sql, Object[] parameters, Call<T> call) throws SQLException {
        if (jdbc == null) {
            return call.run(sql, parameters);
        }
        jdbc.setTimeoutSeconds(secondsLeft());
        try {
            return call.run(sql, parameters);
        } finally {
            jdbc.setTimeoutSeconds(0);
        }
    }

    /** Returns whether a statement failed because it had waited for too long. */
    boolean hasTimedOut(SQLException e) {
        if (SqlFailure.of(e) == SqlFailure.LOCK_TIMEOUT) {
            return !String.valueOf(e.getMessage()).contains("[SQLITE_BUSY_SNAPSHOT]");
        }
        if (product == SqlProduct.MYSQL && e.getErrorCode() == MYSQL_LOCK_WAIT_TIMEOUT) {
            return true;
        }
        // Drivers report a cancellation in many ways, HSQLDB's as a rollback.
        return cancelled || (isPastLimit() && (SqlFailure.isTimeout(e) || "40502".equals(e.getSQLState())));
    }

    private boolean isPastLimit() {
        return elapsedNanos() >= limit.nanos() - 1_000_000;
    }

    /** Returns whether the running statement should be cancelled. The database's own timeout gets the first chance. */
    boolean isOverdue() {
        long elapsed = elapsedNanos();
        long grace = jdbc != null && jdbc.isDerby() ? 0 : UNCANCELLED_NANOS;
        return elapsed >= UNCANCELLED_NANOS
                && (jdbc == null || jdbc.runningNanos() >= UNCANCELLED_NANOS)
                && (elapsed - grace >= Math.max(limit.nanos(), UNCANCELLED_NANOS) || limit.hasHoldEnded());
    }

    /** Cancels the running statement, if there is one. May block. */
    void cancel() {
        if (jdbc != null) {
            jdbc.cancel(() -> cancelled = true);
        }
    }

    /** Stops the cancellations, so that the connection can be asked why the check has failed. */
    void stopWatching() {
        if (jdbc != null && jdbc.canCancel()) {
            Watchdog.forget(this);
            jdbc.stopCancelling();
        }
    }

    @Override
    public void close() throws SQLException {
        stopWatching();
        if (jdbc != null && ownMillis > 0) {
            jdbc.setLockTimeoutMillis(ownMillis);
        }
        if (restore != null) {
            statements.changeSession(restore, "");
        }
    }
}
