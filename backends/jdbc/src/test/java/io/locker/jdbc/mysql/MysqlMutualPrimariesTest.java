package io.locker.jdbc.mysql;

import static io.locker.jdbc.mysql.MysqlTestSchema.PATIENT;
import static io.locker.jdbc.mysql.MysqlTestSchema.takeOnce;
import static io.locker.jdbc.mysql.ReplicatedServers.assertExcludes;
import static io.locker.jdbc.mysql.ReplicatedServers.assertRefused;

import io.locker.Locker;
import io.locker.api.Hold;
import io.locker.testkit.Await;
import io.locker.testsupport.server.MysqlLaunchConfig;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two writable servers of MySQL whose logs have different names, for a user who may not list their channels. */
@Tag("slow")
final class MysqlMutualPrimariesTest {
    /** A move to the second server is a failover, and would pause grants. */
    private static final String NO_PAUSE = "?maxGrantPause=0";

    @Test
    void aUserOfFewRightsTellsALagFromASeparation() throws InterruptedException {
        try (ReplicatedServers servers = new ReplicatedServers()) {
            servers.start(2, i -> new MysqlLaunchConfig("--server-id=" + (i + 1), "--log-bin=log" + i));
            for (int i = 0; i < 2; i++) {
                servers.run(
                        i,
                        "change replication source to source_host='127.0.0.1', source_user='root', source_port="
                                + servers.get(1 - i).port(),
                        "start replica");
            }
            servers.createDatabase(0);
            takeOnce(servers.address(0));
            servers.run(0, "create database done");
            Await.until(
                    Await.EVENTUALLY,
                    "the second server has the tables",
                    () -> servers.run(1, "show databases like 'done'").equals(List.of("done")));
            for (int i = 0; i < 2; i++) {
                servers.run(i, "stop replica", "change replication source to source_delay=600", "start replica");
            }

            try (Locker west = Locker.open(servers.address(1) + NO_PAUSE, PATIENT);
                    Hold western = west.lock("west").acquire()) {
                try (Locker east = Locker.open(servers.address(0), PATIENT);
                        Hold eastern = east.lock("east").acquire()) {
                    assertExcludes(eastern, servers.address(0, 1));
                    assertExcludes(western, servers.address(1, 0) + NO_PAUSE);

                    servers.run(0, "stop replica");
                    servers.run(1, "stop replica", "reset replica all");
                    assertRefused(servers.address(0, 1));
                }
                assertRefused(servers.address(0, 1));
                assertExcludes(western, servers.address(1, 0) + NO_PAUSE);
            }
        }
    }
}
