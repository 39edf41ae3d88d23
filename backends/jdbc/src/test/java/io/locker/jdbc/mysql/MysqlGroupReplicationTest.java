package io.locker.jdbc.mysql;

import static io.locker.jdbc.mysql.MysqlTestSchema.takeOnce;
import static io.locker.jdbc.mysql.ReplicatedServers.assertExcludes;
import static io.locker.jdbc.mysql.ReplicatedServers.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.Hold;
import io.locker.spi.Checkup.Result;
import io.locker.spi.Checkup.Status;
import io.locker.testkit.Await;
import io.locker.testsupport.server.MysqlLaunchConfig;
import io.locker.testsupport.server.TestServers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A replication group of three servers of MySQL, with the default times for detecting a failure. */
@Tag("slow")
final class MysqlGroupReplicationTest {
    private static final LockerOptions ADVISED = LockerOptions.defaults().withLease(Duration.ofSeconds(60));
    private static final Duration ELECTION = Duration.ofMinutes(2);

    private final ReplicatedServers servers = new ReplicatedServers();

    @AfterEach
    void stopServers() {
        servers.close();
    }

    private void startGroup() {
        List<String> peers = Stream.generate(() -> "127.0.0.1:" + TestServers.freePort())
                .limit(3)
                .toList();
        servers.start(
                3,
                i -> new MysqlLaunchConfig(
                        "--server-id=" + (i + 1),
                        "--gtid-mode=ON",
                        "--enforce-gtid-consistency",
                        "--performance-schema=ON",
                        "--report-host=127.0.0.1",
                        "--plugin-load-add=group_replication.so",
                        "--group-replication-group-name=6c6f636b-6572-4000-8000-000000000001",
                        "--group-replication-local-address=" + peers.get(i),
                        "--group-replication-group-seeds=" + String.join(",", peers),
                        "--group-replication-ip-allowlist=127.0.0.1",
                        "--group-replication-start-on-boot=OFF",
                        "--group-replication-recovery-get-public-key=ON",
                        "--group-replication-consistency=BEFORE_ON_PRIMARY_FAILOVER"));
        servers.run(
                0,
                "set global group_replication_bootstrap_group = ON",
                "start group_replication",
                "set global group_replication_bootstrap_group = OFF");
        Await.until(ELECTION, "the first member is the primary", () -> isWritable(0));
        servers.createDatabase(0);
        servers.run(1, "start group_replication user='root'");
        servers.run(2, "start group_replication user='root'");
        Await.until(
                ELECTION,
                "all members are online",
                () -> servers.run(0, "select member_state from performance_schema.replication_group_members")
                        .equals(List.of("ONLINE", "ONLINE", "ONLINE")));
    }

    private boolean isWritable(int member) {
        return servers.run(member, "select @@read_only").equals(List.of("0"));
    }

    private static void assertNoPause(String address) {
        try (Locker client = Locker.open(address, MysqlTestSchema.PATIENT)) {
            assertThat(client.lock("free").tryAcquire()).isPresent();
        }
    }

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void locksSurviveASwitchOverAKillAndAStrayMember() throws Exception {
        startGroup();
        Result healthy = servers.examineReplication(0, "root");
        assertThat(healthy.status()).isEqualTo(Status.SOUND);
        assertThat(healthy.detail()).contains("replication group", "lease of 60 s", "members=3 online=3");
        assertThat(servers.examineReplication(0, "app").detail()).contains("lease of 60 s");

        String all = servers.address(1, 0, 2);
        takeOnce(all);
        try (Locker holder = Locker.open(all, ADVISED);
                Hold hold = holder.lock("job").acquire();
                CounterWorkload load = new CounterWorkload(all, ADVISED)) {
            load.awaitProgress();

            String successor = servers.run(1, "select @@server_uuid").get(0);
            servers.run(0, "select group_replication_set_as_primary('" + successor + "')");
            assertNoPause(all);
            load.awaitProgress();

            servers.get(1).kill();
            Await.until(ELECTION, "the group has a new primary", () -> isWritable(0) || isWritable(2));
            assertNoPause(all);
            load.awaitProgress();

            servers.get(1).restart();
            assertThat(isWritable(1)).isTrue();
            assertThat(servers.examineReplication(1, "root").detail()).contains("outside its replication group");
            assertRefused(all);
            load.awaitProgressOfRunningClients();

            servers.run(1, "set global super_read_only = 1");
            load.awaitProgress();
            assertExcludes(hold, all);
            load.assertExact();
        }
    }
}
