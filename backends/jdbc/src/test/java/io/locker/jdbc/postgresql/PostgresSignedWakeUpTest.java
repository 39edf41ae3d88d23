package io.locker.jdbc.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.LockName;
import io.locker.spi.LockRecord;
import io.locker.spi.StoreBackend;
import io.locker.spi.StoreSessions.NewSession;
import io.locker.spi.Swap;
import io.locker.spi.Swap.Taken;
import io.locker.testkit.Await;
import io.locker.testkit.HandOverCost;
import io.locker.testkit.WakeRecorder;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** When a wake-up carries the record of its swap. */
final class PostgresSignedWakeUpTest {
    private static final LockName NAME = new LockName("orders/42");

    private final PostgresTestSchema testSchema = PostgresTestSchema.shared();
    private final WakeRecorder woken = new WakeRecorder();

    @AfterEach
    void dropSchema() {
        testSchema.close();
    }

    @Test
    void aHandOverIsOneRequest() throws Exception {
        assertThat(HandOverCost.requests(this::open)).isOne();
    }

    @Test
    void aWakeUpCarriesTheWholeRecordAfterAPartialUpdate() {
        String queue = "\nwait a/1 " + "x".repeat(700) + "\nwait b/1 \u00e4\n";
        try (StoreBackend store = openWithSession()) {
            long revision = store.compareAndSet(new Swap(NAME, 0, "first" + queue, Taken.NOTHING, Set.of()))
                    .record()
                    .revision();
            store.post(NAME, List.of("one \u00e4", "two"), Set.of());

            LockRecord written = swapAndWake(store, revision, "second" + queue);

            assertThat(woken.carried().get(0).record()).isEqualTo(written);
        }
    }

    @Test
    void aRecordBeyondTheLimitOfANotificationIsNotCarried() {
        try (StoreBackend store = openWithSession()) {
            store.post(NAME, List.of("x".repeat(8_000)), Set.of());

            swapAndWake(store, 0, "held");

            assertThat(woken.carried()).isEmpty();
        }
    }

    @Test
    void aRecordWithAWrongSignatureIsOnlyAHint() {
        try (StoreBackend store = openWithSession()) {
            store.read(NAME);
            testSchema.run("select pg_notify(channel, 'waiter orders/42\n5 7 4:held\n" + "0".repeat(64)
                    + "') from SCHEMA.locker_session");

            Await.until("the wake-up", () -> woken.heard(NAME));
            assertThat(woken.carried()).isEmpty();
        }
    }

    @Test
    void aUserThatOnlyInspectsCannotReadTheKey() throws Exception {
        open().close();
        String column = PostgresWakeKey.column(PostgresSchema.quoted(testSchema.schema()));
        testSchema.run(
                "create role SCHEMA",
                "grant usage on schema SCHEMA to SCHEMA",
                "grant select on all tables in schema SCHEMA to SCHEMA");
        try (Connection inspector = testSchema.connect();
                Statement statement = inspector.createStatement()) {
            statement.execute("set role " + testSchema.schema());
            try (var row = statement.executeQuery("select " + column)) {
                assertThat(row.next()).isTrue();
                assertThat(row.getString(1)).isNull();
            }
            assertThat(testSchema.queryColumn("select " + column)).doesNotContainNull();
        } finally {
            testSchema.run("drop owned by SCHEMA", "drop role SCHEMA");
        }
    }

    @Test
    void anOlderSchemaSendsPlainWakeUpsUntilItsOwnerOpensAClient() {
        try (StoreBackend store = open()) {
            testSchema.run("drop sequence SCHEMA.locker_wake_key", "drop function SCHEMA.locker_tell_signed");
            store.sessions().open(new NewSession("waiter", Duration.ofMinutes(5), "holder"), woken);
            long revision = swapAndWake(store, 0, "held").revision();
            assertThat(woken.carried()).isEmpty();

            open().close();
            store.sessions().open(new NewSession("next", Duration.ofMinutes(5), "holder"), new WakeRecorder());
            swapAndWake(store, revision, "held again");

            assertThat(woken.carried()).hasSize(1);
        }
    }

    private LockRecord swapAndWake(StoreBackend store, long expected, String document) {
        int before = woken.count();
        LockRecord written = store.compareAndSet(new Swap(NAME, expected, document, Taken.NOTHING, Set.of("waiter")))
                .record();
        Await.until("the wake-up", () -> woken.count() > before);
        return written;
    }

    private StoreBackend open() {
        StoreBackend store = testSchema.open();
        PostgresTestSchema.requirePush(store.capabilities());
        return store;
    }

    private StoreBackend openWithSession() {
        StoreBackend store = open();
        store.sessions().open(new NewSession("waiter", Duration.ofMinutes(5), "holder"), woken);
        return store;
    }
}
