package io.locker.jdbc.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.api.LockName;
import io.locker.spi.StoreBackend;
import io.locker.spi.StoreSessions.NewSession;
import io.locker.spi.Swap;
import io.locker.spi.Swap.Taken;
import io.locker.testkit.Await;
import io.locker.testkit.WakeRecorder;
import io.locker.testsupport.server.PgBouncerLaunchConfig;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A client shares its server: it bounds its connections, leaves a restore alone, and accepts usual settings. */
@Tag("ci")
final class PostgresNeighbourTest {
    private static final LockName NAME = new LockName("a");
    private static final Duration SHORT = Duration.ofSeconds(1);
    private static final Duration LONG = Duration.ofMinutes(5);

    private final TestServer server = TestServers.shared(PostgresLaunchConfig.PLAIN);
    private final PostgresTestSchema schema = PostgresTestSchema.on(server);
    private final List<HikariDataSource> pools = new ArrayList<>();

    @AfterEach
    void close() {
        pools.forEach(HikariDataSource::close);
        schema.close();
    }

    private static boolean write(StoreBackend store, String name) {
        return store.compareAndSet(new Swap(new LockName(name), 0, "held", Taken.NOTHING, Set.of()))
                .applied();
    }

    private HikariDataSource pool(String user) {
        HikariDataSource pool = new HikariDataSource();
        pools.add(pool);
        pool.setJdbcUrl("jdbc:" + server.url().replace("postgres@", ""));
        pool.setUsername(user);
        pool.setMaximumPoolSize(4);
        return pool;
    }

    private PostgresOptions options() {
        return PostgresOptions.defaults().withSchema(schema.schema());
    }

    /** A short timeout can run out on a busy machine while a client opens. */
    private static StoreBackend eventually(Supplier<StoreBackend> open) {
        List<StoreBackend> opened = new ArrayList<>();
        Await.until(Await.EVENTUALLY, "the client opens", () -> succeeds(() -> opened.add(open.get())));
        return opened.get(0);
    }

    private static boolean succeeds(Runnable request) {
        try {
            request.run();
            return true;
        } catch (LockException e) {
            return false;
        }
    }

    /** Sends requests until the server has shown that many different processes of the query. */
    private static void repeatUntilSeen(int count, PostgresTestSchema place, String query, Runnable request) {
        Set<String> seen = new HashSet<>();
        Await.until(Await.EVENTUALLY, "requests time out", () -> {
            assertThat(succeeds(request)).isFalse();
            seen.addAll(place.queryColumn(query));
            return seen.size() >= count;
        });
    }

    @Test
    void readsOfALockedTableDoNotPileUp() throws SQLException {
        assertReadsDoNotPileUp("address");
    }

    @ParameterizedTest
    @ValueSource(strings = {"hikari", "reserved", "pooler"})
    void readsDoNotPileUpBehindAnyPool(String kind) throws SQLException {
        assertReadsDoNotPileUp(kind);
    }

    private void assertReadsDoNotPileUp(String kind) throws SQLException {
        schema.open().close();
        String waiting = "select pid from pg_locks where relation = 'SCHEMA.locker_lock'::regclass and not granted";
        try (StoreBackend store = eventually(() -> open(kind));
                Connection blocker = schema.connect();
                Statement statement = blocker.createStatement()) {
            blocker.setAutoCommit(false);
            statement.execute("lock table " + schema.schema() + ".locker_lock");

            repeatUntilSeen(3, schema, waiting, () -> store.read(NAME));

            Await.until(
                    "only the last one waits", () -> schema.queryColumn(waiting).size() <= 1);
            blocker.rollback();
            Await.until("the client recovers", () -> succeeds(() -> store.read(NAME)));
        }
    }

    private StoreBackend open(String kind) {
        return switch (kind) {
            case "hikari" -> options().open(pool("postgres"), SHORT);
            case "reserved" -> options().open(PostgresDataSourceTest.opaque(pool("postgres")), SHORT);
            case "pooler" ->
                PostgresTestSchema.open(
                        schema.addressThrough(
                                TestServers.shared(PgBouncerLaunchConfig.inFrontOf(server)), "listen=false"),
                        SHORT);
            default -> PostgresTestSchema.open(schema.address("listen=false"), SHORT);
        };
    }

