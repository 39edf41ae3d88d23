package io.locker.jdbc.portable;

import io.locker.internal.sql.SqlFailure;
import io.locker.internal.sql.SqlProduct;
import io.locker.jdbc.connection.Connections;
import io.locker.jdbc.connection.Dialect;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.util.Set;
import javax.sql.DataSource;

/** Handles the connections of any driver through JDBC's own methods. It cannot find a connection at the server. */
final class PortableDialect implements Dialect {
    static final PortableDialect INSTANCE = new PortableDialect();

    /** The marker of a borrowed connection lists the settings that must be restored, in this order. */
    private static final String READ_UNCOMMITTED = "read uncommitted;";

    private static final String PREPARE_THRESHOLD = "prepareThreshold=";

    private static final Set<String> PHYSICAL_CONNECTIONS = Set.of(
            "org.h2.jdbc.JdbcConnection",
            "org.hsqldb.jdbc.JDBCConnection",
            "org.apache.derby.impl.jdbc.EmbedConnection",
            "org.sqlite.jdbc4.JDBC4Connection",
            "com.microsoft.sqlserver.jdbc.SQLServerConnection43",
            "oracle.jdbc.driver.T4CConnection");

    private PortableDialect() {}

    @Override
    public String identity(Connection connection) throws SQLException {
        DatabaseMetaData about = connection.getMetaData();
        return about.getURL() + " " + about.getUserName() + " " + connection.getCatalog() + " "
                + connection.getSchema();
    }

    @Override
    public boolean responds(Connection connection, String marker, long deadline) throws SQLException {
        return connection.isValid(secondsUntil(deadline));
    }

    /** Rounds up, because JDBC counts in whole seconds and takes zero for no limit. */
    static int secondsUntil(long deadline) {
        return (Connections.millisUntil(deadline) - 1) / 1_000 + 1;
    }

    @Override
    public int networkTimeout(Connection connection) throws SQLException {
        return SqlProduct.of(connection).hasNetworkTimeout() ? connection.getNetworkTimeout() : 0;
    }

    /** Does not just try, because HikariCP discards a connection that reports an unsupported feature. */
    @Override
    public void setNetworkTimeout(Connection connection, int millis) throws SQLException {
        if (SqlProduct.of(connection).hasNetworkTimeout()) {
            connection.setNetworkTimeout(Runnable::run, millis);
        }
    }

    /**
     * Only on products where that is tested. The drivers of PostgreSQL and MySQL need no round trip to prepare, and
     * Firebird cannot drop a table while a statement on it is prepared.
     */
    @Override
    public boolean keepsStatements(Connection connection) throws SQLException {
        SqlProduct product = SqlProduct.of(connection);
        return product == SqlProduct.H2 || product == SqlProduct.HSQLDB || product == SqlProduct.DERBY;
    }

    /** HSQLDB's own pool hands out the same class as its driver. */
    @Override
    public boolean isUnpooled(DataSource source, Connection connection) {
        return PHYSICAL_CONNECTIONS.contains(connection.getClass().getName())
                && !source.getClass().getName().equals("org.hsqldb.jdbc.JDBCPool");
    }

    /** Without a query for this, it relies on JDBC's rule that a transaction must not change its read-only mode. */
    @Override
    public boolean mayBeInTransaction(Connection connection) throws SQLException {
        if (connection.getAutoCommit()) {
            return false;
        }
        String query = SqlProduct.of(connection).openTransactionQuery();
        if (!query.isEmpty()) {
            return !Connections.queryText(connection, query).equals("0");
        }
        try {
            connection.setReadOnly(connection.isReadOnly());
            return false;
        } catch (SQLException e) {
            if (SqlFailure.of(e) == SqlFailure.BROKEN) {
                throw e;
            }
            return true;
        }
    }

    /** Any higher isolation level can stay, because each statement is a transaction of its own. */
    @Override
    public String attach(Connection connection, boolean borrowed) throws SQLException {
        boolean isUncommitted = connection.getTransactionIsolation() == Connection.TRANSACTION_READ_UNCOMMITTED;
        if (isUncommitted) {
            connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
        }
        int threshold = NamedStatements.turnOffBehindPooler(connection);
        return borrowed
                ? (isUncommitted ? READ_UNCOMMITTED : "") + (threshold == 0 ? "" : PREPARE_THRESHOLD + threshold)
                : UNMARKED;
    }

    @Override
    public void detach(Connection connection, String marker) throws SQLException {
        int threshold = marker.indexOf(PREPARE_THRESHOLD);
        if (threshold >= 0) {
            NamedStatements.restore(
                    connection, Integer.parseInt(marker.substring(threshold + PREPARE_THRESHOLD.length())));
        }
        if (marker.startsWith(READ_UNCOMMITTED)) {
            connection.setTransactionIsolation(Connection.TRANSACTION_READ_UNCOMMITTED);
        }
    }

    @Override
    public Set<String> terminate(Connection via, Set<String> markers) {
        return Set.of();
    }
}
