package io.locker.jdbc.connection;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Set;
import javax.sql.DataSource;

/**
 * The operations on connections that depend on the database or its driver.
 *
 * <p>A <i>marker</i> is a unique text by which one connection can find another at the server. A process or thread id
 * would not do, because it can belong to another program after a restart or behind a pooler.
 */
public interface Dialect {
    /** The marker of a connection that cannot be found at the server. */
    String UNMARKED = "";

    /** Returns an SQL comment that shows the marker in the server's list of statements. */
    static String comment(String marker) {
        return marker.equals(UNMARKED) ? "" : "/* " + marker + " */ ";
    }

    /** Returns a string that identifies the user, the database and the server of a connection. */
    String identity(Connection connection) throws SQLException;

    /** Returns whether the server responds, in one round trip. The connection's network timeout is set. */
    default boolean responds(Connection connection, String marker, long deadline) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            return statement.execute(comment(marker) + "select 1");
        }
    }

    /** Returns the limit on the wait for each response in milliseconds, for a connection that may be borrowed. */
    default int networkTimeout(Connection connection) throws SQLException {
        return connection.getNetworkTimeout();
    }

    /** Limits the wait for each response, on a connection that may be borrowed. */
    default void setNetworkTimeout(Connection connection, int millis) throws SQLException {
        connection.setNetworkTimeout(Runnable::run, millis);
    }

    /** Returns whether prepared statements stay open between requests, on a connection of Locker's own. */
    default boolean keepsStatements(Connection connection) throws SQLException {
        return false;
    }

    /** Returns whether a connection from the source is unpooled. */
    boolean isUnpooled(DataSource source, Connection connection);

    /** Returns false only if the connection certainly has no open transaction. */
    boolean mayBeInTransaction(Connection connection) throws SQLException;

    /** Prepares a connection for Locker, and returns its marker. A borrowed one returns to the application's pool. */
    String attach(Connection connection, boolean borrowed) throws SQLException;

    /** Undoes {@link #attach} before a borrowed connection returns to the application's pool. */
    default void detach(Connection connection, String marker) throws SQLException {}

    /** Tells the server to end the marked connections where that is safe, and returns those that it still had. */
    Set<String> terminate(Connection via, Set<String> markers) throws SQLException;
}