    @Test
    void writesThatWaitForAMissingStandbyDoNotPileUp() {
        String waiting = "select pid from pg_stat_activity where wait_event = 'SyncRep'";
        try (TestServer primary = TestServers.own(PostgresLaunchConfig.PLAIN)) {
            PostgresTestSchema place = PostgresTestSchema.on(primary);
            place.open().close();
            place.run("alter system set synchronous_standby_names = 'absent'");
            primary.terminate();
            primary.restart();
            place.run("set synchronous_commit = local", "select SCHEMA.locker_draw()");
            try (StoreBackend store =
                    eventually(() -> PostgresTestSchema.open(place.address("connections=2", "listen=false"), SHORT))) {
                int[] names = {0};
                Runnable write = () -> write(store, "name " + names[0]++);

                repeatUntilSeen(4, place, waiting, write);

                Await.until(
                        "only the last one waits",
                        () -> place.queryColumn(waiting).size() <= 1);
                assertThatThrownBy(
                                () -> store.read(new LockName(place.queryColumn("select name from SCHEMA.locker_lock")
                                        .get(0))))
                        .isInstanceOf(BackendUnavailableException.class);
            }
        }
    }

    @Test
    void aRunningClientWaitsForEachStepOfARestore() {
        try (StoreBackend store = schema.openWithQuietPeriod(LONG)) {
            store.sessions().open(new NewSession("holder", LONG, "holder"), new WakeRecorder());
            List<String> steps = List.of(
                    "drop schema SCHEMA cascade",
                    options().script()
                            + "delete from SCHEMA.locker_epoch;"
                            + " alter table SCHEMA.locker_epoch drop constraint locker_epoch_pkey",
                    "insert into SCHEMA.locker_epoch values (true, 0, 0, 0, '-infinity')");
            for (String step : steps) {
                schema.run(step);

                assertThatThrownBy(() -> store.sessions().beat("holder"))
                        .isInstanceOfSatisfying(
                                BackendUnavailableException.class,
                                e -> assertThat(e.mayPass()).isTrue());
                assertThatThrownBy(() -> write(store, "a")).hasMessageContaining("being restored");
            }

            schema.run("alter table SCHEMA.locker_epoch add primary key (one)");

            assertThat(write(store, "a")).isTrue();
        }
    }

    @Test
    void aWriteSucceedsAfterTheServerClosedAnIdleConnection() {
        String address = schema.address("listen=false", "options=-c%20idle_session_timeout=1100");
        String connected =
                "select pid from pg_stat_activity where application_name = 'locker' and query like '%SCHEMA%'";
        try (StoreBackend store = PostgresTestSchema.open(address, Await.SOON)) {
            store.read(NAME);
            Await.until(
                    "the server closes the connection",
                    () -> schema.queryColumn(connected).isEmpty());

            assertThat(write(store, "a")).isTrue();
        }
    }

    @Test
    void noRequestFailsAfterThePoolsUserWasRotated() {
        schema.open().close();
        schema.run(
                "create role SCHEMA_rights",
                "grant usage on schema SCHEMA to SCHEMA_rights",
                "grant all on all tables in schema SCHEMA to SCHEMA_rights",
                "grant all on all sequences in schema SCHEMA to SCHEMA_rights",
                "create user SCHEMA_first in role SCHEMA_rights",
                "create user SCHEMA_second in role SCHEMA_rights");
        HikariDataSource pool = pool(schema.schema() + "_first");
        try (StoreBackend reader = options().open(pool, Await.SOON);
                StoreBackend writer = options().open(pool, Await.SOON)) {
            pool.getHikariConfigMXBean().setUsername(schema.schema() + "_second");
            schema.run("drop user SCHEMA_first");

            assertThat(reader.read(NAME).isEmpty()).isTrue();
            assertThat(write(writer, "a")).isTrue();
        } finally {
            schema.run("drop owned by SCHEMA_rights", "drop role if exists SCHEMA_first, SCHEMA_second, SCHEMA_rights");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "preferQueryMode=simple&binaryTransfer=false",
                "prepareThreshold=-1&autosave=always&defaultRowFetchSize=1&reWriteBatchedInserts=true",
                "stringtype=unspecified&prepareThreshold=1&socketTimeout=0&loginTimeout=0"
            })
    void theDriversUsualTuningParametersWork(String parameters) {
        try (StoreBackend store = PostgresTestSchema.open(schema.address(parameters), Await.SOON)) {
            store.sessions().open(new NewSession("holder", LONG, "holder"), new WakeRecorder());
            for (String name : List.of("a", "b", "c")) {
                LockName lock = new LockName(name);
                assertThat(write(store, name)).isTrue();
                var posted = store.post(lock, List.of("claim"), Set.of("holder"));
                Taken taken = new Taken(List.of(posted.inbox().get(0).id()), true);
                assertThat(store.compareAndSet(
                                        new Swap(lock, posted.revision(), name.repeat(999), taken, Set.of("holder")))
                                .applied())
                        .isTrue();
                assertThat(store.read(lock).document()).isEqualTo(name.repeat(999));
                assertThat(store.readAll(List.of(lock))).hasSize(1);
                assertThat(store.sessions().beat("holder")).isTrue();
                assertThat(store.sessions().bury(Set.of("holder", "gone"))).containsExactly("gone");
            }
            assertThat(store.names("", "", 10)).hasSize(3);
        }
    }
}
