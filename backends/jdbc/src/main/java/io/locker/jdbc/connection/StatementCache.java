package io.locker.jdbc.connection;

import io.locker.internal.sql.SqlFailure;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A connection with the prepared statements that it used last. Only the borrower of the connection may use it.
 *
 * <p>A statement is kept only after the database has answered it, so none that failed, timed out or was cancelled runs
 * again. The statements end with their connection.
 */
public final class StatementCache {
    /** A store has seven statements, and one more for each kind and size of a batch. */
    private static final int CAPACITY = 32;

    /** HSQLDB's state for a statement that it has not run, because its table is gone. A new one tells the reason. */
    private static final String INVALID_STATEMENT = "07502";

    /** Executes a prepared statement, and closes its result. */
    public interface Execution<T> {
        T run(PreparedStatement statement) throws SQLException;
    }

    private final Connection connection;
    private final int capacity;

    /** The statements by their text, the least recently used first. One that is running is not among them. */
    private final Map<String, PreparedStatement> idle = new LinkedHashMap<>();

    private StatementCache(Connection connection, int capacity) {
        this.connection = connection;
        this.capacity = capacity;
    }

    /** Returns the cache for a connection that Locker has opened, and will close. */
    static StatementCache keeping(Connection connection) {
        return new StatementCache(connection, CAPACITY);
    }

    /** Returns a cache that closes each statement after its use. */
    public static StatementCache none(Connection connection) {
        return new StatementCache(connection, 0);
    }

    public Connection connection() {
        return connection;
    }

    /** Runs a statement. The execution must set all its parameters and limits. */
    public <T> T run(String sql, Execution<T> execution) throws SQLException {
        if (capacity == 0) {
            try (PreparedStatement statement = connection.prepareStatement(sql)) {
                return execution.run(statement);
            }
        }
        PreparedStatement kept = idle.remove(sql);
        if (kept != null) {
            try {
                return runAndKeep(sql, kept, execution);
            } catch (SQLException e) {
                if (!INVALID_STATEMENT.equals(e.getSQLState())) {
                    throw e;
                }
            }
        }
        return runAndKeep(sql, connection.prepareStatement(sql), execution);
    }

    private <T> T runAndKeep(String sql, PreparedStatement statement, Execution<T> execution) throws SQLException {
        boolean answered = false;
        try {
            T result = execution.run(statement);
            answered = true;
            return result;
        } catch (SQLException e) {
            answered = SqlFailure.of(e) == SqlFailure.DUPLICATE_KEY;
            throw e;
        } finally {
            if (answered) {
                keep(sql, statement);
            } else {
                closeQuietly(statement);
            }
        }
    }

    /** Never fails, because the caller must learn the statement's outcome. */
    private void keep(String sql, PreparedStatement statement) {
        try {
            statement.clearParameters(); // a value may have a megabyte
            idle.put(sql, statement);
        } catch (SQLException e) {
            closeQuietly(statement);
        }
        if (idle.size() > capacity) {
            Iterator<PreparedStatement> oldest = idle.values().iterator();
            closeQuietly(oldest.next());
            oldest.remove();
        }
    }

    private static void closeQuietly(PreparedStatement statement) {
        try {
            statement.close();
        } catch (SQLException e) {
            // The statement is not used again, and the next one finds out whether the connection has failed.
        }
    }
}
