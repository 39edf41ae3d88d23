package io.locker.jdbc.file;

import io.locker.internal.text.ResourceText;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * Creates the tables of a new database, and refuses a database of another program.
 *
 * <p>SQLite keeps two numbers in the database header for this purpose: the application id, and the schema version.
 */
final class FileSchema {
    private static final int OURS = 0x4C434B52;
    private static final int VERSION = 2;

    /** A database that this version cannot use. */
    static final class UnusableDatabaseException extends Exception {
        private static final long serialVersionUID = 1L;

        private final String sentence;

        UnusableDatabaseException(String sentence) {
            super(sentence);
            this.sentence = sentence;
        }

        /** Returns the message for the user. */
        String sentence() {
            return sentence;
        }
    }

    private final Connection connection;
    private final SqliteBusyHandler lockTimeoutMillis;

    FileSchema(Connection connection, SqliteBusyHandler lockTimeoutMillis) {
        this.connection = connection;
        this.lockTimeoutMillis = lockTimeoutMillis;
    }

    /**
     * Creates the tables if there are none; of concurrent processes, only one does. After a failure, close the
     * connection.
     */
    void prepare() throws SQLException, UnusableDatabaseException {
        if (isPreparedAtOneMoment()) {
            return;
        }
        try (Statement statement = connection.createStatement()) {
            // Both must come before the first table.
            statement.execute("pragma auto_vacuum = incremental");
            turnOnLog(statement);
            statement.execute("begin immediate");
            if (!isPrepared()) {
                statement.executeUpdate(script());
                statement.execute("pragma application_id = " + OURS);
                statement.execute("pragma user_version = " + VERSION);
            }
            statement.execute("commit");
        }
    }

    /**
     * Enables the write-ahead log. Here SQLite does not wait, as it does elsewhere, if another process is doing the
     * same.
     */
    private void turnOnLog(Statement statement) throws SQLException {
        for (int times = 0; ; times++) {
            try {
                statement.execute("pragma journal_mode = wal");
                return;
            } catch (SQLException e) {
                if (!FileErrors.isLocked(e) || !lockTimeoutMillis.waitABit(times)) {
                    throw e;
                }
            }
        }
    }

    /** Checks in one transaction, so that another process's half-created tables are not visible. */
    private boolean isPreparedAtOneMoment() throws SQLException, UnusableDatabaseException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("begin");
            boolean prepared = isPrepared();
            statement.execute("commit");
            return prepared;
        }
    }

    private boolean isPrepared() throws SQLException, UnusableDatabaseException {
        // One statement, so that all three values are consistent while another process creates the tables.
        try (Statement statement = connection.createStatement();
                ResultSet header = statement.executeQuery("select (select application_id from pragma_application_id),"
                        + " (select user_version from pragma_user_version), count(*) from sqlite_schema")) {
            return header.next() && isOurs(header.getInt(1), header.getInt(2), header.getInt(3));
        }
    }

    private static boolean isOurs(int owner, int version, int tables) throws UnusableDatabaseException {
        if (owner == OURS && version == VERSION) {
            return true;
        }
        if (owner == OURS) {
            throw new UnusableDatabaseException(
                    "The database file was created by another version of Locker; use that version, or another"
                            + " directory. version=" + version + " supported=" + VERSION);
        }
        if (owner != 0 || version != 0 || tables != 0) {
            throw new UnusableDatabaseException(
                    "The database file belongs to another program; name another directory.");
        }
        return false;
    }

    private static String script() {
        return ResourceText.read("schema.sql", FileSchema.class.getResourceAsStream("schema.sql"));
    }
}
