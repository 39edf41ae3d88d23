package io.locker.jdbc.mysql;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.spi.Check;
import io.locker.spi.Checkup.Status;
import io.locker.spi.Question;
import io.locker.testkit.Await;
import io.locker.testkit.Examination;
import io.locker.testsupport.health.HealthContract;
import io.locker.testsupport.health.Plants;
import io.locker.testsupport.server.MariaDbLaunchConfig;
import io.locker.testsupport.server.TestCertificate;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code locker doctor} finds on a real MariaDB. */
@Tag("ci")
final class MariaDbExaminerTest extends HealthContract {

    private void assertFinds(String address, String pattern) {
        assertThat(examine(address).findings()).singleElement().asString().matches(pattern);
    }

    @Test
    void aServerThatDoesNotFlushCommitsIsReported() {
        MysqlTestSchema schema = MysqlTestSchema.empty(TestServers.shared(new MariaDbLaunchConfig()));

        assertFinds(schema.address(), "DURABILITY DURABLE .*innodb_flush_log_at_trx_commit=2");
        assertThat(examine(schema.address()).isSetUp()).isFalse();
        schema.open().close();
        assertThat(examine(schema.address()).isSetUp()).isTrue();
    }

    @Test
    void aSharedDatabaseGetsAdviceAboutDumps() {
        MysqlTestSchema schema = MysqlTestSchema.empty(TestServers.shared(new MariaDbLaunchConfig()));
        assertThat(examine(schema.address()).results()).noneMatch(result -> result.check() == Check.CAPACITY);

        schema.run("create table orders (id int primary key)");

        assertThat(examine(schema.address()).results())
                .anyMatch(result -> result.detail().contains("--single-transaction"));
    }

    @Test
    @Tag("slow")
    @Plants({Question.RESTART, Question.MEMBER_LOSS})
    void onlyUnsafeSettingsAreReported(@TempDir Path folder) {
        TestCertificate made = TestCertificate.make(folder, "san=ip:127.0.0.1");
        try (TestServer server = TestServers.own(new MariaDbLaunchConfig(
                        "--log-bin=log",
                        "--sync-binlog=1",
                        "--innodb-flush-log-at-trx-commit=1",
                        "--server-id=1",
                        "--ssl-cert=" + made.certificate(),
                        "--ssl-key=" + made.key()));
                TestServer replica = TestServers.own(new MariaDbLaunchConfig("--server-id=2"))) {
            MysqlTestSchema schema = MysqlTestSchema.empty(server);
            String address = schema.address() + "?ca=" + made.certificate();
            assertThat(examine(address).results()).hasSize(8).allMatch(result -> result.status() == Status.SOUND);
            assertThat(Examination.of(new MysqlBackendProvider(), address, Examination.NEAR_EXPIRY)
                            .checks(Status.FINDING))
                    .containsExactly(Check.CLOCK, Check.CERTIFICATE, Check.CERTIFICATE);

            assertThat(isEncrypted(schema.address())).isTrue();
            assertThat(isEncrypted(schema.address() + "?sslMode=DISABLED")).isFalse();
            assertThat(isEncrypted(MysqlTestSchema.empty(replica).address())).isFalse();

            schema.run("set global sync_binlog = 0");
            assertFinds(address, "DURABILITY DURABLE .*sync_binlog=0");
            schema.run("set global sync_binlog = 1", "set global binlog_format = STATEMENT");
            assertFinds(address, "REPLICATION PROGRESS .*STATEMENT");
            schema.run(
                    "set global binlog_format = ROW",
                    "create user app",
                    "grant all on " + schema.database() + ".* to app");
            assertThat(examine(schema.address("app")).checks(Status.NOT_CHECKED))
                    .containsExactly(Check.REPLICATION);

            MysqlTestSchema.empty(replica)
                    .run(
                            "change master to master_host='127.0.0.1', master_user='root', master_port="
                                    + server.port(),
                            "start slave");
            Await.until(
                    "the replica is found",
                    () -> !examine(schema.address()).findings().isEmpty());
            assertFinds(address, "REPLICATION LINEARIZABLE .*grants pause.*replicas=1");
        }
    }

    @Test
    void aWritableReplicaIsFoundWithOrWithoutAPrivilege() {
        try (TestServer server = TestServers.own(new MariaDbLaunchConfig("--innodb-flush-log-at-trx-commit=1"))) {
            MysqlTestSchema schema = MysqlTestSchema.empty(server);
            schema.run("create user app", "grant all on " + schema.database() + ".* to app");
            String asApp = schema.address("app");
            assertThat(examine(asApp).results()).allMatch(result -> result.status() == Status.SOUND);

            // A replica stays one while its source is down.
            int source = TestServers.freePort();
            schema.run(
                    "change master 'named' to master_host='127.0.0.1', master_port=" + source, "start slave 'named'");
            assertFinds(asApp, "REPLICATION LINEARIZABLE .*itself a replica.* Slaves_running=1");
            assertFinds(asApp + "?store=portable", ".*itself a replica.*");

            schema.run("stop all slaves", "set global gtid_slave_pos = '0-7-1'");
            assertFinds(schema.address(), ".*itself a replica.* sources=.127.0.0.1:" + source + ".");
            assertThat(examine(asApp).findings()).isEmpty();
            assertThat(examine(asApp).checks(Status.NOT_CHECKED)).containsExactly(Check.REPLICATION);

            schema.run("reset slave 'named' all");
            assertThat(examine(schema.address()).results()).allMatch(result -> result.status() == Status.SOUND);
        }
    }
}
