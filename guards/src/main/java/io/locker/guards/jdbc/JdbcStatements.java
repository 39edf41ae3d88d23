package io.locker.guards.jdbc;

import io.locker.internal.sql.SqlFailure;
import io.locker.internal.sql.SqlProduct;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs the guard's statements on a JDBC connection. */
final class JdbcStatements implements Statements {
    private final Connection connection;
    private final int timeoutSeconds;
    private @Nullable SqlProduct product;

    /** A timeout of zero stands for none. */
    JdbcStatements(Connection connection, int timeoutSeconds) {
        this.connection = connection;
        this.timeoutSeconds = timeoutSeconds;
    }

    boolean isInTransaction() throws SQLException {
        return !connection.getAutoCommit();
    }

    /** The drivers' own levels for snapshots have greater numbers too. */
    boolean isAboveReadCommitted() throws SQLException {
        return connection.getTransactionIsolation() > Connection.TRANSACTION_READ_COMMITTED;
    }

    @Override
    public SqlProduct product() throws SQLException {
        if (product == null) {
            product = SqlProduct.of(connection);
        }
        if (!Dialect.supports(product)) {
            throw new SQLException("The guard does not support this database, and nothing was done. known="
                    + Stream.of(SqlProduct.values()).filter(Dialect::supports).toList() + " product="
                    + connection.getMetaData().getDatabaseProductName());
        }
        return product;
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
            return bind(statement, parameters).executeUpdate();
        }
    }

    @Override
    public List<List<String>> query(int columns, String sql, Object... parameters) throws SQLException {
        try (PreparedStatement query = connection.prepareStatement(sql);
                ResultSet result = bind(query, parameters).executeQuery()) {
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
