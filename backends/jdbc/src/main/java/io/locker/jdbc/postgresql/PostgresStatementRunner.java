package io.locker.jdbc.postgresql;

import io.locker.internal.sql.SqlProduct;
import io.locker.jdbc.choice.FirstTable;
import io.locker.jdbc.choice.StoreKind;
import io.locker.jdbc.choice.StoreName;
import io.locker.jdbc.choice.StoreSurvey;
import io.locker.jdbc.connection.Row;
import io.locker.jdbc.product.PostgresSafeguards;
import java.sql.Array;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;
import org.postgresql.PGStatement;

/** Statements on one borrowed connection: each is one round trip, and a transaction of its own. */
final class PostgresStatementRunner {
    private static final String BEGIN = "begin isolation level read committed; ";

    /**
     * What is known of the connections.
     *
     * @param pooled whether there may be a pooler in between, which loses prepared statements
     * @param otherIsolation whether transactions would begin with another isolation than READ COMMITTED
     */
    record ConnectionTraits(boolean pooled, boolean otherIsolation) {}

    private final Connection connection;
    private final ConnectionTraits traits;

    PostgresStatementRunner(Connection connection, ConnectionTraits traits) {
        this.connection = connection;
        this.traits = traits;
    }

    /** Returns a runner whose statements are planned each time, for the present size of the tables. */
    PostgresStatementRunner unprepared() {
        return new PostgresStatementRunner(connection, new ConnectionTraits(true, traits.otherIsolation));
    }

    /** Returns a runner whose statements see all earlier commits, whatever the connection's isolation level is. */
    PostgresStatementRunner readCommitted() {
        return new PostgresStatementRunner(connection, new ConnectionTraits(traits.pooled, true));
    }

    StoreSurvey survey(StoreName store) throws SQLException {
        return StoreSurvey.of(connection, SqlProduct.POSTGRESQL, store);
    }

    FirstTable firstTable(StoreName store) throws SQLException {
        return FirstTable.of(connection, SqlProduct.POSTGRESQL, store, StoreKind.NATIVE);
    }

    /** Returns all rows. */
    <T> List<T> all(Row<T> row, String sql, @Nullable Object... values) throws SQLException {
        String marker = PostgresDialect.comment(connection);
        String whole = traits.otherIsolation
                ? BEGIN + marker + sql + "; " + marker + "commit"
                : PostgresSafeguards.AT_PRIMARY + marker + sql;
        try (PreparedStatement statement = connection.prepareStatement(whole)) {
            if (traits.pooled && statement.isWrapperFor(PGStatement.class)) {
                statement.unwrap(PGStatement.class).setPrepareThreshold(0);
            }
            for (int i = 0; i < values.length; i++) {
                set(statement, i + 1, values[i]);
            }
            List<T> rows = rows(statement, row);
            PostgresSafeguards.refuseUnconfirmed(statement);
            return rows;
        } catch (SQLException e) {
            if (traits.otherIsolation) {
                rollBack(e);
            }
            throw e;
        }
    }

    /**
     * Returns whether the connection goes directly to the server. A pooler reports a process id that does not exist.
     */
    boolean isDirect() throws SQLException {
        int process = one(row -> row.getInt(1), "select pg_backend_pid()");
        return connection.isWrapperFor(PGConnection.class)
                && connection.unwrap(PGConnection.class).getBackendPID() == process;
    }

    /** Returns the single row that a function returns. */
    <T> T one(Row<T> row, String sql, @Nullable Object... values) throws SQLException {
        List<T> rows = all(row, sql, values);
        if (rows.size() != 1) {
            throw new SQLException("The query did not return exactly one row. rows=" + rows.size());
        }
        return rows.getFirst();
    }

    private static <T> List<T> rows(PreparedStatement statement, Row<T> row) throws SQLException {
        boolean isResult = statement.execute();
        while (!isResult && statement.getUpdateCount() >= 0) {
            isResult = statement.getMoreResults();
        }
        List<T> rows = new ArrayList<>();
        try (ResultSet result = statement.getResultSet()) {
            while (result != null && result.next()) {
                rows.add(row.read(result));
            }
        }
        return rows;
    }

    @SuppressWarnings("IfChainToSwitch") // a pattern switch would slow the first lock down
    private void set(PreparedStatement statement, int at, @Nullable Object value) throws SQLException {
        if (value == null) {
            statement.setNull(at, Types.VARCHAR);
        } else if (value instanceof String[] texts) {
            statement.setArray(at, connection.createArrayOf("text", texts));
        } else if (value instanceof Long[] numbers) {
            statement.setArray(at, connection.createArrayOf("int8", numbers));
        } else {
            statement.setObject(at, value);
        }
    }

    private void rollBack(SQLException cause) {
        try (Statement statement = connection.createStatement()) {
            statement.execute("rollback");
        } catch (SQLException e) {
            cause.addSuppressed(e);
        }
    }

    /** Writes texts as the literal of an array, which can be one element of another array whatever its length. */
    static String arrayLiteral(Collection<String> texts) {
        StringJoiner literal = new StringJoiner(",", "{", "}");
        texts.forEach(text -> literal.add('"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"'));
        return literal.toString();
    }

    /** Reads an array of texts; none if it is null. */
    static String[] texts(ResultSet row, int column) throws SQLException {
        Array array = row.getArray(column);
        return array == null ? new String[0] : (String[]) array.getArray();
    }

    /** Reads an array of numbers; none if it is null. */
    static Long[] numbers(ResultSet row, int column) throws SQLException {
        Array array = row.getArray(column);
        return array == null ? new Long[0] : (Long[]) array.getArray();
    }
}
