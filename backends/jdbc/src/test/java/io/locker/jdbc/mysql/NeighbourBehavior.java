package io.locker.jdbc.mysql;

import static io.locker.jdbc.mysql.MysqlTestSchema.PATIENT;
import static io.locker.jdbc.mysql.MysqlTestSchema.takeOnce;
import static io.locker.testsupport.Failures.REFUSED_LOGIN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.zaxxer.hikari.HikariDataSource;
import io.locker.Locker;
import io.locker.api.BackendUnavailableException;
import io.locker.api.Hold;
import io.locker.api.LockName;
import io.locker.api.NotPermittedException;
import io.locker.spi.StoreBackend;
import io.locker.spi.Swap;
import io.locker.spi.Swap.Taken;
import io.locker.testkit.Await;
import io.locker.testkit.Examination;
import io.locker.testsupport.outage.ProxiedAddress;
import io.locker.testsupport.server.ServerLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.net.URI;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A client shares its server: it bounds its connections, leaves a restore alone, and accepts usual settings. */
abstract class NeighbourBehavior {
    private static final LockName NAME = new LockName("a");

    /** The settings that HikariCP recommends for MySQL, and others that change how statements are sent. */
    private static final String TUNING = "&cachePrepStmts=true&prepStmtCacheSize=250&prepStmtCacheSqlLimit=2048"
            + "&useServerPrepStmts=true&useLocalSessionState=true&rewriteBatchedStatements=true"
            + "&cacheResultSetMetadata=true&cacheServerConfiguration=true&elideSetAutoCommits=true"
            + "&maintainTimeStats=false&useCompression=true&tinyInt1isBit=false&useCursorFetch=true&defaultFetchSize=1";

    private final TestServer server;
    private final MysqlTestSchema schema;

    NeighbourBehavior(ServerLaunchConfig kind) {
        server = TestServers.shared(kind);
        schema = MysqlTestSchema.on(server);
    }

    @AfterEach
    void close() {
        schema.close();
    }

    private static boolean write(StoreBackend store) {
        return store.compareAndSet(new Swap(NAME, 0, "held", Taken.NOTHING, Set.of()))
                .applied();
    }

    private ProxiedAddress proxied(String address) {
        return ProxiedAddress.of(address, URI.create(server.url()).getPort());
    }

    private List<String> threads(String condition) {
        return schema.run("select id from information_schema.processlist where db = database()"
                + " and id <> connection_id() and " + condition);
    }

    @Test
    void theDoctorFindsLowLimitsOfTheAccount() {
        String user = schema.database() + "_l";
        schema.run(
                "create user " + user
                        + " identified by 'secret' with max_queries_per_hour 9000000 max_user_connections 50",
                "grant all on " + schema.database() + ".* to " + user);
        String address = schema.address(user + ":secret");
        assertThat(Examination.of(new MysqlBackendProvider(), address).findings())
                .noneMatch(finding -> finding.startsWith("CAPACITY"));

        schema.run("alter user " + user + " with max_queries_per_hour 3600 max_updates_per_hour 1000"
                + " max_connections_per_hour 100 max_user_connections 4");

        assertThat(String.join(
                        " ", Examination.of(new MysqlBackendProvider(), address).findings()))
                .contains("MAX_QUERIES_PER_HOUR=3600", "MAX_UPDATES_PER_HOUR=1000", "MAX_CONNECTIONS_PER_HOUR=100")
                .containsPattern("MAX_USER_CONNECTIONS used=[1-4] limit=4");
        schema.run("drop user " + user);
    }

    @Test
    void theDoctorFindsLockTablesOutsideInnoDb() {
        takeOnce(schema.address());
        schema.run("create table locker_other (id int) engine = MyISAM");
        assertThat(Examination.of(new MysqlBackendProvider(), schema.address()).findings())
                .noneMatch(finding -> finding.contains("engine"));

        schema.run("alter table locker_session engine = MyISAM");

        assertThat(Examination.of(new MysqlBackendProvider(), schema.address()).findings())
                .anyMatch(finding -> finding.matches("DURABILITY LINEARIZABLE .*tables=.locker_session."));
    }

