package io.locker.jdbc.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockName;
import io.locker.spi.StoreBackend;
import io.locker.spi.StoreSessions.NewSession;
import io.locker.spi.Swap;
import io.locker.spi.Swap.Taken;
import io.locker.testkit.Await;
import io.locker.testkit.WakeRecorder;
import io.locker.testsupport.server.FaultProxy;
import java.net.URI;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A running client recovers from lost data and from a silent host. */
@Tag("ci")
final class PostgresRecoveryTest {
    private static final Duration LONG = Duration.ofMinutes(5);
    private static final String RESTORE = "alter sequence SCHEMA.locker_revision restart";

    private final PostgresTestSchema testSchema = PostgresTestSchema.shared();

    @AfterEach
    void removeTheSchema() {
        testSchema.close();
    }

    private static long write(StoreBackend store, String name) {
        return store.compareAndSet(new Swap(new LockName(name), 0, "held", Taken.NOTHING, Set.of()))
                .record()
                .revision();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "drop schema SCHEMA cascade",
                "truncate SCHEMA.locker_lock, SCHEMA.locker_session, SCHEMA.locker_epoch, SCHEMA.locker_schema",
                "truncate SCHEMA.locker_lock, SCHEMA.locker_session; " + RESTORE
            })
    void revisionsKeepRisingAfterALossOfData(String loss) {
        try (StoreBackend store = testSchema.openWithQuietPeriod(Duration.ZERO)) {
            store.sessions().open(new NewSession("old", LONG, "holder"), new WakeRecorder());
            long before = write(store, "a");

            testSchema.run(loss);

            assertThat(store.sessions().beat("old")).isFalse();
            store.sessions().open(new NewSession("new", LONG, "holder"), new WakeRecorder());
            assertThat(write(store, "a")).isGreaterThan(before);
        }
    }

    @Test
    void aRepeatedRevisionRaisesTheEpochForAllClients() {
        try (StoreBackend store = testSchema.open();
                StoreBackend other = testSchema.open()) {
            long before = Math.max(write(store, "a"), write(store, "b"));
            testSchema.run(RESTORE);

            assertThat(write(store, "c")).isLessThan(before);

            assertThat(write(other, "d")).isGreaterThan(before);
        }
    }

    @Test
    void theManualsRemedyRaisesRevisionsAfterARestoreThatNoClientSaw() {
        long before;
        try (StoreBackend store = testSchema.open()) {
            before = write(store, "a");
        }

        testSchema.run("select setval('SCHEMA.locker_revision', 1)", "update SCHEMA.locker_epoch set base = base + 10");

        try (StoreBackend store = testSchema.open()) {
            assertThat(write(store, "b")).isGreaterThan(before);
        }
    }

    @Test
    void anUnansweredHeartbeatMovesAllConnectionsToTheNextHost() {
        int port = URI.create(testSchema.address()).getPort();
        try (FaultProxy first = new FaultProxy(port);
                StoreBackend store = PostgresTestSchema.open(
                        testSchema.address().replace(":" + port + "/", ":" + first.port() + ",127.0.0.1:" + port + "/"),
                        LONG)) {
            PostgresTestSchema.requirePush(store.capabilities());
            WakeRecorder woken = new WakeRecorder();
            store.sessions().open(new NewSession("holder", LONG, "holder"), woken);
            first.freeze();

            assertThatThrownBy(() -> store.sessions().beat("holder", Duration.ofMillis(200)))
                    .isInstanceOf(BackendUnavailableException.class);

            assertThat(store.sessions().beat("holder", Await.SOON)).isTrue();
            Await.until("the listener has reconnected", () -> woken.gaps() > 0);
        }
    }
}
