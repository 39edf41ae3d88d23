package io.locker.cli.faults;

import static io.locker.cli.faults.PostgresDatabase.token;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.guards.jdbc.JdbcGuard;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** New clients get greater tokens in a copy of a database that lacks Locker's rows, sequence or tables. */
@Tag("ci")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.SAME_THREAD)
final class PostgresCopyTest {
    private static final String TEN_FAILOVERS = "update locker.locker_epoch set base = base + 10";
    private static final String NO_ROWS = "--exclude-table-data=locker.*";
    private static final String NO_SCHEMA = "--exclude-schema=locker";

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

    /** Returns a new user with the manual's grants. */
    private static String userOf(PostgresDatabase database) {
        String user = database.name();
        database.run(
                "create user " + user,
                "grant usage on schema locker to " + user,
                "grant select, insert, update, delete on all tables in schema locker, public to " + user,
                "grant usage on all sequences in schema locker to " + user);
        return user;
    }

    private static void guard(PostgresDatabase database, long token) throws SQLException {
        try (Connection connection = database.connect()) {
            new JdbcGuard().createTable(connection);
        }
        database.run("insert into locker_guard values ('" + token + "', " + token + ", 0)");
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
        assertThat(commands.run(green.address(), "setup").output())
                .contains("took a new epoch", "installed=[epoch, signed wake-ups]");

        long moved = token(green.address());
        assertThat(moved).isGreaterThan(before);
        assertThat(commands.run(green.address(), "doctor").output()).doesNotContain("tables are empty");
        assertThat(token(copyOf(green, "--schema-only").address())).isGreaterThan(moved);
    }

    @Test
    void aUserWithTheManualsGrantsRaisesTheTokensToo() {
        PostgresDatabase blue = afterFailovers();
        String user = userOf(blue);
        long before = token(blue.address());
        String green = Sql.withUser(copyOf(blue, "--schema-only").address(), user);

        assertThat(commands.run(green, "run a -- true").output()).contains("tokens can still fall");
        assertThat(token(green)).isGreaterThan(before);
    }

    @Test
    void eachMoveWithAGuardButWithoutTheSchemaRaisesTheTokens() throws SQLException {
        PostgresDatabase blue = afterFailovers();
        long before = token(blue.address());
        guard(blue, before);
        PostgresDatabase byClient = copyOf(blue, NO_SCHEMA);
        long first = token(byClient.address());
        PostgresDatabase refilled = copyOf(byClient, NO_ROWS);
        long second = token(refilled.address());
        PostgresDatabase byScript = copyOf(refilled, NO_SCHEMA);
        byScript.psql("-v ON_ERROR_STOP=1", commands.run("schema").output());

        assertThat(List.of(before, first, second, token(byScript.address())))
                .isSorted()
                .doesNotHaveDuplicates();
    }

    @Test
    void aSecondStoreDoesNotOvertakeTheFirst() throws SQLException {
        PostgresDatabase database = afterFailovers();
        long first = token(database.address());
        guard(database, first);
        String separator = database.address().contains("?") ? "&" : "?";

        assertThat(token(database.address() + separator + "schema=mistyped")).isLessThan(first);
    }

    @ParameterizedTest
    @CsvSource({NO_SCHEMA + ", true", NO_ROWS + ", false"})
    void aGuardRevealsAnEpochThatIsAheadOfTheClock(String options, boolean asOwner) throws SQLException {
        PostgresDatabase blue = PostgresDatabase.createOn(server);
        token(blue.address());
        blue.run("update locker.locker_epoch set base = 1500");
        long before = token(blue.address());
        guard(blue, before);
        guard(blue, Long.MAX_VALUE); // would use up the epochs
        String user = userOf(blue);
        String green = copyOf(blue, options).address();

        assertThat(token(asOwner ? green : Sql.withUser(green, user)) >> 52).isEqualTo((before >> 52) + 1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "create table locker_guard (token bigint)",
                "create table locker_guard (token text); grant select on locker_guard to public",
                "create view locker_guard as select 1 / 0::bigint as token; grant select on locker_guard to public"
            })
    void anUnreadableGuardDoesNotStopTheInstallation(String definition) {
        PostgresDatabase database = PostgresDatabase.createOn(server);
        String user = database.name();
        database.run(definition, "create user " + user, "grant create on database " + user + " to " + user);

        assertThat(token(Sql.withUser(database.address(), user))).isPositive();
    }

    @Test
    void aReaderNeedsNoViewOfTheSequences() {
        PostgresDatabase database = afterFailovers();
        String user = userOf(database);
        database.run("revoke usage on all sequences in schema locker from " + user);
        database.run("revoke select on pg_sequences from public");

        Commands.Result listed = commands.run(Sql.withUser(database.address(), user), "ls");

        assertThat(listed.exitCode()).as(listed.output()).isZero();
    }

    @Test
    void setupGivesACopyAKeyForItsWakeUps() {
        PostgresDatabase green = copyOf(afterFailovers(), "--exclude-table-data=locker.locker_wake_key");

        assertThat(commands.run(green.address(), "setup").output()).contains("installed=[signed wake-ups]");
        assertThat(green.run("select is_called from locker.locker_wake_key")).containsExactly("t");
    }

    /** As after logical replication within a cluster, whose system identifier does not reveal the move. */
    @Test
    void rowsWithoutTheSequenceCostOneEpoch() {
        PostgresDatabase blue = afterFailovers();
        long before = token(blue.address());
        PostgresDatabase green = copyOf(blue, "--exclude-table-data=locker.locker_revision");

        assertThat(commands.run(green.address(), "doctor").output())
                .contains("is a copy")
                .doesNotContain("has not been used");
        commands.run(green.address(), "setup");
        commands.run(green.address(), "setup");

        assertThat(token(green.address()) >> 52).isEqualTo((before >> 52) + 1);
    }

    @Test
    void aPortableStoreThatStartsAgainFollowsTheClock() {
        PostgresDatabase blue = PostgresDatabase.createOn(server);
        long before = token(blue.address() + "?store=portable");

        assertThat(token(copyOf(blue, "--schema-only").address() + "?store=portable"))
                .isGreaterThan(before);
    }

    @Test
    void theManualsRepairExceedsAnyToken() {
        PostgresDatabase blue = afterFailovers();
        blue.run("update locker.locker_epoch set base = 1800");
        long before = token(blue.address());
        PostgresDatabase green = copyOf(blue, NO_SCHEMA);

        commands.run(green.address(), "setup");
        green.run("update locker.locker_epoch set base = greatest(base, " + before + " >> 52)");

        assertThat(token(green.address())).isGreaterThan(before);
    }
}
