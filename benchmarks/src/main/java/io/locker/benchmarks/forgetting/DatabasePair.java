package io.locker.benchmarks.forgetting;

import io.locker.benchmarks.cluster.Deployment;
import io.locker.testsupport.server.TestServer;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

/** A primary and an asynchronous standby that exchange their roles in each failover, and so keep their address. */
abstract class DatabasePair implements Deployment {
    private final List<TestServer> servers;
    private int primary;

    /** Takes the primary and then the standby. */
    DatabasePair(List<TestServer> servers) {
        this.servers = servers;
    }

    /** Lets the standby receive nothing more. */
    abstract void cutOffStandby();

    /** Makes the standby writable. */
    abstract void promote(TestServer standby);

    /** Returns the address for JDBC, with an administrator as the user. */
    abstract String jdbcUrl(TestServer server);

    @Override
    public final List<TestServer> servers() {
        return servers;
    }

    @Override
    public final TestServer leader() {
        return servers.get(primary);
    }

    final TestServer standby() {
        return servers.get(1 - primary);
    }

    final String hosts() {
        return "127.0.0.1:" + servers.getFirst().port() + ",127.0.0.1:"
                + servers.getLast().port();
    }

    @Override
    public final void promoteStandby() {
        promote(standby());
        primary = 1 - primary;
    }

    /** Runs statements, and returns whether the last one gave a row. */
    final boolean execute(TestServer server, String... statements) {
        try (Connection connection = DriverManager.getConnection(jdbcUrl(server));
                Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
            try (ResultSet rows = statement.getResultSet()) {
                return rows != null && rows.next();
            }
        } catch (SQLException e) {
            throw new IllegalStateException("A statement failed. server=" + server + " sql=" + List.of(statements), e);
        }
    }
}