    @Test
    void aWriteBlockedByATableLockIsCancelledAndReportsTheCause() throws SQLException {
        takeOnce(schema.address());
        try (StoreBackend store = MysqlTestSchema.open(schema.address(), Duration.ofSeconds(3));
                Connection dump = schema.connect();
                Statement statement = dump.createStatement()) {
            statement.execute("lock tables locker_stripe read");

            // On a busy machine the client can give up before the server does.
            Await.until(
                    "the error names the remedy",
                    () -> String.valueOf(catchThrowable(() -> write(store))).contains("--single-transaction"));

            Await.until(
                    "no thread waits", () -> threads("state like 'Waiting%'").isEmpty());
        }
    }

    @Test
    @Tag("ci")
    void aHoldLostDuringADumpReportsTheTableLockAsTheCause() throws InterruptedException, SQLException {
        takeOnce(schema.address());
        try (Locker locker = Locker.open(schema.address(), PATIENT.withLease(Duration.ofSeconds(8)));
                Connection dump = schema.connect();
                Statement statement = dump.createStatement()) {
            Hold hold = locker.lock("backup").acquire();
            statement.execute("lock tables locker_session read");

            assertThat(Await.loss(hold).explain()).contains("table lock", "--single-transaction");
        }
    }

    @Test
    void aConnectionThatTheNetworkDroppedIsEndedAtTheServer() {
        takeOnce(schema.address());
        List<String> others = threads("true");
        try (ProxiedAddress proxied = proxied(schema.address());
                StoreBackend store = MysqlTestSchema.open(proxied.address(), Await.SOON)) {
            List<String> dropped =
                    threads("true").stream().filter(id -> !others.contains(id)).toList();
            proxied.proxy().freezeWhatIsThere();
            assertThatThrownBy(() -> store.sessions().beat("nobody", Duration.ofMillis(200)))
                    .isInstanceOf(BackendUnavailableException.class);

            store.read(NAME);

            assertThat(dropped).isNotEmpty();
            Await.until("the thread ends", () -> threads("true").stream().noneMatch(dropped::contains));
        }
    }

    /** MySQL chooses an authentication plugin at random for each unknown user, and the error depends on it. */
    @Test
    void aRefusedLoginUsesOnlyOneConnection() {
        for (int user = 0; user < 20; user++) {
            try (ProxiedAddress proxied = proxied(schema.address("nobody" + user + ":wrong"))) {
                assertThatThrownBy(() -> MysqlTestSchema.open(proxied.address(), Await.SOON))
                        .is(REFUSED_LOGIN)
                        .isInstanceOf(NotPermittedException.class);

                assertThat(proxied.proxy().connections()).isOne();
            }
        }
    }

    @Test
    void aWriteFailsWhileARestoreAppearsToBeInProgress() {
        MysqlTestSchema own = MysqlTestSchema.empty(server);
        own.installScript(Duration.ofHours(1));
        try (StoreBackend store = own.openWithQuietPeriod(Duration.ofHours(1))) {
            own.run("delete from locker_lock");

            assertThatThrownBy(() -> write(store)).hasMessageContaining("being restored");
            assertThat(own.rows()).isEmpty();
        }
    }

    @Test
    void aClientRecreatesTheMarkerRowOfAnEmptiedTable() {
        MysqlTestSchema own = MysqlTestSchema.empty(server);
        own.installScript(Duration.ZERO);
        own.run("delete from locker_lock");

        assertThat(takeOnce(own.address())).isPositive();
        assertThat(own.run("select name from locker_lock")).containsExactly("");
    }

    @Test
    void aClientContinuesAtOnceIfAllTablesWereEmptied() {
        MysqlTestSchema own = MysqlTestSchema.empty(server);
        own.installScript(Duration.ofHours(1));
        try (StoreBackend store = own.openWithQuietPeriod(Duration.ofHours(1))) {
            own.run("show tables").forEach(table -> own.run("truncate " + table));

            assertThat(write(store)).isTrue();

            assertThat(takeOnce(own.address())).isPositive();
        }
    }

    @Test
    void theDoctorNamesThePrivilegeThatAnInstallationLacks() {
        MysqlTestSchema own = MysqlTestSchema.empty(server);
        String user = own.database();
        own.run(
                "create user " + user + " identified by 'secret'",
                "grant select, insert, update, delete, create on " + user + ".* to " + user);
        String address = own.address(user + ":secret");
        assertThat(Examination.of(new MysqlBackendProvider(), address).findings())
                .anyMatch(finding -> finding.endsWith("missing=[CREATE ROUTINE]"));

        own.run("grant create routine on " + user + ".* to " + user);

        assertThat(Examination.of(new MysqlBackendProvider(), address).findings())
                .noneMatch(finding -> finding.startsWith("RIGHTS"));
        assertThat(takeOnce(address)).isPositive();
    }

