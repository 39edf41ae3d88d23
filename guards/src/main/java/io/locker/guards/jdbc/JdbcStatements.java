package io.locker.guards.jdbc;

import io.locker.internal.sql.SqlFailure;
import io.locker.internal.sql.SqlProduct;
import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs the guard's statements on a JDBC connection. */
final class JdbcStatements implements Statements {
    /** By the name that a driver reports. Matching it anew would take a noticeable part of an embedded check. */
    private static final Map<String, SqlProduct> PRODUCTS = new ConcurrentHashMap<>();

    private final Connection connection;
    private int timeoutSeconds;
    private @Nullable SqlProduct product;

    /** Guards the next four fields. A statement ends only after its cancellation, which so cannot hit a later one. */
    private final ReentrantLock cancelling = new ReentrantLock();

    private @Nullable Statement running;
    private @Nullable Thread runner;
    private boolean interrupted;
    private boolean cancellable = true;

    private volatile long runningSince;

    JdbcStatements(Connection connection) {
        this.connection = connection;
    }

    /** Sets the query timeout of the following statements; zero for none. */
    void setTimeoutSeconds(int seconds) {
        timeoutSeconds = seconds;
    }

    boolean hasMariaDbDriver() throws SQLException {
        return connection.getMetaData().getDriverName().startsWith("MariaDB");
    }

    /** H2 and SQLite notice no cancellation while they wait for a lock. */
    boolean canCancel() {
        return product != SqlProduct.H2 && product != SqlProduct.SQLITE;
    }

    /** Derby has no timeout that a session could set. Only an interrupt ends its wait, and closes the connection. */
    boolean isDerby() {
        return product == SqlProduct.DERBY;
    }

    /** Cancels the running statement from another thread, after the given action. Does nothing if none runs. */
    void cancel(Runnable first) {
        cancelling.lock();
        try {
            if (running == null || runner == null || !cancellable) {
                return;
            }
            first.run();
            if (!isDerby()) {
                running.cancel();
            } else if (!runner.isInterrupted()) {
                interrupted = true;
                runner.interrupt();
            }
        } catch (SQLException e) {
            cancellable = false; // Each further try would be another refused login.
            System.getLogger(JdbcGuard.class.getName())
                    .log(System.Logger.Level.DEBUG, "Failed to cancel a guard's statement.", e);
        } finally {
            cancelling.unlock();
        }
    }

    /** Returns the time since a statement last began or ended. */
    long runningNanos() {
        return System.nanoTime() - runningSince;
    }

    void stopCancelling() {
        cancelling.lock();
        try {
            cancellable = false;
        } finally {
            cancelling.unlock();
        }
    }

    private void setRunning(@Nullable Statement statement) {
        if (!canCancel()) {
            return;
        }
        cancelling.lock();
        try {
            running = statement;
            runningSince = System.nanoTime();
            runner = Thread.currentThread();
            if (interrupted) {
                interrupted = false;
                Thread.interrupted(); // The interrupt was meant for the database, and not for the caller.
            }
        } finally {
            cancelling.unlock();
        }
    }

    boolean isInTransaction() throws SQLException {
        return !connection.getAutoCommit();
    }

    /** Runs work in a transaction of its own, on a connection that is in none. */
    void inTransaction(AnnotationGuard.Use work) throws SQLException {
        boolean autoCommit = connection.getAutoCommit();
        connection.setAutoCommit(false);
        try {
            work.accept(this);
            connection.commit();
        } finally {
            if (!connection.isClosed()) { // Derby closes it to end a wait.
                connection.rollback();
                connection.setAutoCommit(autoCommit);
            }
        }
    }

    /** The drivers' own levels for snapshots have greater numbers too. */
    boolean isAboveReadCommitted() throws SQLException {
        return connection.getTransactionIsolation() > Connection.TRANSACTION_READ_COMMITTED;
    }

    @Override
    public SqlProduct product() throws SQLException {
        if (product == null) {
            product = identify();
        }
        if (!Dialect.supports(product)) {
            throw new SQLException("The guard does not support this database, and nothing was done. known="
                    + Stream.of(SqlProduct.values()).filter(Dialect::supports).toList() + " product="
                    + connection.getMetaData().getDatabaseProductName());
        }
        return product;
    }

