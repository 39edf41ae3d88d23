package io.locker.jdbc.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.spi.Check;
import io.locker.spi.Checkup.Status;
import io.locker.spi.Question;
import io.locker.testkit.Await;
import io.locker.testkit.Examination;
import io.locker.testkit.TestProcess;
import io.locker.testsupport.health.HealthContract;
import io.locker.testsupport.health.Plants;
import io.locker.testsupport.server.PgBouncerLaunchConfig;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.Programs;
import io.locker.testsupport.server.TestCertificate;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code locker doctor} finds on a real PostgreSQL. */
@Tag("ci")
final class PostgresExaminerTest extends HealthContract {
    private static final PostgresLaunchConfig SOUND = new PostgresLaunchConfig(List.of(), 0);

    /** Skips the probe for wake-ups, which has a time limit of its own. */
    private List<String> findings(PostgresTestSchema schema) {
        return examine(schema.address("listen=false")).findings();
    }

    private static void set(PostgresTestSchema schema, String setting, String value) {
        schema.run("alter system set " + setting + " = '" + value + "'", "select pg_reload_conf()");
        Await.until(
                "the setting applies",
                () -> schema.queryColumn("show " + setting).equals(List.of(value)));
    }

    @Test
    @Plants(Question.RESTART)
    void onlyUnsafeSettingsAreReported() {
        try (TestServer server = TestServers.own(SOUND)) {
            PostgresTestSchema schema = PostgresTestSchema.on(server);
            set(schema, "synchronous_commit", "off");
            Await.until(
                    "all checks are sound",
                    () -> examine(schema.address())
                            .checks(Status.SOUND)
                            .equals(List.of(
                                    Check.CONNECTION,
                                    Check.VERSION,
                                    Check.RIGHTS,
                                    Check.DURABILITY,
                                    Check.REPLICATION,
                                    Check.WAKE_UPS,
                                    Check.CLOCK)));
            assertThat(findings(schema)).isEmpty();
            assertThat(examine(schema.address("listen=false")).isSetUp()).isFalse();
            assertThat(schema.queryColumn("select nspname from pg_namespace")).doesNotContain(schema.schema());

            assertThat(awaitAnswer(schema.address("listen=false"), Question.RESTART, Status.SOUND))
                    .contains("fsync and full_page_writes are on", "The disk was not examined.");
            set(schema, "full_page_writes", "off");
            assertThat(findings(schema)).singleElement().asString().endsWith("full_page_writes=off");
            set(schema, "full_page_writes", "on");

            set(schema, "fsync", "off");
            schema.open().close();
            schema.run("alter table SCHEMA.locker_inbox set unlogged");

            assertThat(examine(schema.address("listen=false")).isSetUp()).isTrue();
            assertThat(findings(schema))
                    .hasSize(2)
                    .anyMatch(finding -> finding.matches("DURABILITY DURABLE .*fsync=off"))
                    .anyMatch(finding -> finding.matches("DURABILITY DURABLE .*locker_inbox.*"));
        }
    }

    @Test
    @Plants(Question.SPACE)
    void aSequenceThatIsAlmostExhaustedIsFound() {
        try (PostgresTestSchema schema = PostgresTestSchema.shared()) {
            schema.open().close();
            schema.run("select setval('SCHEMA.locker_revision', 1::bigint << 41)");
            assertThat(findings(schema)).noneMatch(finding -> finding.startsWith("CAPACITY"));

            schema.run("select setval('SCHEMA.locker_revision', 4398046510603)");
            assertThat(findings(schema)).anyMatch(finding -> finding.matches("CAPACITY PROGRESS .* remaining=500"));
        }
    }

    @Test
    void missingPrivilegesAreNamed() {
        try (PostgresTestSchema schema = PostgresTestSchema.shared()) {
            schema.run("create role SCHEMA login");
            String address = schema.address("listen=false").replaceFirst("//[^/]*@", "//" + schema.schema() + "@");
            assertThat(examine(address).findings()).anyMatch(finding -> finding.matches("RIGHTS .*may not create.*"));

            schema.open().close();
            schema.run("grant select, insert, update on all tables in schema SCHEMA to SCHEMA");
            assertThat(examine(address).findings())
                    .filteredOn(finding -> finding.startsWith("RIGHTS"))
                    .singleElement()
                    .asString()
                    .contains("delete on locker_lock", "usage on locker_revision", "usage on the schema")
                    .doesNotContain("select on");

            schema.run(
                    "grant usage on schema SCHEMA to SCHEMA",
                    "grant delete on all tables in schema SCHEMA to SCHEMA",
                    "grant usage on all sequences in schema SCHEMA to SCHEMA");
            assertThat(examine(address).checks(Status.FINDING)).doesNotContain(Check.RIGHTS);
            schema.run("drop owned by SCHEMA", "drop role SCHEMA");
        }
    }

