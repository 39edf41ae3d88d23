package io.locker.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.Hold;
import io.locker.jdbc.mysql.MysqlOptions;
import io.locker.jdbc.postgresql.PostgresOptions;
import io.locker.testkit.Await;
import io.locker.testkit.TestProcess;
import io.locker.testsupport.server.MariaDbLaunchConfig;
import io.locker.testsupport.server.MysqlLaunchConfig;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.Programs;
import io.locker.testsupport.server.ServerLaunchConfig;
import io.locker.testsupport.server.TestServers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import javax.sql.DataSource;
import liquibase.UpdateSummaryEnum;
import liquibase.integration.spring.SpringLiquibase;
import liquibase.ui.UIServiceEnum;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.core.io.FileSystemResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;

/** The usual tools run the scripts of {@code locker schema} unedited and repeatedly, and may drop their tables. */
@Tag("ci")
@ResourceLock("liquibase")
class MigrationToolsTest {
    private static final LockerOptions PATIENT =
            LockerOptions.defaults().withLease(Duration.ofHours(1)).withRequestTimeout(Await.SOON);

    @TempDir
    Path folder;

    enum Tool {
        CLIENT,
        FLYWAY,
        LIQUIBASE,
        LIQUIBASE_SQL_FILE,
        SPRING
    }

    /** A test's own database. On PostgreSQL, Locker shares the schema {@code public} with the application. */
    private record Database(boolean isPostgres, int port, String name) {
        static Database createOn(ServerLaunchConfig server) {
            boolean isPostgres = server instanceof PostgresLaunchConfig;
            int port = TestServers.shared(server).port();
            String name = "tools_" + UUID.randomUUID().toString().replace("-", "");
            new Database(isPostgres, port, isPostgres ? "postgres" : "mysql")
                    .sql()
                    .execute("create database " + name);
            return new Database(isPostgres, port, name);
        }

        private String url() {
            return (isPostgres ? "postgresql" : "mariadb") + "://127.0.0.1:" + port + "/" + name + "?user="
                    + (isPostgres ? "postgres" : "root");
        }

        DataSource source() {
            return new DriverManagerDataSource("jdbc:" + url());
        }

        JdbcTemplate sql() {
            return new JdbcTemplate(source());
        }

        Locker open() {
            return Locker.open(url() + (isPostgres ? "&schema=public" : ""), PATIENT);
        }

        /** Returns the token that a new client gets, which has seen no earlier one. */
        long token() {
            try (Locker locker = open();
                    Hold hold = locker.lock("stock").tryAcquire().orElseThrow()) {
                return hold.token().value();
            }
        }

        String script(Tool tool) {
            if (isPostgres) {
                return PostgresOptions.defaults().withSchema("public").script();
            }
            return tool == Tool.SPRING
                    ? MysqlOptions.defaults().springScript()
                    : MysqlOptions.defaults().script();
        }

        List<String> objects() {
            String here = isPostgres ? "'public'" : "database()";
            return sql().queryForList(
                            "select table_name from information_schema.tables where table_schema = " + here
                                    + " and table_name like 'locker%' union select routine_name"
                                    + " from information_schema.routines where routine_schema = " + here,
                            String.class);
        }
    }

    @ParameterizedTest
    @EnumSource
    void eachToolRunsTheScriptTwiceOnPostgres(Tool tool) throws Exception {
        assertRunsTwice(tool, PostgresLaunchConfig.PLAIN);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "LIQUIBASE_SQL_FILE")
    void eachToolRunsTheScriptTwiceOnMariaDb(Tool tool) throws Exception {
        assertRunsTwice(tool, new MariaDbLaunchConfig());
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "LIQUIBASE_SQL_FILE")
    @Tag("slow")
    void eachToolRunsTheScriptTwiceOnMysql(Tool tool) throws Exception {
        assertRunsTwice(tool, new MysqlLaunchConfig());
    }