    private SqlProduct identify() throws SQLException {
        String name = connection.getMetaData().getDatabaseProductName();
        SqlProduct known = PRODUCTS.get(name);
        if (known == null) {
            known = SqlProduct.of(connection);
            PRODUCTS.put(name, known);
        }
        return known;
    }

    @Override
    public String version() throws SQLException {
        return connection.getMetaData().getDatabaseProductVersion();
    }

    @Override
    public void execute(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /** Returns the session's lock timeout on H2 or SQLite. */
    int lockTimeoutMillis() throws SQLException {
        String sql = product == SqlProduct.H2 ? "call lock_timeout()" : "pragma busy_timeout";
        try (PreparedStatement query = connection.prepareStatement(sql);
                ResultSet result = query.executeQuery()) {
            if (!result.next()) {
                throw new SQLException("The database did not report its lock timeout. query=" + sql);
            }
            return result.getInt(1);
        }
    }

    /** Sets the session's lock timeout on H2 or SQLite. */
    void setLockTimeoutMillis(int millis) throws SQLException {
        if (!EmbeddedLockTimeout.trySet(connection, product(), millis)) {
            execute((product == SqlProduct.H2 ? "set lock_timeout " : "pragma busy_timeout = ") + millis);
        }
    }

    /** Runs a statement whose failure leaves the transaction usable. */
    void executeAfterSavepoint(String sql) throws SQLException {
        Savepoint savepoint = null;
        try {
            execute("savepoint locker_guard"); // XA forbids JDBC's savepoints.
        } catch (SQLException e) {
            if (SqlFailure.of(e) != SqlFailure.FIREWALL) {
                throw e;
            }
            savepoint = connection.setSavepoint();
        }
        try {
            execute(sql);
        } catch (SQLException e) {
            try {
                if (savepoint == null) {
                    execute("rollback to savepoint locker_guard");
                } else {
                    connection.rollback(savepoint);
                }
            } catch (SQLException gone) { // as with pgjdbc's cleanupSavepoints, which has rolled back by itself
                e.addSuppressed(gone);
            }
            throw e;
        }
    }

    @Override
    public int update(String sql, Object... parameters) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            setRunning(bind(statement, parameters));
            try {
                return statement.executeUpdate();
            } finally {
                setRunning(null);
            }
        }
    }

    /** Runs an update for each set of parameters in one batch, and returns whether each has counted one row. */
    boolean updateEach(String sql, List<Object[]> parameters) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (Object[] values : parameters) {
                bind(statement, values).addBatch();
            }
            setRunning(statement);
            try {
                return Arrays.stream(statement.executeBatch()).allMatch(count -> count == 1);
            } catch (BatchUpdateException e) {
                // Derby gives the batch a state of its own.
                throw Objects.requireNonNullElse(e.getNextException(), e);
            } finally {
                setRunning(null);
            }
        }
    }

    @Override
    public List<List<String>> query(int columns, String sql, Object... parameters) throws SQLException {
        try (PreparedStatement query = connection.prepareStatement(sql)) {
            setRunning(bind(query, parameters));
            try {
                return rowsOf(query, columns);
            } finally {
                setRunning(null);
            }
        }
    }

    private static List<List<String>> rowsOf(PreparedStatement query, int columns) throws SQLException {
        try (ResultSet result = query.executeQuery()) {
            List<List<String>> rows = new ArrayList<>();
            while (result.next()) {
                List<String> row = new ArrayList<>();
                for (int column = 1; column <= columns; column++) {
                    row.add(result.getString(column));
                }
                rows.add(row);
            }
            return rows;
        }
    }

    private PreparedStatement bind(PreparedStatement statement, Object... parameters) throws SQLException {
        if (timeoutSeconds > 0) {
            statement.setQueryTimeout(timeoutSeconds);
        }
        Dialect dialect = new Dialect(product());
        for (int at = 0; at < parameters.length; at++) {
            dialect.bind(statement, at + 1, parameters[at]);
        }
        return statement;
    }
}
