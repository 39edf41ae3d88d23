package io.locker.cli.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.cli.faults.Commands.Result;
import io.locker.guards.jdbc.JdbcGuard;
import io.locker.guards.jdbc.JdbcMergeGuard;
import io.locker.internal.sql.Publications;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.StreamHandler;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whoever creates Locker's tables names the publications that they join, and a remedy that works as it is printed. */
@Tag("ci")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.SAME_THREAD)
final class PostgresPublicationTest {
    private static final String NAMED = "publications=[feed] create=";
    private static final String COLUMNS = "select (table_name, column_name, data_type, collation_name, is_nullable)"
            + " from information_schema.columns where table_schema = 'public' order by table_name, column_name";
    private static final Logger LOG = Logger.getLogger(Publications.class.getName());

    private final TestServer server = TestServers.own(PostgresLaunchConfig.PLAIN.with(
            "wal_level=logical", "wal_retrieve_retry_interval=100ms", "max_logical_replication_workers=6"));
    private final Commands commands = new Commands();

    @AfterAll
    void close() {
        commands.close();
        server.close();
    }

    /** An application's table, and the subscriber that copies it. */
    private record Shop(PostgresDatabase publisher, PostgresDatabase subscriber) implements AutoCloseable {
        void assertOrdersArrive() {
            publisher.run("insert into orders default values");
            subscriber.await("count(*) = " + publisher.number("select count(*) from orders") + " from orders");
        }

        void assertRefreshWorks() {
            subscriber.run("alter subscription feed refresh publication");
            subscriber.awaitFirstCopies();
            assertOrdersArrive();
        }

        void assertStopped() {
            subscriber.await("apply_error_count > 0 from pg_stat_subscription_stats");
        }

        @Override
        public void close() {
            subscriber.run("drop subscription feed");
        }
    }

    private Shop shop(String published) {
        Shop shop = new Shop(PostgresDatabase.createOn(server), PostgresDatabase.createOn(server));
        shop.publisher.run("create schema \"Locks\"", "create table orders (id serial primary key)");
        shop.subscriber.run("create table orders (id serial primary key)");
        shop.subscriber.subscribeTo(shop.publisher, published);
        return shop;
    }

    private void applyRemedy(String advice, PostgresDatabase subscriber) {
        assertThat(advice).contains(NAMED, "REFRESH PUBLICATION");
        String remedy = advice.substring(advice.indexOf(NAMED) + NAMED.length())
                .lines()
                .findFirst()
                .orElseThrow();
        if (remedy.startsWith("locker ")) {
            String[] sides = remedy.substring("locker ".length()).split(" \\| psql SUBSCRIBER ", 2);
            subscriber.psql(sides[1], commands.run(sides[0]).output());
        } else {
            subscriber.run(remedy);
        }
    }

    @ParameterizedTest
    @CsvSource({"listen=false, all tables", "store=portable, tables in schema public"})
    void theRemedyWorksBeforeTheInstallation(String parameter, String published) {
        try (Shop shop = shop(published)) {
            String at = shop.publisher.address() + "?" + parameter;
            String report = commands.run(at, "doctor").output();
            assertThat(report).containsPattern("not checked +replication +A publication");

            applyRemedy(report, shop.subscriber);

            assertThat(commands.run(at, "setup").output()).containsOnlyOnce(NAMED);
            assertThat(commands.run(at, "run a -- true")).isEqualTo(new Result(0, ""));
            shop.assertOrdersArrive();
            shop.assertRefreshWorks();
        }
    }

    @ParameterizedTest
    @CsvSource({"schema=Locks, 'tables in schema public, \"Locks\"'", "store=portable, all tables"})
    void theRemedyRevivesAStoppedSubscriber(String parameter, String published) {
        try (Shop shop = shop(published)) {
            String at = shop.publisher.address() + "?" + parameter;
            Result first = commands.run(at, "run a -- true");
            assertThat(first.exitCode()).as(first.output()).isZero();
            shop.assertStopped();

            applyRemedy(first.output(), shop.subscriber);

            shop.assertOrdersArrive();
            shop.assertRefreshWorks();
            assertThat(commands.run(at, "doctor").output()).contains(NAMED);
        }
    }