    @Test
    void aNewClientInstallsTheProceduresThatADumpOmitted() {
        takeOnce(schema.address());
        schema.run("select concat('drop procedure ', routine_name) from information_schema.routines"
                        + " where routine_schema = database()")
                .forEach(schema::run);

        assertThat(takeOnce(schema.address())).isPositive();
    }

    @Test
    void anInstallationInAnEmptyDatabaseWarnsAboutMigrations() {
        String database = "app_" + schema.database();
        List<String> warnings = logged(MysqlSchema.class, () -> {
            String address = schema.address().replace(schema.database(), database) + "?createDatabaseIfNotExist=true";
            takeOnce(address);
            takeOnce(address);
        });

        assertThat(warnings)
                .filteredOn(text -> text.contains(database))
                .singleElement()
                .asString()
                .contains("Flyway");
    }

    @Test
    void aHeartbeatOverTheHourlyLimitWarnsOfItsCause() {
        takeOnce(schema.address());
        String user = schema.database() + "_h";
        schema.run(
                "create user " + user + " identified by 'secret' with max_queries_per_hour 200",
                "grant all on " + schema.database() + ".* to " + user);
        try (StoreBackend store = MysqlTestSchema.open(schema.address(user + ":secret"), Await.SOON)) {
            List<String> warnings = logged(
                    MysqlSessionStore.class,
                    () -> assertThatThrownBy(() -> IntStream.range(0, 200)
                                    .forEach(beat -> store.sessions().beat("absent")))
                            .hasMessageContaining("limits of its account"));

            assertThat(warnings).anyMatch(text -> text.contains("cannot renew its lease") && text.contains(user));
        }
        schema.run("drop user " + user);
    }

    private static List<String> logged(Class<?> source, Runnable action) {
        List<String> warnings = new CopyOnWriteArrayList<>();
        Logger logger = Logger.getLogger(source.getName());
        Handler recorder = new Handler() {
            @Override
            public void publish(LogRecord record) {
                warnings.add(record.getMessage());
            }

            @Override
            public void flush() {}

            @Override
            public void close() {}
        };
        logger.addHandler(recorder);
        try {
            action.run();
        } finally {
            logger.removeHandler(recorder);
        }
        return warnings;
    }

    @ParameterizedTest
    @CsvSource({"mariadb,true", "mysql,true", "mariadb,false", "mysql,false"})
    void theDriversUsualTuningParametersWork(String driver, boolean reserved) throws Exception {
        try (HikariDataSource pool = new HikariDataSource()) {
            pool.setJdbcUrl(schema.jdbcUrl(driver) + TUNING);
            pool.setMaximumPoolSize(3);
            pool.setAutoCommit(false);
            var source = reserved ? BackendBehavior.opaque(pool::getConnection) : pool;
            try (StoreBackend store = MysqlOptions.defaults().open(source, Await.SOON)) {
                for (int round = 1; round <= 3; round++) {
                    assertThat(write(store)).isEqualTo(round == 1);
                    assertThat(store.post(NAME, List.of("claim"), Set.of()).inbox())
                            .hasSize(round);
                    assertThat(store.read(NAME).document()).isEqualTo("held");
                    assertThat(store.sessions().beat("nobody")).isFalse();
                    assertThat(store.sessions().bury(Set.of("a", "b"))).hasSize(2);
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"mariadb", "mysql"})
    void aBorrowedConnectionGetsItsSettingsBack(String driver) throws SQLException {
        MysqlDialect dialect = new MysqlDialect();
        try (Connection connection = DriverManager.getConnection(schema.jdbcUrl(driver));
                Statement statement = connection.createStatement()) {
            statement.execute("set session lock_wait_timeout = 77");
            String marker = dialect.attach(connection, true);
            String state = "select concat(@@lock_wait_timeout, ' ', is_free_lock('" + marker + "'))";
            assertThat(value(statement, state)).isEqualTo("1 0");

            dialect.detach(connection, marker);

            assertThat(value(statement, state)).isEqualTo("77 1");
        }
    }

    private static String value(Statement statement, String query) throws SQLException {
        try (ResultSet row = statement.executeQuery(query)) {
            return row.next() ? row.getString(1) : "";
        }
    }
}
