package io.locker.jdbc.mysql;

import static io.locker.jdbc.mysql.MysqlTestSchema.PATIENT;
import static io.locker.jdbc.mysql.MysqlTestSchema.takeOnce;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.locker.Locker;
import io.locker.api.BackendUnavailableException;
import io.locker.api.Hold;
import io.locker.api.LockException;
import io.locker.api.LockName;
import io.locker.spi.StoreBackend;
import io.locker.testkit.Await;
import io.locker.testsupport.outage.NamedHost;
import io.locker.testsupport.server.MariaDbLaunchConfig;
import io.locker.testsupport.server.TestCertificate;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Servers with replication, Galera or TLS. */
@Tag("ci")
final class MariaDbSetupsTest {
    @Test
    void aReplicaGrantsNothingUntilItIsPromoted() throws InterruptedException, SQLException {
        try (TestServer primary = TestServers.own(new MariaDbLaunchConfig("--log-bin=log", "--server-id=1"));
                TestServer replica = TestServers.own(new MariaDbLaunchConfig("--read-only", "--server-id=2"))) {
            MysqlTestSchema.empty(replica)
                    .run(
                            "change master to master_host='127.0.0.1', master_user='root', master_port="
                                    + primary.port(),
                            "start slave");
            MysqlTestSchema first = MysqlTestSchema.empty(primary);
            MysqlTestSchema second = first.copyOn(replica);
            String both = second.address()
                    .replace(replica.port() + "/", replica.port() + ",127.0.0.1:" + primary.port() + "/");
            try (Locker locker = Locker.open(both + "?maxGrantPause=1s", PATIENT);
                    Hold replicated = locker.lock("replicated").acquire()) {
                Await.until(Await.EVENTUALLY, "the replica has the grant", () -> has(second, "lock replicated"));
                assertGrantsNothing(second);

                second.run("stop slave");
                long lost = takeOnce(first.address());
                primary.kill();
                second.run("reset slave all", "set global read_only = 0");

                try (Hold after = locker.lock("once").acquire()) {
                    assertThat(after.token().value()).isGreaterThan(lost);
                }
                assertThat(locker.lock("replicated").inspect().explain()).contains("token=" + replicated.token());
            }
        }
    }

    private static boolean has(MysqlTestSchema schema, String row) {
        try {
            return schema.rows().contains(row);
        } catch (IllegalStateException noDatabaseYet) {
            return false;
        }
    }

    /** The user is root, whom read_only does not stop. */
    private static void assertGrantsNothing(MysqlTestSchema replica) throws SQLException {
        assertThatThrownBy(replica::open)
                .isInstanceOf(BackendUnavailableException.class)
                .hasMessageContaining("is a replica");
        try (Connection connection = replica.connect();
                Statement statement = connection.createStatement()) {
            assertThatThrownBy(() -> statement.execute("call locker_swap('a', 0, 'held', '', 0, false, '', 1)"))
                    .hasMessageContaining("read only");
            assertThatThrownBy(() -> statement.execute("call locker_read('0000000001a', 1)"))
                    .hasMessageContaining("read only");
        }
    }

    @Test
    @Tag("slow")
    void galeraIsRefusedByName() {
        Path library = Path.of("/usr/lib/galera/libgalera_smm.so");
        Assumptions.assumeTrue(Files.exists(library), "There is no Galera: " + library + " was not found.");
        String node = "127.0.0.1:" + TestServers.freePort();
        try (TestServer server = TestServers.own(new MariaDbLaunchConfig(
                "--wsrep-on=ON",
                "--wsrep-provider=" + library,
                "--wsrep-cluster-address=gcomm://",
                "--wsrep-node-address=" + node,
                "--wsrep-provider-options=gcache.size=8M;gmcast.listen_addr=tcp://" + node,
                "--binlog-format=ROW"))) {
            assertThatThrownBy(() -> takeOnce(server.url()))
                    .hasMessageStartingWith("Locker does not support Galera")
                    .isInstanceOfSatisfying(
                            BackendUnavailableException.class,
                            e -> assertThat(e.mayPass()).isFalse());
        }
    }

