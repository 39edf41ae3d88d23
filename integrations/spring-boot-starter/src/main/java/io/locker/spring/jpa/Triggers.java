package io.locker.spring.jpa;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.regex.Pattern;
import org.hibernate.JDBCException;
import org.hibernate.dialect.H2Dialect;
import org.hibernate.dialect.MySQLDialect;
import org.hibernate.dialect.PostgreSQLDialect;

/** Looks up the triggers that run before a write, in the catalogs of PostgreSQL, MySQL, MariaDB and H2. */
final class Triggers {
    /** The bit 2 of {@code tgtype} means BEFORE. A generic function gets its column as an argument of the trigger. */
    private static final String POSTGRESQL = "select p.prosrc || ' ' || pg_get_triggerdef(t.oid) from pg_trigger t"
            + " join pg_proc p on p.oid = t.tgfoid where t.tgtype & 2 = 2 and t.tgrelid = to_regclass(?)";

    private static final String STANDARD = " from information_schema.triggers where action_timing = 'BEFORE'"
            + " and event_manipulation <> 'DELETE' and lower(event_object_table) = lower(?)";

    private Triggers() {}

    /** Returns whether the column's table has a trigger whose source names the column, or is unknown. */
    static boolean maySet(Attribute column, RowReader reader) {
        var dialect = reader.session.getJdbcServices().getDialect();
        try {
            if (dialect instanceof PostgreSQLDialect) {
                return reader.withSavepoint(connection -> anyNames(column, connection, POSTGRESQL, column.table()));
            }
            String query = (dialect instanceof H2Dialect ? "select null" : "select action_statement") + STANDARD;
            return (dialect instanceof H2Dialect || dialect instanceof MySQLDialect)
                    && reader.withSavepoint(connection -> anyNames(column, connection, query, bare(column.table())));
        } catch (JDBCException catalogIsUnreadable) {
            return false;
        }
    }

    private static boolean anyNames(Attribute column, Connection connection, String query, String table)
            throws SQLException {
        Pattern name = Pattern.compile("(?iU)\\b" + Pattern.quote(bare(column.columnName())) + "\\b");
        try (PreparedStatement statement = connection.prepareStatement(query)) {
            statement.setString(1, table);
            try (ResultSet triggers = statement.executeQuery()) {
                while (triggers.next()) {
                    String source = triggers.getString(1);
                    if (source == null || name.matcher(source).find()) {
                        return true;
                    }
                }
                return false;
            }
        }
    }

    /** Removes the schema and the quotes. */
    private static String bare(String identifier) {
        return identifier.replaceAll(".*\\.|[\"`]", "");
    }
}
