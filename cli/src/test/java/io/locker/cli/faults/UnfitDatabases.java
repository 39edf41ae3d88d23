package io.locker.cli.faults;

import static io.locker.cli.faults.Fault.Report.omits;
import static io.locker.cli.faults.Fault.Report.says;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.cli.faults.Fault.Site;
import io.locker.testsupport.server.EtcdLaunchConfig;
import io.locker.testsupport.server.KafkaLaunchConfig;
import io.locker.testsupport.server.MariaDbLaunchConfig;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.RedisLaunchConfig;
import io.locker.testsupport.server.TestServers;
import io.locker.testsupport.server.ZooKeeperLaunchConfig;
import java.io.IOException;
import java.net.URI;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;

/** Servers on which {@code locker run} fails or soon will. The doctor must fail too, without {@code --create}. */
final class UnfitDatabases {
    private static final String RUN = "run --no-wait a -- true";

    private static final String ALL_BUT_ROUTINES = "grant select, insert, update, delete, create on NAME.* to NAME";

    static final List<Fault> ROWS = List.of(
            new Fault(
                    "PostgreSQL with LATIN1",
                    site -> postgres("encoding 'LATIN1' locale 'C' template template0"),
                    says("doctor", 69, "FINDING.*encoding=LATIN1"),
                    says(RUN, 69, "encoding=LATIN1")),
            new Fault(
                    "PostgreSQL without PL/pgSQL for the user",
                    site -> asOwnUser(postgres(
                            "",
                            "create user NAME",
                            "grant create on database NAME to NAME",
                            "revoke usage on language plpgsql from public")),
                    says("doctor", 77, "FINDING.*plpgsql"),
                    says(RUN, 77, "plpgsql")),
            new Fault(
                    "PostgreSQL with another table of Locker's name",
                    site -> postgres("", "create schema locker", "create table locker.locker_lock (id int)"),
                    says("doctor", 69, "FINDING.*already exists"),
                    says(RUN, 69, "already exists")),
            new Fault(
                    "sound PostgreSQL with SERIALIZABLE",
                    site -> postgres("", "alter database NAME set default_transaction_isolation = serializable"),
                    says("doctor", 1, "sound +rights"),
                    omits(RUN, 0, ".")),
            new Fault(
                    "MariaDB without CREATE ROUTINE",
                    site -> asOwnUser(mariaDb("create user NAME", ALL_BUT_ROUTINES)),
                    says("doctor", 1, "FINDING +rights.*CREATE ROUTINE"),
                    says(RUN, 77, "may not create")),
            new Fault(
                    "sound MariaDB with a role and a pattern",
                    site -> asOwnUser(mariaDb(
                            "create user NAME",
                            ALL_BUT_ROUTINES,
                            "create role NAME_role",
                            "grant create routine on `NAME%`.* to NAME_role",
                            "grant NAME_role to NAME",
                            "set default role NAME_role for NAME")),
                    omits("doctor", 1, "FINDING +rights"),
                    omits(RUN, 0, ".")),
            new Fault(
                    "MariaDB with sql_mode=ORACLE",
                    site -> site.ownServer(new MariaDbLaunchConfig("--sql-mode=ORACLE"))
                            .url(),
                    says("doctor", 69, "FINDING.*ORACLE"),
                    says(RUN, 69, "ORACLE")),
            new Fault(
                    "writable replica of Redis that hides INFO",
                    site -> site.ownServer(RedisLaunchConfig.PLAIN.with(
                                            "--replicaof",
                                            "127.0.0.1",
                                            "" + TestServers.freePort(),
                                            "--replica-read-only",
                                            "no",
                                            "--rename-command",
                                            "INFO",
                                            ""))
                                    .url()
                            + "?allowEviction=true",
                    says("doctor --create", 1, "FINDING +replication.*itself a replica"),
                    says("doctor --create", 1, "not checked +acquire +No lock was tried")),
            new Fault(
                    "Redis without scripts",
                    site -> site.ownServer(RedisLaunchConfig.PLAIN.with(
                                    "--user", "default", "on", "nopass", "~*", "&*", "+@all", "-@scripting"))
                            .url(),
                    says("doctor", 1, "FINDING +rights.*NOPERM"),
                    says(RUN, 69, "NOPERM")),
            new Fault(
                    "ZooKeeper with a read-only parent",
                    site -> readOnlyZnode() + "/app/locker",
                    says("doctor", 77, "FINDING +rights"),
                    says(RUN, 77, "denies access")),
            new Fault(
                    "etcd near its quota",
                    UnfitDatabases::nearlyFullEtcd,
                    says("doctor", 1, "FINDING +capacity.*near its quota")));

    /** The rows that need a broker, which is slow to start. */
    static final List<Fault> BROKER_ROWS = List.of(new Fault(
            "Kafka with too few brokers",
            site -> TestServers.shared(KafkaLaunchConfig.PLAIN).url() + "/" + UnusedPlace.newName(),
            says("doctor", 69, "FINDING.*fewer brokers"),
            says(RUN, 69, "fewer brokers")));

    private UnfitDatabases() {}

    /** Creates a database, runs statements in it, and returns its address. NAME stands for the database's name. */
    private static String postgres(String options, String... statements) throws SQLException {
        String server = TestServers.shared(PostgresLaunchConfig.PLAIN).url();
        String name = UnusedPlace.newName();
        Sql.run(server, "create database " + name + " " + options);
        String address = Sql.withDatabase(server, name);
        for (String sql : statements) {
            Sql.run(address, sql.replace("NAME", name));
        }
        return address;
    }

    private static String mariaDb(String... statements) throws SQLException {
        String server = TestServers.shared(new MariaDbLaunchConfig()).url();
        String name = UnusedPlace.newName();
        Sql.run(server, "create database " + name);
        for (String sql : statements) {
            Sql.run(server, sql.replace("NAME", name));
        }
        return Sql.withDatabase(server, name);
    }

    /** Returns the address for the user that has the name of the database. */
    private static String asOwnUser(String address) {
        return Sql.withUser(address, address.substring(address.lastIndexOf('/') + 1));
    }

    private static String readOnlyZnode() throws IOException, InterruptedException, KeeperException {
        String server = TestServers.shared(ZooKeeperLaunchConfig.PLAIN).url();
        ZooKeeper client = new ZooKeeper(URI.create(server).getAuthority(), 60_000, event -> {});
        try {
            return server
                    + client.create(
                            "/" + UnusedPlace.newName(),
                            new byte[0],
                            Collections.singletonList(new ACL(Perms.READ, new Id("world", "anyone"))),
                            CreateMode.PERSISTENT);
        } finally {
            client.close();
        }
    }

    /** Fills the database to 91 % of its quota. The values are small, because the file grows by several at a time. */
    private static String nearlyFullEtcd(Site site) {
        int quota = 2 << 20;
        String address = site.ownServer(
                        EtcdLaunchConfig.PLAIN.with("--quota-backend-bytes=" + quota, "--backend-batch-limit=1"))
                .url();
        Pattern size = Pattern.compile("\"dbSize\":\\s*\"([0-9]+)\"");
        String put = "{\"key\":\"AAAA\",\"value\":\"" + "AAAA".repeat(1_300) + "\"}";
        while (true) {
            Matcher status = size.matcher(UnusedPlace.askEtcd(address, "maintenance/status", "{}"));
            assertThat(status.find()).as("etcd reports its size").isTrue();
            if (Long.parseLong(status.group(1)) >= quota * 91L / 100) {
                return address;
            }
            UnusedPlace.askEtcd(address, "kv/put", put);
        }
    }
}
