package io.locker.jdbc.connection;

import java.sql.Connection;
import java.sql.SQLException;

/** Utility methods that close a connection and ignore any errors. */
public final class Connections {
    private Connections() {}

    public static void closeQuietly(Connection connection) {
        try {
            connection.close();
        } catch (SQLException e) {
            // The connection is not used again.
        }
    }

    /** Closes the socket, which also ends another thread's wait for a response. */
    static void abortQuietly(Connection connection) {
        if (connection.getClass().getName().startsWith("org.mariadb.")) {
            // This driver aborts with KILL. After a restart or failover, the id may be that of another connection.
            closeQuietly(connection);
            return;
        }
        try (connection) {
            connection.abort(Runnable::run);
        } catch (SQLException e) {
            // The connection is not used again.
        }
    }
}
