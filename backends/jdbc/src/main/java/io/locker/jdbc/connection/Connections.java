package io.locker.jdbc.connection;

import io.locker.internal.failure.Causes;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.Statement;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/** Utility methods for JDBC connections and their errors. */
public final class Connections {

    private Connections() {}

    /** Limits the wait for each response to the time until a deadline, and returns that time in milliseconds. */
    public static int setDeadline(Connection connection, long deadline) throws SQLException {
        int millis = millisUntil(deadline);
        setNetworkTimeout(connection, millis);
        return millis;
    }

    /** Limits the wait for each response, unless the driver has no such limit, as for an embedded database. */
    static void setNetworkTimeout(Connection connection, int millis) throws SQLException {
        try {
            connection.setNetworkTimeout(Runnable::run, millis);
        } catch (SQLFeatureNotSupportedException e) {
            // A backend that accepts such a driver limits the caller's wait itself.
        }
    }

    /** Returns the first value of a query's result, or an empty string if there is none. */
    public static String queryText(Connection connection, String query) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(query)) {
            return row.next() ? Objects.requireNonNullElse(row.getString(1), "") : "";
        }
    }

    /** Returns at least one, because drivers treat zero as no limit. */
    public static int millisUntil(long deadline) {
        long millis = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
        return Math.clamp(millis, 1, Integer.MAX_VALUE);
    }

    /** Returns whether the server did not respond in time. */
    public static boolean isSilence(SQLException e) {
        return Causes.include(e, SocketTimeoutException.class);
    }

    /** Returns whether the driver reports a failure of the connection, rather than an error of a statement. */
    public static boolean isBroken(SQLException e) {
        return String.valueOf(e.getSQLState()).startsWith("08") || Causes.include(e, IOException.class);
    }

    /**
     * Calls the application's data source. Pools and credential providers report outages with unchecked exceptions, so
     * these are wrapped. An unchecked exception from Locker's own code is a bug, and must not be wrapped.
     */
    static Connection obtain(BackgroundConnect.Call<Connection> dataSource) throws SQLException {
        try {
            return dataSource.connect();
        } catch (RuntimeException e) {
            throw new SQLException(e);
        }
    }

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
