package io.locker.jdbc.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.Hold;
import io.locker.api.LockName;
import io.locker.api.Loss;
import io.locker.api.OutcomeUnknownException;
import io.locker.jdbc.postgresql.PostgresTestSchema.BlockingTransaction;
import io.locker.spi.Capability;
import io.locker.spi.StoreBackend;
import io.locker.spi.StoreSessions.NewSession;
import io.locker.spi.Swap;
import io.locker.spi.Swap.Taken;
import io.locker.spi.SwapResult;
import io.locker.testkit.Await;
import io.locker.testkit.DetectsKnownFault;
import io.locker.testkit.WakeRecorder;
import io.locker.testsupport.server.PgBouncerLaunchConfig;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.assertj.core.api.AbstractThrowableAssert;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** Tests how the PostgreSQL backend behaves, and what it reports, when a request, a connection or a wake-up fails. */
final class PostgresFaultTest {
    private static final LockName NAME = new LockName("fault/42");
    private static final Duration SHORT = Duration.ofSeconds(2);
    private static final Duration LONG = Duration.ofSeconds(30);

    private final TestServer server = TestServers.shared(PostgresLaunchConfig.PLAIN);
    private final PostgresTestSchema testSchema = PostgresTestSchema.on(server);
    private final PostgresProxy proxy = new PostgresProxy(server.port());
    private final ExecutorService threads = Executors.newCachedThreadPool();

    @AfterEach
    void removeThePlace() {
        threads.shutdownNow();
        proxy.close();
        testSchema.close();
    }

    private StoreBackend openThroughProxy(Duration requestTimeout) {
        return PostgresTestSchema.open(proxy.through(testSchema.address()), requestTimeout);
    }

    private static SwapResult write(StoreBackend store, @Nullable String document) {
        return swap(store, store.read(NAME).revision(), document);
    }

    private static SwapResult swap(StoreBackend store, long expected, @Nullable String document) {
        return store.compareAndSet(new Swap(NAME, expected, document, Taken.NOTHING, Set.of()));
    }

    /** Asserts that a server that responds in time refuses a call, and that nothing was changed. */
    private static AbstractThrowableAssert<?, ? extends Throwable> changesNothing(ThrowingCallable call) {
        Throwable failure = catchThrowable(call);
        if (failure instanceof OutcomeUnknownException unanswered) {
            throw unanswered;
        }
        return assertThat(failure).isInstanceOf(BackendUnavailableException.class);
    }

    /** Terminates this schema's connections on the server. */
    private void terminate(String which) {
        testSchema.run("select pg_terminate_backend(pid) from pg_stat_activity where application_name = 'locker'"
                + " and query like '%"
                + testSchema.schema() + "%' and query like '%" + which + "%'");
    }

    @Nested
    class Requests {

        @Test
        void aRequestThatWaitsTooLongForALockChangesNothing() throws Exception {
            // The server times out a tenth of the timeout earlier than the client.
            try (StoreBackend store = PostgresTestSchema.open(testSchema.address(), Duration.ofSeconds(3))) {
                long revision = write(store, "held").record().revision();
                BlockingTransaction.during(testSchema, NAME, () -> {
                    changesNothing(() -> swap(store, revision, "never"))
                            .hasMessageStartingWith("Other requests blocked this lock for the whole request timeout;");
                    changesNothing(() -> store.post(NAME, List.of("never"), Set.of()));
                    assertThat(store.read(NAME).document()).isEqualTo("held");
                });

                assertThat(store.read(NAME).inbox()).isEmpty();
                assertThat(swap(store, revision, "next").applied()).isTrue();
            }
        }

        @Test
        void aRequestThatTheServerCancelsChangesNothing() throws Exception {
            try (StoreBackend store = testSchema.open()) {
                long revision = write(store, "held").record().revision();
                try (BlockingTransaction turn = new BlockingTransaction(testSchema, NAME)) {
                    Future<SwapResult> waits = threads.submit(() -> swap(store, revision, "never"));
                    turn.onRequest("pg_cancel_backend(pid)");

                    assertThatThrownBy(() -> Await.get(waits))
                            .hasCauseInstanceOf(BackendUnavailableException.class)
                            .hasMessageContaining("The PostgreSQL server cancelled the request");
                }
                assertThat(store.read(NAME).document()).isEqualTo("held");
            }
        }

        @Test
        void aLostResponseIsAnUnknownOutcomeAndTheNextCallWorks() {
            testSchema.open().close(); // creating the tables may take longer than the short timeout
            try (StoreBackend store = openThroughProxy(SHORT)) {
                long revision = write(store, "held").record().revision();
                proxy.loseAnswers(true);

                assertThatThrownBy(() -> swap(store, revision, "perhaps")).isInstanceOf(OutcomeUnknownException.class);
                assertThatThrownBy(() -> store.read(NAME))
                        .isInstanceOf(BackendUnavailableException.class)
                        .hasMessageStartingWith("No PostgreSQL server accepted the connection in time,");
                proxy.loseAnswers(false);

                assertThat(store.read(NAME).document()).isEqualTo("perhaps");
                assertThat(write(store, "next").applied()).isTrue();
            }
        }

