package io.locker.jdbc.file;

import io.locker.jdbc.connection.Row;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The statements of one SQLite connection, prepared once and kept. For one thread at a time. */
final class SqliteStatementRunner {

    private final Connection connection;
    private final Map<String, PreparedStatement> prepared = new HashMap<>();

    SqliteStatementRunner(Connection connection) {
        this.connection = connection;
    }

    /** Runs a statement without a result, and returns the number of changed rows. */
    int change(String sql, Object... values) throws SQLException {
        return prepare(sql, values).executeUpdate();
    }

    /** Runs a pragma that takes several steps. A prepared statement would take only the first. */
    int runToEnd(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            return statement.executeUpdate(sql);
        }
    }

    /** Returns the first row, or null if there is none. */
    <T> @Nullable T first(Row<T> row, String sql, Object... values) throws SQLException {
        try (ResultSet result = query(sql, values)) {
            return result.next() ? row.read(result) : null;
        }
    }

    /** Returns all rows. */
    <T> List<T> all(Row<T> row, String sql, Object... values) throws SQLException {
        try (ResultSet result = query(sql, values)) {
            if (!result.next()) {
                return List.of();
            }
            List<T> rows = new ArrayList<>();
            do {
                rows.add(row.read(result));
            } while (result.next());
            return rows;
        }
    }

    /** Returns the number from a query with one row and one column. */
    long number(String sql, Object... values) throws SQLException {
        try (ResultSet result = query(sql, values)) {
            if (!result.next()) {
                throw new SQLException("The query returned no row. sql=" + sql);
            }
            return result.getLong(1);
        }
    }

    /** Runs a query. The caller must read the result to the end, and close it before the next statement. */
    ResultSet query(String sql, Object... values) throws SQLException {
        return prepare(sql, values).executeQuery();
    }

    private PreparedStatement prepare(String sql, Object... values) throws SQLException {
        PreparedStatement statement = prepared.get(sql);
        if (statement == null) {
            statement = connection.prepareStatement(sql);
            prepared.put(sql, statement);
        }
        for (int i = 0; i < values.length; i++) {
            statement.setObject(i + 1, values[i]);
        }
        return statement;
    }
}
