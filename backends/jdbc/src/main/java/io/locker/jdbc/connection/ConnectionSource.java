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
        /** Opens or closes a session, on the connection for heartbeats. */
        SESSION,
        HEARTBEAT
    }

    /** A borrowed connection in autocommit mode, which belongs to one caller until it is returned. */
    interface BorrowedConnection {
        Connection connection();

        /** Returns whether the connection was opened for this loan, so that it cannot have broken while idle. */
        boolean isFresh();

        /** Records that the host did not respond in time. To be called before {@link #end}. */
        default void reportSilent() {}

        /** Returns whether a successor is ready, so that a long-term borrower should switch to it. */
        default boolean isReplaced() {
            return false;
        }

        /** Returns the connection to its source, which reuses or discards it. */
        void end(boolean usable);
    }

    /** Borrows a connection before a deadline of {@link System#nanoTime()}. */
    BorrowedConnection borrow(Purpose use, long deadline) throws SQLException;

    /** Borrows a connection without a time limit. Discarding it also ends a read that is blocked on it. */
    BorrowedConnection openToKeep(long deadline) throws SQLException;

    /** Returns whether the connections belong to the application's pool, which reports a discarded one as a fault. */
    boolean belongsToProgram();

    /** Closes Locker's own unused connections, without waiting for the network. */
    default void closeIdle() {}

    /** Closes the idle connections. Later calls fail. */
    void close();

    /** Returns how many requests should use connections at a time. */
    default int parallelism() {
        return DEFAULT_CONNECTIONS;
    }
}