    @Test
    void tlsVerifiesBothSides(@TempDir Path folder) throws IOException {
        TestCertificate own = TestCertificate.make(folder, "san=ip:127.0.0.1");
        TestCertificate client = TestCertificate.make(Files.createDirectory(folder.resolve("client")), "san=dns:c");
        try (TestServer server = TestServers.own(new MariaDbLaunchConfig(
                "--ssl-cert=" + own.certificate(), "--ssl-key=" + own.key(), "--ssl-ca=" + client.certificate()))) {
            MysqlTestSchema schema = MysqlTestSchema.empty(server);
            schema.run(
                    "create user encrypted require ssl",
                    "create user certified require x509",
                    "grant all on " + schema.database() + ".* to encrypted, certified");
            String encrypted = schema.address("encrypted");
            String certified = schema.address("certified") + "?ca=" + own.certificate();

            assertThat(takeOnce(encrypted)).isPositive();
            assertThat(takeOnce(certified + "&cert=" + client.certificate() + "&key=" + client.key()))
                    .isPositive();
            assertRefused(certified, "denied access");
            assertRefused(encrypted + "?ssl-mode=DISABLED", "denied access");
            assertRefused(encrypted + "?ssl-mode=REQUIRED&ssl-ca=" + client.certificate(), "PKIX");
            assertRefused(certified.replace("127.0.0.1:", "localhost:"), "hostname verification");
        }
    }

    @Test
    void aServerWithoutAutocommitGrantsLocks() {
        try (TestServer server = TestServers.own(new MariaDbLaunchConfig("--init-connect=SET autocommit=0"))) {
            MysqlTestSchema schema = MysqlTestSchema.empty(server);
            schema.run("create user app", "grant all on " + schema.database() + ".* to app");

            assertThat(takeOnce(schema.address("app"))).isPositive();
            assertThat(schema.run("select version from locker_schema")).containsExactly("1");
        }
    }

    /** Writes stay in their commit, where it would be unsafe to kill them. */
    @Test
    @Tag("slow")
    void writesThatWaitForAReplicaCountAgainstTheLimit() {
        try (TestServer server = TestServers.own(new MariaDbLaunchConfig("--log-bin=log", "--server-id=1"))) {
            MysqlTestSchema schema = MysqlTestSchema.empty(server);
            takeOnce(schema.address());
            try (StoreBackend store =
                    MysqlTestSchema.open(schema.address() + "?connections=2", Duration.ofSeconds(2))) {
                schema.run(
                        "set global rpl_semi_sync_master_timeout = 600000",
                        "set global rpl_semi_sync_master_wait_point = AFTER_SYNC",
                        "set global rpl_semi_sync_master_enabled = 1");
                AtomicInteger names = new AtomicInteger();

                Await.until(Await.EVENTUALLY, "the client opens no further connection", () -> {
                    LockName name = new LockName("name " + names.incrementAndGet());
                    return String.valueOf(catchThrowable(() -> store.post(name, List.of("claim"), Set.of())))
                            .contains("still working on requests that timed out");
                });

                assertThat(schema.run("select id from information_schema.processlist where info like 'commit%'"))
                        .hasSizeBetween(1, 2);
                assertThat(schema.rows()).isEmpty();
                schema.run("set global rpl_semi_sync_master_enabled = 0");
                Await.until("the client recovers", () -> catchThrowable(() -> store.names("", "", 1)) == null);
            }
        }
    }

    @Test
    void requiredTlsNeverFallsBack() {
        try (TestServer server = TestServers.own(new MariaDbLaunchConfig("--skip-ssl"))) {
            assertRefused(server.url() + "?ssl-mode=REQUIRED", "ssl not enabled");
        }
    }

    private static void assertRefused(String address, String why) {
        assertThatThrownBy(() -> takeOnce(address))
                .isInstanceOf(LockException.class)
                .hasMessageContaining(why);
    }

    @Test
    @Tag("slow")
    void tlsVerifiesTheHostNameAtEachOfItsAddresses(@TempDir Path folder) throws Exception {
        TestCertificate made = TestCertificate.make(folder, NamedHost.CERTIFIED);
        try (TestServer server = TestServers.own(
                new MariaDbLaunchConfig("--ssl-cert=" + made.certificate(), "--ssl-key=" + made.key()))) {
            NamedHost.assertVerifiesName(folder, MysqlTestSchema.empty(server).address() + "?ca=" + made.certificate());
        }
    }
}