    private void assertRunsTwice(Tool tool, ServerLaunchConfig server) throws Exception {
        Database byClient = Database.createOn(server);
        byClient.token();
        Database database = Database.createOn(server);

        run(tool, database, 1);

        assertThat(database.objects()).containsExactlyInAnyOrderElementsOf(byClient.objects());
        long token;
        try (Locker locker = database.open();
                Locker other = database.open();
                Hold hold = locker.lock("stock").tryAcquire().orElseThrow()) {
            token = hold.token().value();

            run(tool, database, 2);

            assertThat(other.lock("stock").tryAcquire()).isEmpty();
        }
        assertThat(database.token()).isGreaterThan(token);
    }

    /** Each round has a file of its own, because Flyway and Liquibase skip one that they have run. */
    private void run(Tool tool, Database database, int round) throws Exception {
        Path script = Files.writeString(folder.resolve("V" + round + "__locker.sql"), database.script(tool));
        String file = "'file:" + script + "'";
        switch (tool) {
            case CLIENT -> runClient(database, script);
            case FLYWAY ->
                assertThat(flyway(database).migrate().migrationsExecuted).isOne();
            case SPRING -> new ResourceDatabasePopulator(new FileSystemResource(script)).execute(database.source());
            case LIQUIBASE, LIQUIBASE_SQL_FILE -> {
                String change = tool == Tool.LIQUIBASE
                        ? "include: {file: " + file + "}"
                        : "changeSet: {id: a, author: shop, changes: [{sqlFile: {path: " + file + "}}]}";
                liquibase(database, change).afterPropertiesSet();
                assertThat(database.sql().queryForList("select id from DATABASECHANGELOG"))
                        .hasSize(round);
            }
        }
    }

    private static void runClient(Database database, Path script) {
        Path program = database.isPostgres
                ? Programs.need("postgresql", "/usr/lib/postgresql/*/bin/psql", "psql")
                : Programs.need("mariadb", "mariadb");
        String options = database.isPostgres
                ? "-X -v ON_ERROR_STOP=1 -U postgres -h 127.0.0.1 -p "
                : "--no-defaults -u root -h 127.0.0.1 -P ";
        String command = "\"$0\" " + options + database.port + " " + database.name + " <\"$1\"";
        TestProcess.command("sh", "-c", command, program.toString(), script.toString())
                .run()
                .requireSuccess();
    }

    private Flyway flyway(Database database) {
        return Flyway.configure()
                .dataSource(database.source())
                .locations("filesystem:" + folder)
                .cleanDisabled(false)
                .load();
    }

    private SpringLiquibase liquibase(Database database, String change) throws Exception {
        Path log = Files.createTempFile(folder, "changes", ".yaml");
        Files.writeString(log, "databaseChangeLog:\n- " + change + "\n");
        SpringLiquibase liquibase = new SpringLiquibase();
        liquibase.setDataSource(database.source());
        liquibase.setResourceLoader(new DefaultResourceLoader());
        liquibase.setChangeLog("file:" + log);
        liquibase.setAnalyticsEnabled(false);
        liquibase.setUiService(UIServiceEnum.LOGGER);
        liquibase.setShowSummary(UpdateSummaryEnum.OFF);
        return liquibase;
    }

    @Test
    void tokensRiseAfterEachDropOnPostgres() throws Exception {
        assertTokensRiseAfterEachDrop(PostgresLaunchConfig.PLAIN);
    }

    @Test
    void tokensRiseAfterEachDropOnMariaDb() throws Exception {
        assertTokensRiseAfterEachDrop(new MariaDbLaunchConfig());
    }

    /** Liquibase leaves the routines, and Flyway leaves nothing. */
    private void assertTokensRiseAfterEachDrop(ServerLaunchConfig server) throws Exception {
        Database database = Database.createOn(server);
        List<Long> tokens = new ArrayList<>(List.of(database.token()));
        for (int round = 0; round < 2; round++) {
            SpringLiquibase dropFirst = liquibase(database, "changeSet: {id: a, author: shop, changes: []}");
            dropFirst.setDropFirst(true);
            dropFirst.afterPropertiesSet();
            assertThat(database.objects()).contains("locker_beat").doesNotContain("locker_lock");
            tokens.add(database.token());

            flyway(database).clean();
            assertThat(database.objects()).isEmpty();
            tokens.add(database.token());
        }

        assertThat(tokens).isSorted().doesNotHaveDuplicates();
    }
}