    @Test
    void theGuardsNameTheRemedyForEachNewTable() throws SQLException {
        try (Shop shop = shop("all tables")) {
            List<String> warnings = warningsOfGuards(shop.publisher);
            assertThat(warnings).hasSize(2);
            shop.assertStopped();

            warnings.forEach(warning -> applyRemedy(warning, shop.subscriber));

            shop.assertRefreshWorks();
            assertThat(shop.subscriber.run("select resource from locker_guard")).containsExactly(" floor");
            assertThat(warningsOfGuards(shop.publisher)).isEmpty();
        }
    }

    @Test
    void doctorsRemediesCoverTheGuardsAndALaterMove() throws SQLException {
        PostgresDatabase subscriber;
        long before;
        try (Shop shop = shop("all tables")) {
            subscriber = shop.subscriber;
            commands.run(shop.publisher.address(), "doctor")
                    .output()
                    .lines()
                    .filter(line -> line.matches("not checked +replication .* create=.*"))
                    .forEach(line -> applyRemedy(line, shop.subscriber));

            PostgresDatabase.token(shop.publisher.address());
            try (Connection connection = shop.publisher.connect()) {
                new JdbcMergeGuard().createTables(connection);
            }

            assertThat(subscriber.run(COLUMNS)).isEqualTo(shop.publisher.run(COLUMNS));
            shop.assertRefreshWorks();
            before = PostgresDatabase.token(shop.publisher.address());
            shop.assertOrdersArrive();
        }

        String withoutPause = subscriber.address() + "?maxGrantPause=0";
        assertThat(PostgresDatabase.token(withoutPause)).isGreaterThan(before);
    }

    @Test
    void theRemedyLeavesTheSequenceUnused() {
        try (Shop shop = shop("all tables")) {
            applyRemedy(commands.run(shop.publisher.address(), "doctor").output(), shop.subscriber);

            assertThat(shop.subscriber.run("select is_called from locker.locker_revision"))
                    .containsExactly("f");
        }
    }

    @Test
    void theRemedyEmptiesNoTablesThatExist() {
        try (Shop shop = shop("all tables")) {
            String advice = commands.run(shop.publisher.address(), "doctor").output();
            PostgresDatabase.token(shop.subscriber.address());

            assertThatThrownBy(() -> applyRemedy(advice, shop.subscriber)).hasMessageContaining("exist already");

            assertThat(shop.subscriber.number("select count(*) from locker.locker_epoch"))
                    .isOne();
        }
    }

    @Test
    void theScriptAndALaterSetupNameThePublication() {
        PostgresDatabase database = PostgresDatabase.createOn(server);
        database.run("create publication feed for all tables");

        assertThat(database.psql("-q", commands.run("schema").output())).contains("WARNING", NAMED + "locker schema");
        assertThat(commands.run(database.address(), "setup").output()).containsOnlyOnce(NAMED);
    }

    @Test
    void publicationsOfOtherTablesAreNotMentioned() throws SQLException {
        PostgresDatabase database = PostgresDatabase.createOn(server);
        database.run("create schema other", "create publication feed for tables in schema other");

        assertThat(commands.run(database.address(), "setup").output()).doesNotContain("publication");
        assertThat(warningsOfGuards(database)).isEmpty();
    }

    @Test
    void aUserWhoMayNotReadPublicationsCanCreateTheTables() throws SQLException {
        PostgresDatabase database = PostgresDatabase.createOn(server);
        database.run(
                "create publication feed for all tables",
                "create user app",
                "alter database " + database.name() + " owner to app",
                "revoke select on pg_publication from public");
        PostgresDatabase asApp = new PostgresDatabase(Sql.withUser(database.address(), "app"));

        assertThat(warningsOfGuards(asApp)).isEmpty();
        asApp.psql("-v ON_ERROR_STOP=1", commands.run("schema").output());

        assertThat(database.run("select tablename from pg_tables")).contains("locker_guard", "locker_lock");
    }

    /** Creates the guards' tables in a transaction. Other tests log on other threads. */
    private static List<String> warningsOfGuards(PostgresDatabase database) throws SQLException {
        Thread caller = Thread.currentThread();
        List<String> warnings = new ArrayList<>();
        Handler handler = new StreamHandler() {
            @Override
            public boolean isLoggable(LogRecord entry) {
                if (Thread.currentThread().equals(caller)) {
                    warnings.add(entry.getMessage());
                }
                return false;
            }
        };
        LOG.addHandler(handler);
        try (Connection connection = database.connect()) {
            connection.setAutoCommit(false);
            new JdbcMergeGuard(new JdbcGuard(), "Public.Outcomes").createTables(connection);
            connection.commit();
        } finally {
            LOG.removeHandler(handler);
        }
        return warnings;
    }
}
