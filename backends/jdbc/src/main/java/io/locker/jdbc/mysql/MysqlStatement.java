package io.locker.jdbc.mysql;

import io.locker.jdbc.connection.Row;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One statement with its values. Text travels as UTF-8 bytes, so the connection's character set does not matter.
 *
 * <p>A replayed call fails at the server. MariaDB's driver takes the transaction inside a procedure for one that it may
 * replay. Refusing {@code transactionReplay} would stop programs whose pool needs it.
 */
final class MysqlStatement {

    private final String sql;
    private final List<@Nullable Object> values;
    private final boolean takesTimeout;

    private MysqlStatement(String sql, List<@Nullable Object> values, boolean takesTimeout) {
        this.sql = sql;
        this.values = values;
        this.takesTimeout = takesTimeout;
    }

    static MysqlStatement of(String sql, @Nullable Object... values) {
        return new MysqlStatement(sql, Arrays.<@Nullable Object>asList(values), false);
    }

    /** Returns a call of a procedure of schema.sql, without its last argument, which is the timeout for row locks. */
    static MysqlStatement call(String procedure, @Nullable Object... values) {
        return new MysqlStatement(
                "call " + procedure + "(" + placeholders(values.length + 1) + ")",
                Arrays.<@Nullable Object>asList(values),
                true);
    }

    /**
     * Returns this call with a last argument that overflows unless the condition holds, before the procedure starts.
     */
    MysqlStatement requiring(Optional<String> condition) {
        int last = sql.lastIndexOf('?');
        return condition
                .map(test -> new MysqlStatement(
                        sql.substring(0, last) + "0 * exp(if(" + test + ", 0, 1000)) + " + sql.substring(last),
                        values,
                        takesTimeout))
                .orElse(this);
    }

    static String placeholders(int count) {
        return String.join(",", Collections.nCopies(count, "?"));
    }

    /**
     * Returns the rows of all results. If the driver reconnects meanwhile, the connection counts as lost: the new one
     * lacks Locker's session settings, and its response says nothing about the first attempt.
     */
    <T> List<T> run(Connection connection, long millis, Row<T> reader) throws SQLException {
        long thread = DriverConnection.threadId(connection);
        List<T> rows;
        try {
            rows = execute(connection, withoutReplay(connection, thread), millis, reader);
        } catch (SQLException e) {
            refuseReconnect(connection, thread, e);
            throw e;
        }
        refuseReconnect(connection, thread, null);
        return rows;
    }

    /**
     * With {@code transactionReplay}, MariaDB's driver repeats a call whose response breaks off before the commit is
     * confirmed. On any other connection, the last argument has two rows, so the call fails before it starts.
     */
    private String withoutReplay(Connection connection, long thread) throws SQLException {
        if (!takesTimeout || !DriverConnection.mayReplay(connection)) {
            return sql;
        }
        try (Statement statement = connection.createStatement()) {
            return MysqlDialect.hasThreadIdOfGreeting(connection, statement)
                    ? sql.substring(0, sql.lastIndexOf('?'))
                            + "(select ? union all select 0 from dual where connection_id() <> " + thread + "))"
                    : sql;
        }
    }

    private static void refuseReconnect(Connection connection, long thread, @Nullable SQLException cause)
            throws SQLException {
        long current = DriverConnection.threadId(connection);
        if (current != thread && current != DriverConnection.UNKNOWN) {
            throw new SQLException("The driver replaced the connection during the request.", "08006", cause);
        }
    }

    /** Reads to the end, because only the last result confirms the commit. */
    private <T> List<T> execute(Connection connection, String guarded, long millis, Row<T> reader) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(guarded)) {
            int index = 1;
            for (Object value : values) {
                if (value instanceof String text) {
                    statement.setBytes(index++, text.getBytes(StandardCharsets.UTF_8));
                } else {
                    statement.setObject(index++, value);
                }
            }
            if (takesTimeout) {
                // The server counts whole seconds, and should give up before the client does.
                statement.setLong(index, Math.max(1, (millis - millis / 10) / 1_000));
            }
            List<T> rows = new ArrayList<>();
            for (boolean isResult = statement.execute();
                    isResult || statement.getUpdateCount() >= 0;
                    isResult = statement.getMoreResults()) {
                ResultSet result = isResult ? statement.getResultSet() : null;
                while (result != null && result.next()) {
                    rows.add(reader.read(result));
                }
            }
            return rows;
        }
    }

    /** Reads a column of UTF-8 bytes; empty if it is null. */
    static String text(ResultSet row, int column) throws SQLException {
        byte[] bytes = row.getBytes(column);
        return bytes == null ? "" : new String(bytes, StandardCharsets.UTF_8);
    }

    /** Encodes arbitrary texts for schema.sql. */
    static String textList(List<String> texts) {
        StringBuilder list = new StringBuilder();
        for (String text : texts) {
            list.append(lengthOf(text)).append(text);
        }
        return list.toString();
    }

    /** Returns the number of bytes of a text, in ten digits. */
    static String lengthOf(String text) {
        return digits(text.getBytes(StandardCharsets.UTF_8).length, 10);
    }

    /** Pads a number that is not negative with zeros. */
    static String digits(long number, int count) {
        String text = Long.toString(number);
        return "0".repeat(count - text.length()) + text;
    }

    /** Encodes sessions for schema.sql, in the order in which all transactions lock their rows. */
    static String sessionList(Collection<String> sessions) {
        return sessions.stream().sorted().map(session -> session + ",").collect(Collectors.joining());
    }
}
