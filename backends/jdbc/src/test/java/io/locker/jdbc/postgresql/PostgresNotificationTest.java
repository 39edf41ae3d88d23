package io.locker.jdbc.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.locker.Locker;
import io.locker.api.Hold;
import io.locker.api.LockName;
import io.locker.api.Release;
import io.locker.jdbc.postgresql.EmbeddedPostgresStoreContractTest.EmbeddedPostgresLauncher;
import io.locker.spi.Capability;
import io.locker.spi.StoreBackend;
import io.locker.testkit.Await;
import io.locker.testsupport.server.PgBouncerLaunchConfig;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that problems with the server's notifications cost only time. */
@Tag("ci")
final class PostgresNotificationTest {
    private static final LockName NAME = new LockName("notification/42");
    private static final String QUEUE_IS_FULL = "54000";

    /** The queue of such a server is full after half a megabyte, instead of eight gigabytes. */
    private static final EmbeddedPostgresLauncher SMALL_QUEUE =
            new EmbeddedPostgresLauncher(PostgresLaunchConfig.PLAIN.with("max_notify_queue_pages=64"));

    private static void run(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /** Fills the queue, which is not emptied before this listener's transaction has ended. */
    private static void fillQueue(PostgresTestSchema testSchema, Connection listener) throws SQLException {
        run(listener, "listen \"any\"");
        listener.setAutoCommit(false);
        run(listener, "select 1");
        try (Connection notifier = testSchema.connect()) {
            Await.until("the queue is full", () -> {
                Throwable failure = catchThrowable(() -> run(notifier, "select pg_notify('any', repeat('x', 7000))"));
                return failure instanceof SQLException refused && QUEUE_IS_FULL.equals(refused.getSQLState());
            });
        }
    }

    @Test
    void aFullNotificationQueueStopsNoReleaseOrHandOver() throws Exception {
        try (TestServer server = TestServers.own(SMALL_QUEUE)) {
            PostgresTestSchema testSchema = PostgresTestSchema.on(server);
            try (Locker alice = Locker.open(testSchema.address(), PostgresTestSchema.PATIENT);
                    Locker bob = Locker.open(testSchema.address(), PostgresTestSchema.PATIENT);
                    Connection listener = testSchema.connect()) {
                Hold hold = alice.lock(NAME.value()).acquire();
                fillQueue(testSchema, listener);
                CompletableFuture<Hold> turn = bob.lock(NAME.value()).acquireAsync();
                Await.until(
                        "bob waits",
                        () -> alice.lock(NAME.value()).inspect().waiters().size() == 1);

                assertThat(hold.release()).isEqualTo(Release.RELEASED);

                assertThat(Await.get(turn).release()).isEqualTo(Release.RELEASED);
                // A client that opens now cannot probe whether wake-ups reach it.
                try (StoreBackend late = testSchema.open()) {
                    assertThat(late.capabilities().has(Capability.PUSH)).isTrue();
                    assertThat(late.post(NAME, List.of("claim"), Set.of("somebody"))
                                    .inbox())
                            .hasSize(1);
                }
            }
        }
    }

    @Test
    void behindATransactionPoolerNoProcessKeepsListening() throws Exception {
        TestServer server = TestServers.shared(PostgresLaunchConfig.PLAIN);
        int processes = 3;
        try (PostgresTestSchema testSchema = PostgresTestSchema.on(server);
                TestServer pooler =
                        TestServers.own(new PgBouncerLaunchConfig(server.port(), processes, "transaction"))) {
            assertThat(listeners(pooler, processes)).hasSize(processes);
            for (int i = 0; i < processes; i++) {
                try (StoreBackend store = PostgresTestSchema.open(testSchema.addressThrough(pooler), Await.SOON)) {
                    assertThat(store.capabilities().has(Capability.PUSH)).isFalse();
                }
            }

            assertThat(listeners(pooler, processes)).hasSize(processes).allMatch(found -> found.endsWith(" 0"));
        }
    }

    /** The processes behind a pooler, each with the number of channels on which it listens. */
    private static Set<String> listeners(TestServer pooler, int processes) throws SQLException {
        List<Connection> all = new ArrayList<>();
        Set<String> found = new TreeSet<>();
        try {
            for (int i = 0; i < processes; i++) {
                Connection connection = PostgresTestSchema.connect(pooler.url());
                all.add(connection);
                // While the transaction lasts, the server process is not lent to another client.
                run(connection, "begin");
                try (Statement statement = connection.createStatement();
                        ResultSet row = statement.executeQuery(
                                "select pg_backend_pid() || ' ' || (select count(*) from pg_listening_channels())")) {
                    assertThat(row.next()).isTrue();
                    found.add(row.getString(1));
                }
            }
        } finally {
            for (Connection connection : all) {
                run(connection, "rollback");
                connection.close();
            }
        }
        return found;
    }
}
