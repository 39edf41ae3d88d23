package io.locker.jdbc.connection;

import java.sql.Connection;
import java.sql.SQLException;

/** A factory for the physical connections of a {@link ConnectionPool}. Thread-safe. */
public interface ConnectionOpener {

    /** A new connection in autocommit mode, and the name of its host. */
    record Opened(Connection connection, String host) {}

    /** Opens a connection before a deadline of {@link System#nanoTime()}. */
    Opened open(long deadline) throws SQLException;

    /** Opens a connection that will wait for notifications. */
    default Opened openListener(long deadline) throws SQLException {
        return open(deadline);
    }

    /** Makes later connections try the other hosts first. */
    default void reportSilent(String host) {}

    /** Notes that the client has lost or closed its connections, so that it would not notice a server's restart. */
    default void reportDisconnected() {}

    /** Returns whether the application has switched from this host to another one. */
    default boolean isAbandoned(String host) {
        return false;
    }

    default void close() {}
}
