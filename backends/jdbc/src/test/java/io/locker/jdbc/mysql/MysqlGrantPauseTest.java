package io.locker.jdbc.mysql;

import io.locker.jdbc.failover.FailoverPauseContract;
import io.locker.testkit.Await;
import io.locker.testsupport.server.MysqlLaunchConfig;
import java.util.List;
import org.junit.jupiter.api.Tag;

/** The pause of grants on MySQL, whose identity and semi-synchronous replication differ from MariaDB's. */
@Tag("slow")
final class MysqlGrantPauseTest extends FailoverPauseContract {
    private final ReplicatedServers servers = closedLater(new ReplicatedServers());
    private boolean isCutOff;

    @Override
    protected void start(boolean synchronous) {
        servers.start(
                2,
                i -> new MysqlLaunchConfig(
                        "--server-id=" + (i + 1),
                        "--gtid-mode=ON",
                        "--enforce-gtid-consistency",
                        "--read-only=" + i,
                        "--plugin-load-add=semisync_" + (i == 0 ? "source" : "replica") + ".so"));
        if (synchronous) {
            servers.run(1, "set global rpl_semi_sync_replica_enabled = 1");
            servers.run(
                    0, "set global rpl_semi_sync_source_timeout = 3600000, global rpl_semi_sync_source_enabled = 1");
        }
        servers.run(
                1,
                "change replication source to source_host='127.0.0.1', source_user='root', source_port="
                        + servers.get(0).port(),
                "start replica");
        servers.createDatabase(0);
    }

    @Override
    protected String address() {
        return servers.address(0, 1) + "?prefix=locker";
    }

    @Override
    protected void restartPrimary() {
        servers.run(1, "stop replica");
        servers.get(0).kill();
        servers.get(0).restart();
        servers.run(1, "start replica");
    }

    @Override
    protected void cutOffStandby() {
        awaitCaughtUp();
        servers.run(1, "stop replica");
        isCutOff = true;
    }

    private void awaitCaughtUp() {
        String executed = servers.run(0, "select @@global.gtid_executed").getFirst();
        Await.until(
                Await.EVENTUALLY,
                "the replica has caught up",
                () -> servers.run(1, "select wait_for_executed_gtid_set('" + executed + "', 1)")
                        .equals(List.of("0")));
    }

    @Override
    protected void failOver() {
        if (!isCutOff) {
            awaitCaughtUp(); // a replica confirms a commit before it applies it
        }
        servers.get(0).kill();
        servers.run(1, "stop replica", "reset replica all", "set global read_only = 0");
    }
}