    @Test
    void aPoolerLosesWakeUpsOnlyInTransactionMode() {
        try (TestServer server = TestServers.own(PostgresLaunchConfig.PLAIN);
                TestServer transactions = TestServers.own(PgBouncerLaunchConfig.inFrontOf(server));
                TestServer sessions = TestServers.own(new PgBouncerLaunchConfig(server.port(), 4, "session"))) {
            assertThat(examine(transactions.url()).findings())
                    .anyMatch(finding -> finding.matches("WAKE_UPS PROMPT_WAKE_UP .*pooler=true"));
            Await.until(
                    "a wake-up arrives",
                    () -> examine(sessions.url()).checks(Status.SOUND).contains(Check.WAKE_UPS));
        }
    }

    @Test
    @Plants(Question.MEMBER_LOSS)
    void aStandbyMustBeSynchronous() {
        try (TestServer primary = TestServers.own(PostgresLaunchConfig.PLAIN);
                TestServer standby = TestServers.own(PostgresLaunchConfig.PLAIN.standbyOf(primary))) {
            PostgresTestSchema schema = PostgresTestSchema.on(primary);
            schema.run("create role app login");
            String asApp = schema.address("listen=false").replace("postgres@", "app@");
            awaitStandbys(schema, List.of("async"));
            assertThat(examine(asApp).findings())
                    .anyMatch(finding -> finding.matches("REPLICATION LINEARIZABLE .*grants pause.*standbys=1.*"));
            assertThat(examine(standby.url()).checks(Status.FINDING)).contains(Check.CONNECTION);

            set(schema, "synchronous_standby_names", "*");
            awaitStandbys(schema, List.of("sync"));
            assertThat(examine(schema.address("listen=false")).checks(Status.SOUND))
                    .contains(Check.REPLICATION);
            assertThat(examine(asApp).checks(Status.NOT_CHECKED)).contains(Check.REPLICATION);

            for (String two : List.of("2 (*)", "FIRST 2 (*)", "any 2(*)")) {
                set(schema, "synchronous_standby_names", two);
                assertThat(findings(schema)).anyMatch(finding -> finding.startsWith("REPLICATION PROGRESS"));
                assertThat(examine(asApp).findings()).anyMatch(finding -> finding.startsWith("REPLICATION PROGRESS"));
            }

            set(schema, "synchronous_standby_names", "ANY 1 (*)");
            awaitStandbys(schema, List.of("quorum"));
            assertThat(findings(schema)).noneMatch(finding -> finding.startsWith("REPLICATION"));

            set(schema, "synchronous_standby_names", "absent");
            awaitStandbys(schema, List.of("async"));
            assertThat(findings(schema)).anyMatch(finding -> finding.startsWith("REPLICATION PROGRESS"));

            set(schema, "synchronous_commit", "local");
            assertThat(findings(schema))
                    .as("grants wait for the standby all the same")
                    .anyMatch(finding -> finding.startsWith("REPLICATION PROGRESS"));
        }
    }

    private static void awaitStandbys(PostgresTestSchema schema, List<String> states) {
        Await.until(
                "the standby streams",
                () -> schema.queryColumn("select sync_state from pg_stat_replication where state = 'streaming'")
                        .equals(states));
    }

