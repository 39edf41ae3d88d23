package io.locker.jdbc.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.api.BackendUnavailableException;
import io.locker.api.Hold;
import io.locker.api.LockException;
import io.locker.api.LockName;
import io.locker.api.OutcomeUnknownException;
import io.locker.jdbc.connection.DataSourceConnections;
import io.locker.spi.LockRecord;
import io.locker.spi.StoreBackend;
import io.locker.spi.StoreSessions.NewSession;
import io.locker.spi.Swap;
import io.locker.spi.Swap.Taken;
import io.locker.spi.SwapResult;
import io.locker.testkit.Await;
import io.locker.testkit.WakeRecorder;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

/** Tests which responses are trusted from a standby, and from a primary whose standby has not confirmed a write. */
@Tag("ci")
final class PostgresStandbyTest {
    private static final LockName NAME = new LockName("standby/42");
    private static final Duration SHORT = Duration.ofSeconds(2);
    private static final Duration LONG = Duration.ofSeconds(30);

    private final TestServer primary = TestServers.own(PostgresLaunchConfig.PLAIN);
    private final TestServer standby = TestServers.own(PostgresLaunchConfig.PLAIN.standbyOf(primary));
    private final PostgresTestSchema testSchema = PostgresTestSchema.on(primary);
    private final ExecutorService threads = Executors.newCachedThreadPool();

    @AfterEach
    void endServers() {
        threads.shutdownNow();
        standby.close();
        primary.close();
    }

    private static SwapResult swap(StoreBackend store, long expected, @Nullable String document) {
        return store.compareAndSet(new Swap(NAME, expected, document, Taken.NOTHING, Set.of()));
    }

    /** Connections reach a standby, as with an address that an external tool is supposed to point at the primary. */
    @Nested
    class Answers {
        /** The servers that the next connections reach; the last one gets all further connections. */
        private final Deque<TestServer> next = new ConcurrentLinkedDeque<>(List.of(primary));

        @SuppressWarnings("serial")
        private StoreBackend open() {
            PGSimpleDataSource source = new PGSimpleDataSource() {
                @Override
                public Connection getConnection() throws SQLException {
                    TestServer server = next.removeFirst();
                    if (next.isEmpty()) {
                        next.add(server);
                    }
                    return PostgresTestSchema.connect(server.url());
                }
            };
            PostgresOptions options =
                    PostgresOptions.defaults().withSchema(testSchema.schema()).withListening(false);
            return PostgresBackend.open(
                    new DataSourceConnections(source, new PostgresDialect(), LONG), options, "a DataSource", LONG);
        }

        private void leadTo(TestServer... servers) {
            next.addAll(List.of(servers));
            next.removeFirst();
        }

        private void awaitStandby() {
            String arrived = "select pg_last_wal_replay_lsn() >= '"
                    + testSchema.queryColumn("select pg_current_wal_lsn()").get(0) + "'::pg_lsn";
            Await.until(
                    "the standby has all of it",
                    () -> PostgresTestSchema.at(standby.url())
                            .queryColumn(arrived)
                            .contains("t"));
        }

        @Test
        void aStandbysResponseIsRejectedEvenIfNothingWouldChange() {
            try (StoreBackend store = open()) {
                long revision = swap(store, 0, "held").record().revision();
                awaitStandby();
                leadTo(standby);

                for (Callable<?> asks : List.<Callable<?>>of(
                        () -> swap(store, revision + 1, "lost"),
                        () -> swap(store, revision, "next"),
                        () -> store.compareAndSet(new Swap(new LockName("free"), 0, null, Taken.NOTHING, Set.of())),
                        () -> store.post(NAME, List.of(), Set.of("somebody")),
                        () -> store.read(NAME))) {
                    assertThatThrownBy(asks::call)
                            .isInstanceOf(BackendUnavailableException.class)
                            .hasMessageStartingWith("The PostgreSQL server is a standby or is read-only;");
                }
            }
        }

        @Test
        void aRequestThatReachedAStandbyIsRepeatedAtThePrimary() {
            try (StoreBackend store = open()) {
                long revision = swap(store, 0, "held").record().revision();
                awaitStandby();
                leadTo(standby, primary);
                SwapResult lost = swap(store, revision + 1, "lost");
                leadTo(standby, primary);
                SwapResult applied = swap(store, revision, "next");

                assertThat(lost.applied()).isFalse();
                assertThat(applied.applied()).isTrue();
            }
        }
    }

    /** A commit waits for the standby, and the wait is cancelled. */
    @Nested
    class EndedWaits {

        @BeforeEach
        void waitForTheStandby() {
            testSchema.open().close();
            Await.until(
                    "the standby follows",
                    () -> !testSchema
                            .queryColumn("select pid from pg_stat_replication where state = 'streaming'")
                            .isEmpty());
            testSchema.run("alter system set synchronous_standby_names = '*'", "select pg_reload_conf()");
            Await.until(
                    "the standby is waited for",
                    () -> testSchema
                            .queryColumn("select sync_state from pg_stat_replication")
                            .contains("sync"));
        }

