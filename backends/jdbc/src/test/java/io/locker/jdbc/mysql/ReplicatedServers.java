package io.locker.jdbc.mysql;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.api.Hold;
import io.locker.spi.Check;
import io.locker.spi.Checkup.Result;
import io.locker.testkit.Await;
import io.locker.testkit.Examination;
import io.locker.testsupport.LateHosts;
import io.locker.testsupport.server.ServerLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/** Numbered servers of MySQL or MariaDB, with the database {@code locker} for a user who is no administrator. */
final class ReplicatedServers implements AutoCloseable {
    private final List<TestServer> servers = new ArrayList<>();

    void start(int count, IntFunction<ServerLaunchConfig> config) {
        for (int i = 0; i < count; i++) {
            servers.add(TestServers.own(config.apply(i)));
        }
    }

    TestServer get(int server) {
        return servers.get(server);
    }

    /** Runs statements as the administrator, and returns the last column of their rows. */
    List<String> run(int server, String... statements) {
        return MysqlTestSchema.withoutDatabase(get(server)).run(statements);
    }

    void createDatabase(int primary) {
        run(primary, "create database locker", "create user app", "grant all on locker.* to app");
    }

    String address(int... hosts) {
        return Arrays.stream(hosts)
                .mapToObj(host -> "127.0.0.1:" + get(host).port())
                .collect(Collectors.joining(",", "mysql://app@", "/locker"));
    }

    /** Returns what {@code locker doctor} tells a user about replication. */
    Result examineReplication(int server, String user) {
        return Examination.of(new MysqlBackendProvider(), address(server).replace("app@", user + "@"))
                .results()
                .stream()
                .filter(result -> result.check() == Check.REPLICATION)
                .reduce((earlier, later) -> later)
                .orElseThrow();
    }

    /** Lets a MariaDB replicate from another, from where it is. */
    void follow(int replica, int source) {
        run(
                replica,
                "stop slave",
                "set global gtid_slave_pos = @@gtid_binlog_pos",
                "change master to master_host='127.0.0.1', master_user='root', master_use_gtid=slave_pos, master_port="
                        + get(source).port(),
                "start slave");
    }

    /** Waits until a MariaDB has all transactions of another. */
    void awaitCaughtUp(int replica, int source) {
        Await.until(Await.EVENTUALLY, "the replica has caught up", () -> {
            String position = run(source, "select @@gtid_binlog_pos").get(0);
            return run(replica, "select master_gtid_wait('" + position + "', 1)")
                    .equals(List.of("0"));
        });
    }

    /** Checks that a new client gets a free lock, but not that of a hold. */
    static void assertExcludes(Hold hold, String address) {
        try (Locker client = Locker.open(address, MysqlTestSchema.PATIENT)) {
            assertThat(client.lock(hold.name().value()).tryAcquire()).isEmpty();
            assertThat(MysqlTestSchema.takeOnce(client, "free"))
                    .isGreaterThan(hold.token().value());
        }
        hold.check();
    }

    /** Checks that a new client refuses the hosts of an address. */
    static void assertRefused(String address) {
        LateHosts.assertRefused(address, MysqlTestSchema.PATIENT);
    }

    @Override
    public void close() {
        servers.forEach(TestServer::close);
    }
}