    @Test
    void encryptionIsReportedAndACertificateThatExpiresSoonIsFound(@TempDir Path folder) throws IOException {
        TestCertificate made = TestCertificate.make(folder, "san=ip:127.0.0.1");
        try (TestServer server = TestServers.own(PostgresLaunchConfig.PLAIN)) {
            PostgresTestSchema schema = PostgresTestSchema.on(server);
            for (Path file : List.of(made.certificate(), made.key())) {
                // The server must own its key, so it writes the files itself.
                schema.run("copy (select '" + Base64.getEncoder().encodeToString(Files.readAllBytes(file))
                        + "') to program 'umask 077; base64 -d >" + file.getFileName() + "'");
            }
            assertThat(isEncrypted(schema.address("listen=false"))).isFalse();
            assertThatThrownBy(() -> Locker.open(schema.address("ssl=require")).close())
                    .hasMessageContaining("does not support SSL");
            set(schema, "ssl", "on");
            String address = schema.address("listen=false", "ca=" + made.certificate());

            assertThat(examine(address).checks(Status.SOUND))
                    .filteredOn(Check.CERTIFICATE::equals)
                    .hasSize(2);
            assertThat(Examination.of(new PostgresBackendProvider(), address, Examination.NEAR_EXPIRY)
                            .findings())
                    .anyMatch(finding -> finding.matches("CERTIFICATE .*expires soon. server=127.0.0.1:.*"))
                    .anyMatch(finding -> finding.matches("CERTIFICATE .*expires soon. parameter=ca .*"))
                    .anyMatch(finding -> finding.startsWith("CLOCK LINEARIZABLE"));
            assertThat(List.of("ssl=require", "sslmode=prefer", "store=portable"))
                    .allMatch(parameter -> isEncrypted(schema.address(parameter)));
            assertThat(List.of("sslmode=allow", "sslmode=disable"))
                    .noneMatch(parameter -> isEncrypted(schema.address(parameter)));
        }
    }

    @Test
    void aHostOfTheAddressThatIsDownIsFound() {
        try (PostgresTestSchema schema = PostgresTestSchema.shared()) {
            String down = "127.0.0.1:" + TestServers.freePort();

            assertThat(examine(schema.address("listen=false").replace("@", "@" + down + ","))
                            .findings())
                    .anyMatch(finding -> finding.startsWith("REPLICATION") && finding.contains(down));
        }
    }

    @Test
    @Tag("slow")
    @Plants(Question.SPACE)
    void anOldTransactionIsNamedWhileItKeepsDeadRows() throws SQLException, InterruptedException {
        try (TestServer server = TestServers.own(PostgresLaunchConfig.PLAIN)) {
            PostgresTestSchema schema = PostgresTestSchema.on(server);
            schema.open().close();
            String address = schema.address("listen=false");
            try (Connection dump = schema.connect();
                    Statement statement = dump.createStatement()) {
                statement.execute("set application_name = 'nightly'");
                statement.execute("begin isolation level repeatable read; select 1");
                assertThat(examine(address).results()).noneMatch(result -> result.check() == Check.CAPACITY);

                try (Locker locker =
                        Locker.open(address, LockerOptions.defaults().withKeptLocks(false))) {
                    for (int cycle = 0; cycle < 1_100; cycle++) {
                        locker.lock("a").acquire().close();
                    }
                }

                assertThat(awaitAnswer(address, Question.SPACE, Status.FINDING))
                        .contains("pid=", "nightly", "openFor=");
                statement.execute("commit");
                assertThat(examine(address).results()).noneMatch(result -> result.check() == Check.CAPACITY);
            }
        }
    }

    @Test
    void aPasswordThatExpiresSoonAndALowLimitOfTheRoleAreFound() {
        try (PostgresTestSchema schema = PostgresTestSchema.shared()) {
            schema.run("create role SCHEMA login connection limit 20 valid until 'infinity'");
            String address = schema.address("listen=false").replaceFirst("//[^/]*@", "//" + schema.schema() + "@");
            assertThat(examine(address).checks(Status.FINDING)).doesNotContain(Check.CERTIFICATE, Check.CAPACITY);

            String tomorrow =
                    schema.queryColumn("select now() + interval '1 day'").get(0);
            schema.run("alter role SCHEMA connection limit 4 valid until '" + tomorrow + "'");

            assertThat(examine(address).findings())
                    .anyMatch(finding -> finding.matches(".*password expires soon.* expires=.*Z"))
                    .anyMatch(finding -> finding.matches("CAPACITY .*of the role.* limit=4"));
            schema.run("drop role SCHEMA");
        }
    }

    @Test
    @Tag("slow")
    @Plants(Question.SPACE)
    void connectionsOfOtherUsersCountTowardsTheLimits() throws SQLException {
        try (TestServer server = TestServers.own(SOUND.with("max_connections=100"))) {
            PostgresTestSchema schema = PostgresTestSchema.on(server);
            schema.run("create role app login");
            String address = server.url().replace("postgres@", "app@");
            assertThat(examine(address).checks(Status.FINDING)).doesNotContain(Check.CAPACITY);
            schema.run("alter database postgres connection limit 95");
            List<Connection> others = new ArrayList<>();
            while (others.size() < 88) {
                others.add(schema.connect());
            }

            for (String store : List.of("?listen=false", "?store=portable")) {
                assertThat(examine(address + store).findings())
                        .anyMatch(finding -> finding.matches("CAPACITY .*max_connections.* limit=97"))
                        .anyMatch(finding -> finding.matches("CAPACITY .*of the database.* limit=95"));
            }
            for (Connection other : others) {
                other.close();
            }
        }
    }