        @Test
        void afterACutOnlyRepeatableRequestsAreRetried() {
            try (StoreBackend store = openThroughProxy(LONG)) {
                long revision = write(store, "held").record().revision();
                store.sessions().open(new NewSession("one", LONG, "holder"), new WakeRecorder());

                proxy.cut();
                assertThat(store.read(NAME).document()).isEqualTo("held");
                proxy.cut();
                assertThat(store.sessions().beat("one")).isTrue();
                proxy.cut();
                assertThat(store.sessions().bury(Set.of("one", "two"))).containsExactly("two");
                proxy.cut();
                assertThatThrownBy(() -> swap(store, revision, "perhaps")).isInstanceOf(OutcomeUnknownException.class);
                assertThat(store.read(NAME).document()).isEqualTo("held");
                assertThat(swap(store, revision, "next").applied()).isTrue();
            }
        }

        @Test
        void aRequestThatTheServerTerminatesHasAnUnknownOutcome() throws Exception {
            try (StoreBackend store = testSchema.open()) {
                long revision = write(store, "held").record().revision();
                try (BlockingTransaction turn = new BlockingTransaction(testSchema, NAME)) {
                    Future<SwapResult> waits = threads.submit(() -> swap(store, revision, "never"));
                    turn.onRequest("pg_terminate_backend(pid)");

                    assertThatThrownBy(() -> Await.get(waits)).hasCauseInstanceOf(OutcomeUnknownException.class);
                }
                assertThat(swap(store, revision, "next").applied()).isTrue();
            }
        }

        @Test
        void theRequestsOfAnInterruptedThreadComplete() throws Exception {
            try (StoreBackend store = testSchema.open()) {
                long revision = write(store, "held").record().revision();
                CompletableFuture<Thread> thread = new CompletableFuture<>();
                Future<Boolean> writes;
                try (BlockingTransaction turn = new BlockingTransaction(testSchema, NAME)) {
                    writes = threads.submit(() -> {
                        thread.complete(Thread.currentThread());
                        boolean applied = swap(store, revision, "next").applied();
                        return applied && Thread.interrupted();
                    });
                    turn.awaitRequest();
                    Await.get(thread).interrupt();
                }

                assertThat(Await.get(writes)).isTrue();
                assertThat(store.read(NAME).document()).isEqualTo("next");
            }
        }

        @Test
        void aClosedBackendRefusesRequests() {
            StoreBackend store = testSchema.open();
            store.close();
            store.close();

            assertThatThrownBy(() -> store.read(NAME))
                    .isInstanceOf(BackendUnavailableException.class)
                    .hasMessageContaining("The backend is closed.");
            assertThatThrownBy(() -> swap(store, 0, "never")).isInstanceOf(BackendUnavailableException.class);
        }

        @Test
        void aReusedSessionIdIsRefused() {
            try (StoreBackend store = testSchema.open()) {
                NewSession session = new NewSession("same", LONG, "holder");
                store.sessions().open(session, new WakeRecorder());

                assertThatThrownBy(() -> store.sessions().open(session, new WakeRecorder()))
                        .isInstanceOf(IllegalArgumentException.class);
            }
        }
    }

    @Nested
    class WakeUps {

        @Test
        void wakeUpsResumeAfterTheListenerWasTerminated() {
            try (StoreBackend store = testSchema.open();
                    StoreBackend other = testSchema.open()) {
                WakeRecorder woken = new WakeRecorder();
                store.sessions().open(new NewSession("waiter", LONG, "holder"), woken);
                // Only its own listener: other tests listen on this server too.
                testSchema.run("select pg_terminate_backend(pid) from pg_stat_activity, SCHEMA.locker_session"
                        + " where query like 'listen \"' || channel || '%'");

                Await.until("it hears that it may have missed something", () -> woken.gaps() > 0);
                other.post(NAME, List.of("claim"), Set.of("waiter"));
                Await.until("the wake-up", () -> woken.heard(NAME));
            }
        }

        @Test
        @DetectsKnownFault("U11")
        void pollingMakesUpForLostWakeUps() throws Exception {
            try (Locker holder = Locker.open(testSchema.address(), PostgresTestSchema.PATIENT);
                    Locker waiter = Locker.open(
                            proxy.through(testSchema.address("lookAgain=400")), PostgresTestSchema.PATIENT)) {
                PostgresTestSchema.requirePush(waiter.capabilities());
                Hold hold = holder.lock("fault/42").acquire();
                CompletableFuture<Hold> turn = waiter.lock("fault/42").acquireAsync();
                Await.until(
                        "it waits",
                        () -> holder.lock("fault/42").inspect().waiters().size() == 1);
                proxy.loseNotifications();

                hold.release();

                Await.get(turn, Duration.ofSeconds(2)).release();
            }
        }

