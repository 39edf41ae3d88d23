package io.locker.jdbc.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.LockName;
import io.locker.spi.StoreBackend;
import io.locker.spi.StoreSessions.NewSession;
import io.locker.spi.Swap;
import io.locker.spi.Swap.Taken;
import io.locker.testkit.WakeRecorder;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An installation starts from any part of the schema, and the store's numbers go on rising. */
@Tag("ci")
final class PostgresInstallationTest {
    private static final Duration LONG = Duration.ofHours(1);

    /** Lists a statement that drops it for each table, sequence, key and function. */
    private static final String DROPS = """
            select 'drop ' || case relkind when 'r' then 'table ' else 'sequence ' end || oid::regclass
              from pg_class where relnamespace = 'SCHEMA'::regnamespace and relkind in ('r', 'S')
            union all select 'alter table ' || conrelid::regclass || ' drop constraint ' || conname
              from pg_constraint where connamespace = 'SCHEMA'::regnamespace and contype = 'p'
            union all select 'drop function ' || oid::regproc from pg_proc where pronamespace = 'SCHEMA'::regnamespace
            order by 1""";

    private static final String DROP_TABLES = "drop table SCHEMA.locker_schema, SCHEMA.locker_epoch,"
            + " SCHEMA.locker_lock, SCHEMA.locker_inbox, SCHEMA.locker_session;"
            + " drop sequence SCHEMA.locker_revision, SCHEMA.locker_wake_key";

    private final TestServer server = TestServers.shared(PostgresLaunchConfig.PLAIN);
    private final PostgresTestSchema admin = PostgresTestSchema.on(server);
    private final PostgresTestSchema schema = inOwnDatabase();
    private final String script =
            PostgresOptions.defaults().withSchema(schema.schema()).script();

    /** The statements of other tests could look like a restore. */
    private PostgresTestSchema inOwnDatabase() {
        admin.run("create database SCHEMA");
        return PostgresTestSchema.at(server.url().substring(0, server.url().lastIndexOf('/') + 1) + admin.schema());
    }

    @AfterEach
    void dropTheDatabase() {
        admin.run("drop database SCHEMA with (force)");
    }

    private static long write(StoreBackend store) {
        LockName name = new LockName(UUID.randomUUID().toString());
        return store.compareAndSet(new Swap(name, 0, "held", Taken.NOTHING, Set.of()))
                .record()
                .revision();
    }

    /** A new client has seen no earlier revision. It would fail if it took the state for a restore. */
    private long writeAsNewClient() {
        try (StoreBackend store = schema.openWithQuietPeriod(LONG)) {
            return write(store);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void eachLostObjectIsCreatedAgain(boolean byScript) {
        long last = writeAsNewClient();
        List<String> drops = schema.queryColumn(DROPS);
        assertThat(drops).hasSizeGreaterThan(30);

        for (String drop : drops) {
            schema.run(drop);
            if (byScript) {
                schema.run(script);
            } else {
                schema.openWithQuietPeriod(LONG).close();
            }

            assertThat(schema.queryColumn(DROPS)).as(drop).isEqualTo(drops);
            long next = writeAsNewClient();
            assertThat(next).as(drop).isGreaterThan(last);
            last = next;
        }
    }

    @Test
    void aBusyStoreThatLosesItsTablesRepeatsNoNumber() {
        writeAsNewClient();
        for (int round = 0; round < 3; round++) {
            long last =
                    Long.parseLong(schema.queryColumn("select max(SCHEMA.locker_draw()) from generate_series(1, 20000)")
                            .get(0));

            schema.run(DROP_TABLES);

            assertThat(writeAsNewClient()).isGreaterThan(last);
        }
    }

    @Test
    void theScriptChangesNothingInACompleteSchema() {
        writeAsNewClient();
        String state = """
                select xmin::text from pg_proc where pronamespace = 'SCHEMA'::regnamespace
                union all select last_value::text from pg_sequences union all select e::text from SCHEMA.locker_epoch e
                union all select l::text from SCHEMA.locker_lock l order by 1""";
        List<String> before = schema.queryColumn(state);

        schema.run(script);

        assertThat(schema.queryColumn(state)).isEqualTo(before);
    }

    @Test
    void theScriptRefusesTheTablesOfAnotherVersion() {
        schema.run(script, "update SCHEMA.locker_schema set version = 2");

        assertThatThrownBy(() -> schema.run(script)).rootCause().hasMessageContaining("another version");
    }

    @ParameterizedTest
    @ValueSource(strings = {DROP_TABLES, "drop table SCHEMA.locker_lock"})
    void aRunningClientLosesItsSessionWithItsLocks(String loss) {
        try (StoreBackend store = schema.openWithQuietPeriod(Duration.ZERO)) {
            store.sessions().open(new NewSession("holder", LONG, "holder"), new WakeRecorder());
            long before = write(store);

            schema.run(loss);

            assertThat(write(store)).isGreaterThan(before);
            assertThat(store.sessions().beat("holder")).isFalse();
        }
    }

    @Test
    void aRunningClientCreatesALostFunctionAgain() {
        try (StoreBackend store = schema.openWithQuietPeriod(Duration.ZERO)) {
            store.sessions().open(new NewSession("holder", LONG, "holder"), new WakeRecorder());

            schema.run("drop function SCHEMA.locker_beat");

            assertThat(store.sessions().beat("holder")).isTrue();
        }
    }

    @Test
    void aUserMayCreateTablesBesideAnotherUsersFunctions() {
        String user = schema.schema();
        schema.run(script, DROP_TABLES, "create user " + user, "grant usage, create on schema SCHEMA to " + user);

        try (StoreBackend store = PostgresTestSchema.open(
                schema.address().replace("postgres@", user + "@"), PostgresTestSchema.PATIENT.requestTimeout())) {
            assertThat(write(store)).isPositive();
        } finally {
            schema.run("drop owned by " + user, "drop user " + user);
        }
    }
}
