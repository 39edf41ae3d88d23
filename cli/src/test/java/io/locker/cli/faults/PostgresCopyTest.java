package io.locker.cli.faults;

import static io.locker.cli.faults.PostgresDatabase.token;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** New clients get greater tokens in a copy of a database that lacks Locker's rows, sequence or tables. */
@Tag("ci")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.SAME_THREAD)
final class PostgresCopyTest {
    private static final String TEN_FAILOVERS = "update locker.locker_epoch set base = base + 10";

    private final TestServer server = TestServers.own(PostgresLaunchConfig.PLAIN);
    private final Commands commands = new Commands();

    @AfterAll
    void close() {
        commands.close();
        server.close();
    }

    private PostgresDatabase copyOf(PostgresDatabase source, String options) {
        PostgresDatabase copy = PostgresDatabase.createOn(server);
        copy.copy(source, options);
        return copy;
    }

    private PostgresDatabase afterFailovers() {
        PostgresDatabase database = PostgresDatabase.createOn(server);
        token(database.address());
        database.run(TEN_FAILOVERS);
        return database;
    }

    @Test
    void doctorAdvisesSetupWhichRaisesTheTokensOfEachCopy() {
        PostgresDatabase blue = afterFailovers();
        long before = token(blue.address());
        PostgresDatabase green = copyOf(blue, "--schema-only");

        assertThat(commands.run(green.address(), "doctor").output())
                .containsPattern("FINDING .*tables are empty")
                .contains("run locker setup")
                .doesNotContain("drop");
        assertThat(commands.run(green.address(), "setup").output()).contains("took a new epoch", "installed=[epoch]");

        long moved = token(green.address());
        assertThat(moved).isGreaterThan(before);
        assertThat(commands.run(green.address(), "doctor").output()).doesNotContain("tables are empty");
        assertThat(token(copyOf(green, "--schema-only").address())).isGreaterThan(moved);
    }

    @Test
    void aUserWithTheManualsGrantsRaisesTheTokensToo() {
        PostgresDatabase blue = afterFailovers();
        String user = blue.name();
        blue.run(
                "create user " + user,
                "grant usage on schema locker to " + user,
                "grant select, insert, update, delete on all tables in schema locker to " + user,
                "grant usage on all sequences in schema locker to " + user);
        long before = token(blue.address());

        assertThat(token(Sql.withUser(copyOf(blue, "--schema-only").address(), user)))
                .isGreaterThan(before);
    }

    /** As after logical replication within a cluster, whose system identifier does not reveal the move. */
    @Test
    void rowsWithoutTheSequenceCostOneEpoch() {
        PostgresDatabase blue = afterFailovers();
        long before = token(blue.address());
        PostgresDatabase green = copyOf(blue, "--exclude-table-data=locker.locker_revision");

        commands.run(green.address(), "doctor");
        commands.run(green.address(), "setup");
        commands.run(green.address(), "setup");

        assertThat(token(green.address()) >> 52).isEqualTo((before >> 52) + 1);
    }

    @ParameterizedTest
    @CsvSource({"--exclude-schema=locker, listen=false", "--schema-only, store=portable"})
    void aStoreThatStartsAgainFollowsTheClock(String options, String parameter) {
        PostgresDatabase blue = PostgresDatabase.createOn(server);
        long before = token(blue.address() + "?" + parameter);

        assertThat(token(copyOf(blue, options).address() + "?" + parameter)).isGreaterThan(before);
    }

    @Test
    void theManualsRepairExceedsAnyToken() {
        PostgresDatabase blue = afterFailovers();
        long before = token(blue.address());
        PostgresDatabase green = copyOf(blue, "--exclude-schema=locker");

        commands.run(green.address(), "setup");
        green.run("update locker.locker_epoch set base = greatest(base, " + before + " >> 52)");

        assertThat(token(green.address())).isGreaterThan(before);
    }
}
