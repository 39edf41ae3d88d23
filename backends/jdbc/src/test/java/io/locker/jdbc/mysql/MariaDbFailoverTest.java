package io.locker.jdbc.mysql;

import static io.locker.jdbc.mysql.MysqlTestSchema.PATIENT;
import static io.locker.jdbc.mysql.MysqlTestSchema.takeOnce;
import static io.locker.jdbc.mysql.ReplicatedServers.assertExcludes;
import static io.locker.jdbc.mysql.ReplicatedServers.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.Hold;
import io.locker.testkit.Await;
import io.locker.testsupport.server.FaultProxy;
import io.locker.testsupport.server.MariaDbLaunchConfig;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Servers of MariaDB that replicate, all in one address. */
@Tag("slow")
final class MariaDbFailoverTest {
    private static final String NO_PAUSE = "?maxGrantPause=0";

    private final ReplicatedServers servers = new ReplicatedServers();

    @AfterEach
    void stopServers() {
        servers.close();
    }

    private void startSemiSynchronous() {
        servers.start(
                3,
                i -> new MariaDbLaunchConfig(
                        "--server-id=" + (i + 1),
                        "--log-bin=log",
                        "--log-slave-updates",
                        "--read-only",
                        "--skip-slave-start",
                        "--rpl-semi-sync-slave-enabled",
                        "--rpl-semi-sync-master-timeout=3600000",
                        "--rpl-semi-sync-master-wait-point=AFTER_SYNC"));
        promote(0, 1, 2);
        servers.createDatabase(0);
    }

    private void promote(int primary, int... replicas) {
        servers.run(primary, "stop slave", "reset slave all", "set global rpl_semi_sync_master_enabled = 1");
        for (int replica : replicas) {
            servers.run(replica, "set global rpl_semi_sync_master_enabled = 0");
            servers.follow(replica, primary);
        }
        Await.until(
                Await.EVENTUALLY,
                "the replicas confirm",
                () -> servers.run(primary, "show global status like 'Rpl_semi_sync_master_clients'")
                        .equals(List.of(Integer.toString(replicas.length))));
        servers.run(primary, "set global read_only = 0");
    }

    /** Returns the number of a replica's last transaction, once it has applied all that it received. */
    private long drain(int replica) {
        Await.until(
                Await.EVENTUALLY,
                "the replica has applied its relay log",
                () -> servers
                        .run(
                                replica,
                                "select state from information_schema.processlist"
                                        + " where state like 'Slave has read all%'"
                                        + " or state like 'Waiting for master to send%'")
                        .stream()
                        .map(state -> state.startsWith("Slave"))
                        .toList()
                        .equals(List.of(true)));
        return Long.parseLong(servers.run(replica, "select substring_index(@@gtid_binlog_pos, '-', -1)")
                .get(0));
    }

    @Test
    void locksSurviveASwitchOverAKillAndThePrimarysReturn() throws Exception {
        startSemiSynchronous();
        String all = servers.address(1, 0, 2);
        takeOnce(all);
        try (Locker holder = Locker.open(all, PATIENT);
                Hold hold = holder.lock("job").acquire();
                CounterWorkload load =
                        new CounterWorkload(all, LockerOptions.defaults().withLease(Duration.ofSeconds(10)))) {
            load.awaitProgress();

            servers.run(0, "set global read_only = 1");
            servers.awaitCaughtUp(1, 0);
            servers.awaitCaughtUp(2, 0);
            promote(1, 0, 2);
            load.awaitProgress();

            servers.get(1).kill();
            int successor = drain(0) >= drain(2) ? 0 : 2;
            promote(successor, 2 - successor);
            load.awaitProgress();

            servers.get(1).restart();
            load.awaitProgress();
            servers.run(1, "set global read_only = 0");
            assertRefused(all);
            load.awaitProgressOfRunningClients();

            servers.run(1, "set global read_only = 1");
            load.awaitProgress();
            assertExcludes(hold, all);
            load.assertExact();
        }
    }

    @Test
    void aSessionThatEndedAfterAFailoverMisleadsNoClient() throws InterruptedException {
        servers.start(2, i -> new MariaDbLaunchConfig("--server-id=" + (i + 1), "--log-bin=log"));
        servers.follow(1, 0);
        servers.createDatabase(0);
        try (FaultProxy route = new FaultProxy(servers.get(0).port());
                Locker job = Locker.open("mysql://app@127.0.0.1:" + route.port() + "/locker", PATIENT);
                Hold hold = job.lock("job").acquire()) {
            servers.awaitCaughtUp(1, 0);
            servers.run(1, "stop slave", "reset slave all");
            route.leadTo(servers.get(1).port());
            route.cut();
            hold.check();
        }
        try (Locker holder = Locker.open(servers.address(1, 0) + NO_PAUSE, PATIENT);
                Hold hold = holder.lock("report").acquire()) {
            assertExcludes(hold, servers.address(1) + NO_PAUSE);
            assertExcludes(hold, servers.address(1, 0) + NO_PAUSE);
        }
    }

    @Test
    void theDoctorAsksForTheWaitPointAfterSync() {
        startSemiSynchronous();
        assertThat(servers.examineReplication(0, "root").fix())
                .contains("guard")
                .doesNotContain("AFTER_SYNC");

        servers.run(0, "set global rpl_semi_sync_master_wait_point = AFTER_COMMIT");

        assertThat(servers.examineReplication(0, "root").fix()).contains("master_wait_point=AFTER_SYNC");
        assertThat(servers.examineReplication(0, "app").detail()).contains("master_wait_point=AFTER_SYNC");
    }

    @Test
    void aReplicaWhoseFilterNamesLockersDatabaseGoesOn() {
        servers.start(
                2,
                i -> new MariaDbLaunchConfig(
                        "--server-id=" + (i + 1),
                        "--log-bin=log",
                        "--replicate-wild-do-table=shop.%",
                        "--replicate-wild-do-table=locker.%"));
        servers.follow(1, 0);
        servers.createDatabase(0);

        takeOnce(servers.address(0));
        servers.run(0, "create database shop", "create table shop.orders as select 7 as id");

        servers.awaitCaughtUp(1, 0);
        assertThat(servers.run(1, "select id from shop.orders")).containsExactly("7");
    }

    @Test
    void twoPrimariesThatReplicateToEachOtherAreAccepted() throws InterruptedException {
        servers.start(
                2, i -> new MariaDbLaunchConfig("--server-id=" + (i + 1), "--log-bin=log", "--log-slave-updates"));
        servers.follow(0, 1);
        servers.follow(1, 0);
        servers.createDatabase(0);
        String both = servers.address(0, 1);
        try (Locker holder = Locker.open(both, PATIENT);
                Hold hold = holder.lock("job").acquire()) {
            try (Locker ended = Locker.open(both, PATIENT);
                    Hold stale = ended.lock("stale").acquire()) {
                servers.awaitCaughtUp(1, 0);
                assertExcludes(stale, both);
                servers.awaitCaughtUp(1, 0);
                servers.run(1, "stop slave");
            }
            assertExcludes(hold, both);

            servers.run(1, "change master to master_delay = 600", "start slave");
            assertExcludes(hold, both);
            // A move to the server that lags is a failover, and would pause grants.
            assertExcludes(hold, servers.address(1, 0) + "?maxGrantPause=0");
        }
    }
}
