package io.locker.jdbc.portable;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.locker.jdbc.connection.Row;
import io.locker.jdbc.connection.StatementCache;
import io.locker.jdbc.connection.StatementCache.Execution;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A statement of the portable store.
 *
 * @param parameters the values, which are sent as bytes
 * @param seconds the timeout; 0 for none
 * @param maxRows the maximum number of rows of a query; 0 for all
 */
record SqlStatement(String text, List<String> parameters, int seconds, int maxRows) {

    static SqlStatement of(String text) {
        return new SqlStatement(text, List.of(), 0, 0);
    }

    SqlStatement withText(String other) {
        return new SqlStatement(other, parameters, seconds, maxRows);
    }

    SqlStatement withFirstParameter(String first) {
        return new SqlStatement(
                text, Stream.concat(Stream.of(first), parameters.stream()).toList(), seconds, maxRows);
    }

    <T> T run(StatementCache statements, Execution<T> execution) throws SQLException {
        return statements.run(text, statement -> {
            if (seconds > 0) {
                statement.setQueryTimeout(seconds);
            }
            for (int i = 0; i < parameters.size(); i++) {
                statement.setBytes(i + 1, parameters.get(i).getBytes(UTF_8));
            }
            statement.setMaxRows(maxRows);
            return execution.run(statement);
        });
    }

    static <T> List<T> rows(PreparedStatement query, Row<T> reader) throws SQLException {
        List<T> result = new ArrayList<>();
        try (ResultSet rows = query.executeQuery()) {
            while (rows.next()) {
                result.add(reader.read(rows));
            }
        }
        return result;
    }
}
