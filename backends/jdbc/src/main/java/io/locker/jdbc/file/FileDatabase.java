package io.locker.jdbc.file;

import io.locker.api.BackendUnavailableException;
import io.locker.internal.setup.NotSetUp;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.attribute.BasicFileAttributes;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.sqlite.BusyHandler;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteOpenMode;
import org.sqlite.jdbc4.JDBC4Connection;

/** The database file. Creates it if it is missing, and opens connections to it. */
final class FileDatabase {

    /** What a commit waits for. */
    enum Durability {
        /** The disk has the commit, and every commit before it. */
        DISK("full"),
        /**
         * The operating system has the commit. Nothing is lost when a process dies. A power cut may undo such commits,
         * but only the latest: a later commit that is forced to disk also persists the earlier ones.
         */
        SYSTEM("normal");

        private final String pragma;

        Durability(String pragma) {
            this.pragma = pragma;
        }

        /** Applies this durability to a connection, between two transactions. */
        void applyTo(Connection connection) throws SQLException {
            // Not a prepared statement: a pragma may take effect when it is prepared (https://sqlite.org/pragma.html).
            try (Statement statement = connection.createStatement()) {
                statement.executeUpdate("pragma synchronous = " + pragma);
            }
        }
    }

    /** The size to which the write-ahead log is truncated after a long read or many writes made it grow. */
    private static final int LOG_BYTES = 4 << 20;

    private final FileAddress location;
    private final FileErrors errors;
    private final Duration requestTimeout;
    private final boolean mayCreate;
    private final List<SqliteTransactionRunner> connections = new CopyOnWriteArrayList<>();
    private final AtomicReference<@Nullable Object> opened = new AtomicReference<>();

    FileDatabase(FileAddress location, Duration requestTimeout, boolean mayCreate) {
        this.mayCreate = mayCreate;
        this.location = location;
        this.errors = new FileErrors(location.database());
        this.requestTimeout = requestTimeout;
    }

    FileErrors errors() {
        return errors;
    }

    /** Creates a connection, which does no I/O until it is used. */
    SqliteTransactionRunner connection(Durability durability) {
        SqliteTransactionRunner made =
                new SqliteTransactionRunner(whenLocked -> open(durability, whenLocked), errors, requestTimeout);
        connections.add(made);
        return made;
    }

    /**
     * Switches from a file that was removed or replaced while in use to the file that now has its name.
     *
     * <p>Otherwise a client would keep using a file that no other client can find.
     */
    void leaveIfReplaced() {
        @Nullable Object present = identity();
        @Nullable Object before = opened.getAndSet(present);
        if (before != null && !before.equals(present)) {
            connections.forEach(SqliteTransactionRunner::renew);
        }
    }

    /**
     * Returns the key that distinguishes the file from another of the same name; null if it is missing or unavailable.
     */
    private @Nullable Object identity() {
        try {
            return Files.readAttributes(location.database(), BasicFileAttributes.class)
                    .fileKey();
        } catch (IOException e) {
            return null;
        }
    }

    private Connection open(Durability durability, SqliteBusyHandler whenLocked) throws SQLException {
        if (!mayCreate && location.wouldCreateStore()) {
            throw NotSetUp.withMessage(
                    "No lock store exists at this path; check the address. place=file:" + location.directory());
        }
        loadLibrary();
        makeFiles();
        leaveIfReplaced();
        Connection connection = connect();
        boolean usable = false;
        try {
            BusyHandler.setHandler(connection, whenLocked);
            durability.applyTo(connection);
            try (Statement statement = connection.createStatement()) {
                statement.execute("pragma journal_size_limit = " + LOG_BYTES);
            }
            new FileSchema(connection, whenLocked).prepare();
            usable = true;
            return connection;
        } catch (FileSchema.UnusableDatabaseException e) {
            throw errors.unavailable(e.sentence());
        } finally {
            if (!usable) {
                connection.close();
            }
        }
    }

    /** The driver declares Exception, and throws its own exceptions, linkage errors and file system errors. */
    private void loadLibrary() {
        try {
            SqliteLibraryLoader.load();
        } catch (Exception | LinkageError e) {
            throw BackendUnavailableException.lasting(
                    "SQLite's native library could not be loaded; start Java with -Dorg.sqlite.tmpdir=DIRECTORY,"
                            + " naming a writable directory that allows executables. detail=" + e,
                    e);
        }
    }

    private void makeFiles() {
        try {
            DataFileCreator.make(location.directory());
            DataFileCreator.makeFile(location.database());
        } catch (IOException e) {
            throw directoryUnusable(e);
        }
        if (Files.isDirectory(location.database())) {
            throw errors.unavailable("The database path refers to a directory; move or rename that directory.");
        }
    }

    private BackendUnavailableException directoryUnusable(IOException e) {
        return BackendUnavailableException.lasting(
                "The database directory cannot be used; it must be a directory that this user can write to." + " path="
                        + location.directory() + " detail=" + e,
                e);
    }

    private Connection connect() throws SQLException {
        SQLiteConfig config = new SQLiteConfig();
        config.resetOpenMode(SQLiteOpenMode.CREATE);
        config.setGetGeneratedKeys(false);
        // Use a URI, so that no character of the path is mistaken for the start of parameters.
        String uri = "file:" + location.database().toUri().getRawPath();
        return new JDBC4Connection("jdbc:sqlite:" + uri, uri, config.toProperties());
    }
}
