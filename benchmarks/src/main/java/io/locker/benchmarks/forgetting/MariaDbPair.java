package io.locker.benchmarks.forgetting;

import io.locker.testkit.TestProcess;
import io.locker.testsupport.server.MariaDbLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.time.Duration;
import java.util.List;

/** Two servers of MariaDB. Each starts read-only, so a former primary takes no write. */
final class MariaDbPair extends DatabasePair {
    /** The dump also tells the standby where to go on in the binary log. */
    private static final String COPY = """
            set -o pipefail
            mariadb-dump --no-defaults -h 127.0.0.1 -P "$0" -u root --single-transaction --master-data --routines \\
                --hex-blob --add-drop-database --databases locker |
                mariadb --no-defaults -h 127.0.0.1 -P "$1" -u root --init-command='set sql_log_bin = 0'
            """;

    MariaDbPair() {
        super(List.of(start(1), start(2)));
        execute(leader(), "set global read_only = 0", "create database locker");
        follow();
    }

    private static TestServer start(int id) {
        return TestServers.own(new MariaDbLaunchConfig("--server-id=" + id, "--log-bin=log", "--read-only"));
    }

    private void follow() {
        execute(
                standby(),
                "change master to master_host = '127.0.0.1', master_user = 'root', master_use_gtid = no, master_port = "
                        + leader().port());
        TestProcess.command(
                        "bash", "-c", COPY, "" + leader().port(), "" + standby().port())
                .run(Duration.ofMinutes(2))
                .requireSuccess();
        execute(standby(), "start slave");
    }

    @Override
    public String address() {
        return "mariadb://root@" + hosts() + "/locker";
    }

    @Override
    String jdbcUrl(TestServer server) {
        return "jdbc:mariadb://127.0.0.1:" + server.port() + "/mysql?user=root";
    }

    @Override
    public boolean isHealthy() {
        return execute(standby(), "show global status where variable_name = 'Slave_running' and value = 'ON'");
    }

    @Override
    void cutOffStandby() {
        execute(standby(), "stop slave");
    }

    @Override
    void promote(TestServer standby) {
        execute(standby, "reset slave all", "set global read_only = 0");
    }

    /** The former primary has commits that its successor lacks, so its data are replaced. */
    @Override
    public void bringBack(TestServer formerLeader) {
        formerLeader.restart();
        follow();
    }
}
