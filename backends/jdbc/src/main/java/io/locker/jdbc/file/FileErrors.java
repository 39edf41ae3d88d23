package io.locker.jdbc.file;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.api.OutcomeUnknownException;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Map;
import java.util.Set;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;

/** Translates errors of SQLite and the file system into exceptions that say what is known and what to do. */
final class FileErrors {
    private static final int FULL = SQLiteErrorCode.SQLITE_FULL.code;
    private static final String ANYTHING_ELSE = "The database file could not be used.";

    /** The messages by primary result code, which is the lowest byte of SQLite's code. */
    private static final Map<Integer, String> SENTENCES = Map.of(
            SQLiteErrorCode.SQLITE_BUSY.code,
            "Another process kept the database file locked for the whole request timeout; check for a stopped or hung"
                    + " process and terminate it.",
            SQLiteErrorCode.SQLITE_READONLY.code,
            "The database file cannot be written; this user needs write permission for the directory and every file"
                    + " in it.",
            SQLiteErrorCode.SQLITE_CANTOPEN.code,
            "The database file cannot be opened; this user needs read and write permission for the directory and"
                    + " every file in it.",
            SQLiteErrorCode.SQLITE_PERM.code,
            "Access to the database file is denied; grant this user read and write permission for it.",
            SQLiteErrorCode.SQLITE_FULL.code,
            "The disk that contains the database file is full; free some space and try again.",
            SQLiteErrorCode.SQLITE_CORRUPT.code,
            "The database file is damaged; stop its clients and move the directory away, and Locker will create a new"
                    + " one.",
            SQLiteErrorCode.SQLITE_NOTADB.code,
            "The database file is not an SQLite database; move the file, or name another directory.",
            SQLiteErrorCode.SQLITE_IOERR.code,
            "The operating system failed to read or write the database file; check the disk and the system log.");

    /** The errors that persist until an operator fixes them. */
    private static final Set<Integer> LASTING = Set.of(
            SQLiteErrorCode.SQLITE_READONLY.code,
            SQLiteErrorCode.SQLITE_CANTOPEN.code,
            SQLiteErrorCode.SQLITE_PERM.code,
            SQLiteErrorCode.SQLITE_CORRUPT.code,
            SQLiteErrorCode.SQLITE_NOTADB.code);

    private final Path path;

    FileErrors(Path path) {
        this.path = path;
    }

    /** Returns the exception for a failure that certainly changed nothing. */
    BackendUnavailableException unavailable(SQLException cause) {
        String sentence = SENTENCES.getOrDefault(hasNoRoom(cause) ? FULL : primary(cause), ANYTHING_ELSE);
        return LASTING.contains(primary(cause))
                ? BackendUnavailableException.lasting(sentence + fields(cause), cause)
                : new BackendUnavailableException(sentence + fields(cause), cause);
    }

    /** Returns the exception for an unusable session lock file, which does not belong to SQLite. */
    BackendUnavailableException locksUnavailable(IOException cause) {
        return BackendUnavailableException.lasting(
                "The file locker.sessions cannot be used; this user needs write permission for the directory and every"
                        + " file in it." + fields(cause),
                cause);
    }

    /** Returns an exception with the given message. */
    BackendUnavailableException unavailable(String sentence) {
        return BackendUnavailableException.lasting(sentence + " path=" + path, null);
    }

    /**
     * Returns the exception for a failed commit.
     *
     * <p>A full disk and a busy database lock leave no commit record behind. After any other fault the record may be in
     * the log file although the operating system reported an error, and the next process that recovers the log would
     * find it.
     */
    LockException atCommit(SQLException cause) {
        int primary = primary(cause);
        if (primary == SQLiteErrorCode.SQLITE_FULL.code || primary == SQLiteErrorCode.SQLITE_BUSY.code) {
            return unavailable(cause);
        }
        return new OutcomeUnknownException(
                "The commit failed, and may or may not have taken effect." + fields(cause), cause);
    }

    /** Returns whether another process held a database lock, which leaves the connection usable. */
    static boolean isLocked(SQLException cause) {
        return primary(cause) == SQLiteErrorCode.SQLITE_BUSY.code;
    }

    private String fields(Exception cause) {
        String code = cause instanceof SQLiteException e
                ? e.getResultCode().name()
                : cause.getClass().getSimpleName();
        return " path=" + path + " code=" + code + " detail=" + cause.getMessage();
    }

    /** If the disk has no room for the shared memory file, SQLite reports an I/O error. */
    private static boolean hasNoRoom(SQLException cause) {
        return cause instanceof SQLiteException e && e.getResultCode() == SQLiteErrorCode.SQLITE_IOERR_SHMSIZE;
    }

    private static int primary(SQLException cause) {
        return cause instanceof SQLiteException e ? e.getResultCode().code & 0xFF : SQLiteErrorCode.UNKNOWN_ERROR.code;
    }
}