        @Test
        void malformedWakeUpsAreIgnored() {
            try (StoreBackend store = testSchema.open();
                    StoreBackend other = testSchema.open()) {
                WakeRecorder woken = new WakeRecorder();
                store.sessions().open(new NewSession("waiter", LONG, "holder"), woken);
                for (String payload : List.of("", "waiter", "waiter ", "nobody fault/42", "waiter \u0001")) {
                    testSchema.run("select pg_notify(channel, '" + payload + "') from SCHEMA.locker_session");
                }

                other.post(NAME, List.of("claim"), Set.of("waiter"));

                Await.until("the wake-up", () -> woken.heard(NAME));
                assertThat(woken.count()).isOne();
            }
        }

        @Test
        void wakeUpsAreSentOnlyIfAClientWaits() throws Exception {
            try (Locker alone = Locker.open(testSchema.address(), PostgresTestSchema.PATIENT);
                    Locker other = Locker.open(testSchema.address(), PostgresTestSchema.PATIENT);
                    Connection listener = testSchema.connect();
                    Statement statement = listener.createStatement()) {
                other.lock("warm").acquire().release();
                alone.lock("warm").acquire().release();
                for (String channel : testSchema.queryColumn("select channel from SCHEMA.locker_session")) {
                    statement.execute("listen \"" + channel + "\"");
                }
                for (int i = 0; i < 10; i++) {
                    alone.lock("fault/42").acquire().release();
                    other.lock("fault/42").acquire().release();
                }
                statement.execute("select 1");
                assertThat(listener.unwrap(org.postgresql.PGConnection.class).getNotifications())
                        .isNullOrEmpty();
            }
        }
    }

    @Nested
    class Clients {

        @Test
        @DetectsKnownFault("U14")
        void aDisconnectedHolderDoesNotBlockOthersForLong() throws Exception {
            Duration lease = Duration.ofSeconds(2);
            LockerOptions options = LockerOptions.defaults().withLease(lease);
            try (Locker unplugged = Locker.open(proxy.through(testSchema.address()), options);
                    Locker next = Locker.open(testSchema.address(), options)) {
                Hold hold = unplugged.lock("fault/42").acquire();
                CompletableFuture<Hold> turn = next.lock("fault/42").acquireAsync();
                proxy.loseAnswers(true);
                proxy.loseRequests();

                Hold later = Await.get(turn, lease.plusSeconds(2));

                assertThat(hold.isValid()).isFalse();
                assertThat(later.token()).isGreaterThan(hold.token());
                assertThat(Await.loss(hold).reason()).isEqualTo(Loss.Reason.BACKEND_DOWN);
                later.release();
                proxy.cut();
            }
        }

        @Test
        @DetectsKnownFault({"G1", "U14"})
        void clientsBehindATransactionPoolerDetectMissingWakeUps() throws Exception {
            TestServer pooler = TestServers.shared(PgBouncerLaunchConfig.inFrontOf(server));
            String address = testSchema.addressThrough(pooler);
            try (Locker one = Locker.open(address, PostgresTestSchema.PATIENT);
                    Locker two = Locker.open(address, PostgresTestSchema.PATIENT)) {
                assertThat(one.capabilities().has(Capability.PUSH)).isFalse();
                assertThat(one.capabilities().lookAgain()).isEqualTo(Duration.ofMillis(100));
                Hold hold = one.lock("fault/42").acquire();
                CompletableFuture<Hold> turn = two.lock("fault/42").acquireAsync();
                Await.until(
                        "it waits",
                        () -> one.lock("fault/42").inspect().waiters().size() == 1);
                hold.release();
                Await.get(turn, Duration.ofSeconds(2)).release();
            }
            assertThat(PostgresTestSchema.at(pooler.url()).queryColumn("select pg_listening_channels()"))
                    .isEmpty();
            assertThat(PostgresTestSchema.at(pooler.url()).queryColumn("select name from pg_prepared_statements"))
                    .isEmpty();
            Await.until(
                    "no lock for longer than a transaction is left; other tests have some for a moment",
                    () -> testSchema
                            .queryColumn("select locktype from pg_locks where locktype = 'advisory'")
                            .isEmpty());
        }

        @Test
        void clientsBehindASessionPoolerAreWoken() throws Exception {
            try (TestServer pooler = TestServers.own(new PgBouncerLaunchConfig(server.port(), 10, "session"));
                    Locker one = Locker.open(testSchema.addressThrough(pooler, "lookAgain=60000"));
                    Locker two = Locker.open(testSchema.addressThrough(pooler, "lookAgain=60000"))) {
                PostgresTestSchema.requirePush(one.capabilities());
                Hold hold = one.lock("fault/42").acquire();
                CompletableFuture<Hold> turn = two.lock("fault/42").acquireAsync();
                Await.until(
                        "it waits",
                        () -> one.lock("fault/42").inspect().waiters().size() == 1);
                hold.release();
                Await.get(turn).release();
            }
        }

        @Test
        void clientsRecoverFromTerminatedConnections() throws Exception {
            try (PostgresLoad load = new PostgresLoad(testSchema.address())) {
                for (int i = 0; i < 30; i++) {
                    terminate("");
                    Await.letPass(Duration.ofMillis(50));
                }
                PostgresLoad.tell("terminated: " + "all served after " + load.awaitAllServed());
                PostgresLoad.tell("load: " + load.end());
            }
        }
    }
}
