package io.locker.benchmarks.cluster;

import io.locker.testkit.Await;
import io.locker.testkit.Signals;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

/**
 * A PostgreSQL primary and a streaming standby with default settings. PostgreSQL does not fail over by itself, so this
 * class acts as its failover manager.
 */
public final class PostgresDeployment implements Deployment {
    private static final PostgresLaunchConfig DEFAULTS = new PostgresLaunchConfig(List.of(), 0);

    private final boolean synchronous;
    private TestServer primary = TestServers.own(DEFAULTS);
    private TestServer standby;

    private PostgresDeployment(boolean synchronous) {
        this.synchronous = synchronous;
        standby = startStandby(primary, synchronous);
    }

    /** Starts a primary whose commits do not wait for the standby. */
    public static Deployment asynchronous() {
        return new PostgresDeployment(false);
    }

    /** Starts a primary whose commits wait for the standby. */
    public static Deployment synchronous() {
        return new PostgresDeployment(true);
    }

    /** The setting follows the copy. Otherwise the standby, once promoted, would wait for a standby of its own. */
    private static TestServer startStandby(TestServer primary, boolean synchronous) {
        TestServer standby = TestServers.own(DEFAULTS.standbyOf(primary));
        if (synchronous) {
            execute(primary, "alter system set synchronous_standby_names = '*'");
            execute(primary, "select pg_reload_conf()");
        }
        return standby;
    }

    @Override
    public String address() {
        return "postgresql://postgres@127.0.0.1:" + primary.port() + ",127.0.0.1:" + standby.port() + "/postgres";
    }

    @Override
    public List<TestServer> servers() {
        return List.of(primary, standby);
    }

    @Override
    public TestServer leader() {
        return primary;
    }

    @Override
    public boolean isHealthy() {
        String state = synchronous ? "sync" : "async";
        return execute(
                primary,
                "select 1 from pg_stat_replication where state = 'streaming' and sync_state = '" + state + "'");
    }

    @Override
    public void promoteStandby() {
        if (!execute(standby, "select 1 where pg_promote()")) {
            throw new IllegalStateException("The standby was not promoted. standby=" + standby);
        }
        TestServer failed = primary;
        primary = standby;
        standby = failed;
    }

    /** The old primary must never run beside the new one. So it is removed, and a new standby takes its place. */
    @Override
    public void bringBack(TestServer formerLeader) {
        formerLeader.close();
        standby = startStandby(primary, synchronous);
    }

    /** Requests the fast shutdown that {@code pg_ctl} uses. After SIGTERM, the server would wait for its clients. */
    @Override
    public void shutDown(TestServer server) {
        Signals.send("INT", server.pids().get(0));
        Await.until(server + " ends", () -> !server.isAlive());
        server.kill();
    }

    /** Runs a statement, and returns whether it gave a row. */
    private static boolean execute(TestServer server, String sql) {
        String url = "jdbc:postgresql://127.0.0.1:" + server.port() + "/postgres?user=postgres";
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            if (!statement.execute(sql)) {
                return false;
            }
            try (ResultSet rows = statement.getResultSet()) {
                return rows.next();
            }
        } catch (SQLException e) {
            throw new IllegalStateException("A statement failed. server=" + server + " sql=" + sql, e);
        }
    }
}
