package io.locker.cli.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testkit.TestProcess;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The command on locks in a PostgreSQL database. */
@Tag("ci")
final class PostgresCommandTest extends ServerBackendCommandTest {
    private static final String SCHEMA = "locker_cli_" + ProcessHandle.current().pid();

    private final TestServer server = TestServers.shared(PostgresLaunchConfig.PLAIN);

    @AfterEach
    void removeTheSchema() throws SQLException {
        sql(server, "set client_min_messages = warning; drop schema if exists " + SCHEMA + " cascade");
    }

    @Override
    String at() {
        return server.url() + "?schema=" + SCHEMA;
    }

    private static void sql(TestServer server, String statements) throws SQLException {
        try (Connection connection =
                        DriverManager.getConnection("jdbc:" + server.url().replace("postgres@", ""), "postgres", "");
                Statement statement = connection.createStatement()) {
            statement.execute(statements);
        }
    }

    @Test
    void commandsTakeTurns() {
        TestProcess first = hold("orders/42");
        TestProcess second = run("--wait", "20s", "orders/42", "--", "sh", "-c", "echo $LOCKER_TOKEN");

        TestProcess busy = run("--no-wait", "orders/42", "--", "true");
        assertThat(busy.exitCode()).isEqualTo(75);
        first.signal("TERM");

        assertThat(second.exitCode()).isZero();
        assertThat(Long.parseLong(second.out().strip())).isPositive();
    }

    /** The epoch of another system stands for a failover. */
    @Test
    void theDoctorReportsAPause() throws SQLException {
        run("--ttl", "10m", "a", "--", "sh", "-c", "echo began; sleep 600").awaitOut("began");
        sql(server, "update " + SCHEMA + ".locker_epoch set base = base + 1, system = system + 1");

        TestProcess doctor = locker("doctor");

        assertThat(doctor.exitCode()).isOne();
        assertThat(doctor.out()).contains("The backend grants no lock for now", "No lock was tried");
    }

    @Test
    void theSchemaIsPrintedForAnAdministrator() throws Exception {
        TestProcess printed = locker("schema", "--schema", SCHEMA);
        assertThat(printed.exitCode()).isZero();
        sql(server, printed.out());
        assertThat(run("a", "--", "true").exitCode()).isZero();

        assertFails(locker("schema", "--schema", "a b"), 64, "A schema name must have 1 to 63");
    }

    @Test
    void theDriverIsLoadedOnlyWhenItIsNeeded() throws IOException {
        assertLoadedOnlyHere("org.postgresql.");
    }

    @Test
    void aFreeLockNeedsNoGeneratedSwitchOrEquals() throws IOException {
        assertGeneratesNoCode();
    }

    private static void assertFails(TestProcess run, int code, String sentence) {
        assertThat(run.exitCode()).isEqualTo(code);
        assertThat(run.err().lines())
                .singleElement()
                .asString()
                .startsWith("locker: " + sentence)
                .doesNotContain("secret");
        assertThat(run.out()).isEmpty();
    }

    @Nested
    class Faults {

        @Test
        void anInvalidAddressIsReported() {
            assertFails(
                    locker("ls", "--at", "postgresql:db"),
                    78,
                    "A PostgreSQL address must have the form postgresql://host/database.");
            assertFails(
                    locker("ls", "--at", "postgresql://me:secret@db/app?shcema=secret"),
                    78,
                    "The address has a parameter that neither");
        }

        @Test
        void aClosedPortIsReported() throws IOException {
            int port = TestServers.freePort();

            assertFails(
                    run("--at", "postgresql://me:secret@127.0.0.1:" + port + "/app", "a", "--", "true"),
                    69,
                    "No PostgreSQL server accepts connections at this address;");
        }

        @Test
        void aMissingDatabaseIsReported() {
            assertFails(run("--at", server.url() + "_of_nobody", "a", "--", "true"), 69, "The database does not exist");
        }

        @Test
        void aWrongPasswordIsReported() throws Exception {
            try (TestServer strict = TestServers.own(PostgresLaunchConfig.PLAIN)) {
                Path rules = strict.directory().resolve("data/pg_hba.conf");
                Files.writeString(rules, "host all me 127.0.0.1/32 scram-sha-256\n" + Files.readString(rules));
                sql(strict, "create role me login password 'right'; grant create on database postgres to me");
                sql(strict, "select pg_reload_conf()");

                assertFails(
                        run("--at", strict.url().replace("postgres@", "me:secret@"), "a", "--", "true"),
                        77,
                        "The PostgreSQL server denied access;");
                assertThat(run("--at", strict.url().replace("postgres@", "me:right@"), "a", "--", "true")
                                .exitCode())
                        .isZero();
            }
        }
    }
}
