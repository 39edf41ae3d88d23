package io.locker.jdbc.connection;

import java.sql.Connection;
import java.sql.SQLException;

/** A source of JDBC connections. Thread-safe. */
public interface ConnectionSource {
    /** The default limit on connections for requests. */
    int DEFAULT_CONNECTIONS = 4;

    /** The purpose of a connection. Heartbeats get their own where possible, so that no request delays them. */
    enum Purpose {
        REQUEST,
        /** A request that opens or closes a session; it uses the heartbeat connection. */
        SESSION,
        HEARTBEAT
    }

    /** A borrowed connection in autocommit mode, which belongs to one caller until it is returned. */
    interface BorrowedConnection {
        Connection connection();

        /** Returns the connection's prepared statements. None stays open on a connection of the application. */
        default StatementCache statements() {
            return StatementCache.none(connection());
        }

        /** Returns whether the connection was opened for this loan, so that it cannot have broken while idle. */
        boolean isFresh();

        /** Records that the host did not respond in time. To be called before {@link #end}. */
        default void reportSilent() {}

        /** Returns whether a replacement connection is ready, to which a long-term borrower should switch. */
        default boolean isReplaced() {
            return false;
        }

        /** Returns the connection to its source, which reuses or discards it. */
        void end(boolean usable);
    }

    /** Borrows a connection before a deadline of {@link System#nanoTime()}. */
    BorrowedConnection borrow(Purpose use, long deadline) throws SQLException;

    /**
     * Borrows a connection that the caller may keep indefinitely. Discarding it also ends a read that is blocked on it.
     */
    BorrowedConnection openToKeep(long deadline) throws SQLException;

    /**
     * Returns whether the connections belong to the application's pool, which reports discarded connections as errors.
     */
    boolean belongsToProgram();

    /** Closes Locker's own unused connections, without waiting for the network. */
    default void closeIdle() {}

    /** Tests one connection of the application's pool, which discards it if it is dead. */
    default void pingPool(long deadline) throws SQLException {}

    /** Closes the idle connections. Later calls fail. */
    void close();

    /** Returns how many requests should use connections at a time. */
    default int parallelism() {
        return DEFAULT_CONNECTIONS;
    }
}
