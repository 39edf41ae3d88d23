package io.locker.jdbc.mysql;

import io.locker.jdbc.failover.FailoverPauseContract;
import io.locker.testsupport.server.MariaDbLaunchConfig;
import org.junit.jupiter.api.Tag;

/** The pause of grants on MariaDB. */
@Tag("slow")
final class MariaDbGrantPauseTest extends FailoverPauseContract {
    private final ReplicatedServers servers = closedLater(new ReplicatedServers());
    private boolean isCutOff;

    @Override
    protected void start(boolean synchronous) {
        servers.start(
                2,
                i -> new MariaDbLaunchConfig(
                        "--server-id=" + (i + 1),
                        "--log-bin=log",
                        "--read-only=" + i,
                        "--rpl-semi-sync-slave-enabled=" + synchronous,
                        "--rpl-semi-sync-master-enabled=" + (synchronous && i == 0),
                        "--rpl-semi-sync-master-timeout=3600000",
                        "--rpl-semi-sync-master-wait-point=AFTER_SYNC"));
        servers.follow(1, 0);
        servers.createDatabase(0);
    }

    @Override
    protected String address() {
        return servers.address(0, 1) + "?prefix=locker";
    }

    @Override
    protected void restartPrimary() {
        servers.run(1, "stop slave");
        servers.get(0).kill();
        servers.get(0).restart();
        servers.run(1, "start slave");
    }

    @Override
    protected void cutOffStandby() {
        servers.awaitCaughtUp(1, 0);
        servers.run(1, "stop slave");
        isCutOff = true;
    }

    @Override
    protected void failOver() {
        if (!isCutOff) {
            servers.awaitCaughtUp(1, 0); // a replica confirms a commit before it applies it
        }
        servers.get(0).kill();
        servers.run(1, "stop slave", "reset slave all", "set global read_only = 0");
    }
}
