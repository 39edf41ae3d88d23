package io.locker.benchmarks.forgetting;

import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.util.List;

/** Two servers of PostgreSQL. */
final class PostgresPair extends DatabasePair {
    PostgresPair() {
        super(withStandby(TestServers.own(PostgresLaunchConfig.PLAIN)));
    }

    private static List<TestServer> withStandby(TestServer primary) {
        return List.of(primary, TestServers.own(PostgresLaunchConfig.PLAIN.standbyOf(primary)));
    }

    @Override
    public String address() {
        return "postgresql://postgres@" + hosts() + "/postgres";
    }

    @Override
    String jdbcUrl(TestServer server) {
        return "jdbc:postgresql://127.0.0.1:" + server.port() + "/postgres?user=postgres";
    }

    @Override
    public boolean isHealthy() {
        return execute(leader(), "select 1 from pg_stat_replication where state = 'streaming'");
    }

    @Override
    void cutOffStandby() {
        execute(standby(), "alter system set primary_conninfo = ''", "select pg_reload_conf()");
    }

    @Override
    void promote(TestServer standby) {
        if (!execute(standby, "select 1 where pg_promote()")) {
            throw new IllegalStateException("The standby was not promoted. standby=" + standby);
        }
    }

    /** The former primary has commits that its successor lacks, so it starts from a new copy. */
    @Override
    public void bringBack(TestServer formerLeader) {
        formerLeader.restartPreparedAs(PostgresLaunchConfig.PLAIN.standbyOf(leader()));
    }
}
