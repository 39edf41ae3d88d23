package io.locker.guards.jdbc;

import io.locker.internal.sql.SqlProduct;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/**
 * Runs the guard's SQL on one connection, and blocks meanwhile. Each {@code ?} stands for a string or a number. Not
 * public API.
 */
@SuppressWarnings("doclint:missing")
public interface Statements {
    static Statements of(Connection connection) {
        return new JdbcStatements(connection, 0);
    }

    /** Fails if the guard does not support the database. */
    SqlProduct product() throws SQLException;

    String version() throws SQLException;

    void execute(String sql) throws SQLException;

    /** Returns the driver's count of rows. */
    int update(String sql, Object... parameters) throws SQLException;

    /** Returns the first columns of each row as text. */
    List<List<String>> query(int columns, String sql, Object... parameters) throws SQLException;
}