    @Test
    @Tag("slow")
    void anArchiverOfTheLogIsNotAStandby(@TempDir Path first, @TempDir Path second) {
        try (TestServer primary = TestServers.own(PostgresLaunchConfig.PLAIN.with("wal_keep_size=256MB"));
                TestProcess barman = archive(primary, "barman_receive_wal", first)) {
            PostgresTestSchema schema = PostgresTestSchema.on(primary);
            schema.run("create role app login");
            String asApp = schema.address("listen=false").replace("postgres@", "app@");
            awaitStandbys(schema, List.of("async"));
            assertThat(examine(asApp).checks(Status.SOUND)).contains(Check.REPLICATION);
            barman.kill();

            try (TestProcess other = archive(primary, "nightly", second)) {
                set(schema, "synchronous_standby_names", "ANY 1 (*)");
                awaitStandbys(schema, List.of("quorum"));
                assertThat(findings(schema)).noneMatch(finding -> finding.startsWith("REPLICATION"));

                try (TestServer standby = TestServers.own(PostgresLaunchConfig.PLAIN.standbyOf(primary))) {
                    awaitStandbys(schema, List.of("quorum", "quorum"));
                    assertThat(findings(schema))
                            .as("the archiver can confirm a grant that %s lacks", standby)
                            .anyMatch(finding -> finding.matches("REPLICATION LINEARIZABLE .*notPromotable=.nightly."));

                    other.kill();
                    awaitStandbys(schema, List.of("quorum"));
                    assertThat(findings(schema)).noneMatch(finding -> finding.startsWith("REPLICATION"));
                }
            }
        }
    }

    private static TestProcess archive(TestServer primary, String name, Path folder) {
        Path program = Programs.need("postgresql", "/usr/lib/postgresql/*/bin/pg_receivewal", "pg_receivewal");
        return TestProcess.command(
                        program.toString(),
                        "--synchronous",
                        "--directory=" + folder,
                        "--dbname=" + primary.url() + "?application_name=" + name)
                .start();
    }

    @Test
    void aHostedServerWithoutFsyncGetsAdviceThatItsUserCanFollow() {
        try (PostgresTestSchema schema = PostgresTestSchema.shared()) {
            schema.run("create role SCHEMA login");
            String address = schema.address("listen=false").replaceFirst("//[^/]*@", "//" + schema.schema() + "@");
            assertThat(examine(address).results())
                    .anyMatch(result -> result.detail().endsWith("fsync=off")
                            && result.fix().contains("hosted service"));

            schema.run("alter role SCHEMA set neon.timeline_id = 'a1'");

            assertThat(examine(address).checks(Status.FINDING)).doesNotContain(Check.DURABILITY, Check.REPLICATION);
            assertThat(examine(address).checks(Status.NOT_CHECKED)).contains(Check.DURABILITY, Check.REPLICATION);
            schema.run("drop role SCHEMA");
        }
    }

    @Test
    void aSubscriberToLockersTablesIsAReplica() {
        try (TestServer server = TestServers.own(PostgresLaunchConfig.PLAIN.with("wal_level=logical"))) {
            PostgresTestSchema publisher = PostgresTestSchema.on(server);
            publisher.run("create database copy");
            PostgresTestSchema copy = PostgresTestSchema.at(server.url().replaceFirst("/postgres$", "/copy"));
            String portable = copy.address("store=portable");
            PostgresTestSchema.open(portable, Await.SOON).close();
            publisher.run("create table " + copy.schema() + "_item (item_key bytea)", "create publication tables");
            copy.run("create subscription follower connection '" + server.url()
                    + "' publication tables with (create_slot = false, copy_data = false)");
            assertThat(examine(portable).findings()).noneMatch(finding -> finding.startsWith("REPLICATION"));
            assertThat(examine(portable).checks(Status.NOT_CHECKED)).contains(Check.REPLICATION);

            publisher.run("alter publication tables add table " + copy.schema() + "_item");
            copy.run("alter subscription follower refresh publication with (copy_data = false)");

            assertThat(examine(portable).findings())
                    .anyMatch(finding -> finding.matches(".*itself a replica.* subscription=follower"));
        }
    }
}