        /**
         * Cancels all waits for the standby, with {@code pg_cancel_backend} or another function, until the request
         * completes.
         */
        private <T> Future<T> endWaits(String call, Future<T> asked) {
            Await.until("the wait is ended", () -> {
                testSchema.run("select " + call + "(pid) from pg_stat_activity where wait_event = 'SyncRep'");
                return asked.isDone();
            });
            return asked;
        }

        @Test
        void aWakeUpCarriesNoRecordThatTheStandbyMayLack() {
            try (StoreBackend store = testSchema.open()) {
                PostgresTestSchema.requirePush(store.capabilities());
                WakeRecorder woken = new WakeRecorder();
                store.sessions().open(new NewSession("waiter", LONG, "holder"), woken);

                store.compareAndSet(new Swap(NAME, 0, "held", Taken.NOTHING, Set.of("waiter")));

                Await.until("the wake-up", () -> woken.heard(NAME));
                assertThat(woken.carried()).isEmpty();
            }
        }

        private void assertUnknownAfter(String call, String... parameters) throws Exception {
            try (StoreBackend store = PostgresTestSchema.open(testSchema.address(parameters), LONG);
                    StoreBackend other = PostgresTestSchema.open(testSchema.address(), SHORT)) {
                long revision = swap(store, 0, "held").record().revision();
                assertThat(other.read(NAME).document()).isEqualTo("held");
                standby.freeze();
                Future<SwapResult> waits = threads.submit(() -> swap(store, revision, "next"));

                assertThatThrownBy(() -> Await.get(endWaits(call, waits)))
                        .hasCauseInstanceOf(OutcomeUnknownException.class);
                // The write is visible to all, but a promotion would undo it.
                assertThat(testSchema.queryColumn("select document from SCHEMA.locker_lock"))
                        .containsExactly("next");
                assertThatThrownBy(() -> other.read(NAME)).isInstanceOf(BackendUnavailableException.class);
                assertThatThrownBy(() -> swap(other, revision, "lost")).isInstanceOf(LockException.class);
                Future<LockRecord> reads = threads.submit(() -> store.read(NAME));
                assertThatThrownBy(() -> Await.get(endWaits(call, reads)))
                        .hasCauseInstanceOf(BackendUnavailableException.class);

                standby.thaw();
                assertThat(store.read(NAME).document()).isEqualTo("next");
            }
        }

        @Test
        void aCancelledWaitLeavesTheOutcomeUnknown() throws Exception {
            assertUnknownAfter("pg_cancel_backend");
        }

        @Test
        void aCancelledWaitIsDetectedEvenIfWarningsAreSuppressed() throws Exception {
            assertUnknownAfter("pg_cancel_backend", "options=-c%20client_min_messages=error");
        }

        @Test
        void aWaitEndedWithItsConnectionLeavesTheOutcomeUnknown() throws Exception {
            assertUnknownAfter("pg_terminate_backend");
        }

        @Test
        void aCancelledWaitOpensNoSession() throws Exception {
            try (StoreBackend store = testSchema.open()) {
                standby.freeze();
                Future<?> opens = threads.submit(
                        () -> store.sessions().open(new NewSession("one", LONG, "holder"), new WakeRecorder()));

                assertThatThrownBy(() -> Await.get(endWaits("pg_cancel_backend", opens)))
                        .hasCauseInstanceOf(OutcomeUnknownException.class);
            }
        }

        @Test
        void aCancelledWaitGrantsNothing() throws Exception {
            try (Locker locker = Locker.open(testSchema.address())) {
                locker.lock("warm").acquire().release();
                standby.freeze();
                CompletableFuture<Hold> turn = locker.lock(NAME.value()).acquireAsync();
                AtomicInteger ended = new AtomicInteger();
                Await.until("waits are ended, and the grant is in the table", () -> {
                    String end = "select pg_cancel_backend(pid) from pg_stat_activity where wait_event = 'SyncRep'";
                    return ended.addAndGet(testSchema.queryColumn(end).size()) > 5
                            && testSchema
                                            .queryColumn("select document from SCHEMA.locker_lock")
                                            .size()
                                    == 1;
                });

                assertThat(turn.isDone() && !turn.isCompletedExceptionally()).isFalse();
                standby.thaw();
                locker.lock("other").acquire().release();
            }
        }

        @Test
        void readingAKnownRevisionDoesNotWaitForTheStandby() {
            try (StoreBackend store = PostgresTestSchema.open(testSchema.address(), SHORT)) {
                long revision = swap(store, 0, "held").record().revision();
                standby.freeze();

                for (int i = 0; i < 5; i++) {
                    assertThat(store.read(NAME).revision()).isEqualTo(revision);
                }
                standby.thaw();
            }
        }
    }
}
