package io.locker.guards.jdbc;

import io.locker.internal.sql.SqlProduct;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/** Runs the guard's SQL on one connection, and blocks meanwhile. Not public API. */
@org.jetbrains.annotations.ApiStatus.Internal
public interface Statements {
    /**
     * Adapts JDBC.
     *
     * @param connection a connection, which is not closed
     * @return its statements
     */
    static Statements of(Connection connection) {
        return new JdbcStatements(connection);
    }

    /**
     * {@return the kind of database}
     *
     * @throws SQLException if the guard does not support the database
     */
    SqlProduct product() throws SQLException;

    /**
     * {@return the server's version}
     *
     * @throws SQLException if the database fails
     */
    String version() throws SQLException;

    /**
     * Runs a statement without preparing it.
     *
     * @param sql the statement
     * @throws SQLException if the database fails
     */
    void execute(String sql) throws SQLException;

    /**
     * Changes a setting of the session, or changes it back.
     *
     * @param sql the statement
     * @param undo the statement that the connection must still get if the check is abandoned from now on; empty for
     *     none. Only a reactive check can be abandoned
     * @throws SQLException if the database fails
     */
    default void changeSession(String sql, String undo) throws SQLException {
        execute(sql);
    }

    /**
     * Changes rows.
     *
     * @param sql the statement
     * @param parameters a string or a number for each {@code ?}
     * @return the driver's count of rows
     * @throws SQLException if the database fails
     */
    int update(String sql, Object... parameters) throws SQLException;

    /**
     * Reads rows.
     *
     * @param columns how many columns to read
     * @param sql the statement
     * @param parameters a string or a number for each {@code ?}
     * @return the columns of each row as text
     * @throws SQLException if the database fails
     */
    List<List<String>> query(int columns, String sql, Object... parameters) throws SQLException;
}
