package io.locker.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.api.DistributedLock;
import io.locker.api.LockLostException;
import io.locker.testkit.Await;
import io.locker.testkit.DetectsKnownFault;
import io.locker.testsupport.server.PostgresCommitBlocker;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

/** Two who add to one account: the second comes when the first has done all but commit. */
class LockedAccountTest {
    private static final PGSimpleDataSource DATABASE = new PGSimpleDataSource();
    private static TestServer server;

    private final MemoryTestStore testStore = new MemoryTestStore();
    private final Locker client = testStore.client();
    private final DistributedLock lock = client.lock("account");

    /** What one of them does. */
    private interface Adding {
        void to(LockedAccount account) throws Exception;
    }

    @BeforeAll
    static void start() {
        server = TestServers.own(PostgresLaunchConfig.PLAIN);
        DATABASE.setURL("jdbc:" + server.url().replace("postgres@", ""));
        DATABASE.setUser("postgres");
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @BeforeEach
    void open() throws SQLException {
        execute("create table account (balance bigint not null)");
        execute("insert into account values (0)");
    }

    @AfterEach
    void close() throws SQLException {
        testStore.close();
        execute("drop table account");
    }

    private static void execute(String sql) throws SQLException {
        try (Connection connection = DATABASE.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static long balance() throws SQLException {
        try (Connection connection = DATABASE.getConnection();
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("select balance from account")) {
            row.next();
            return row.getLong(1);
        }
    }

    private static boolean somebodyWaits(Statement statement) {
        try (ResultSet rows = statement.executeQuery("select 1 from pg_locks where not granted")) {
            return rows.next();
        } catch (SQLException e) {
            throw new AssertionError("The test cannot see who waits.", e);
        }
    }

    private static CompletableFuture<Void> start(Adding adding, LockedAccount account) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        Thread thread = new Thread(() -> {
            try {
                adding.to(account);
                done.complete(null);
            } catch (Exception e) {
                done.completeExceptionally(e);
            }
        });
        thread.setDaemon(true);
        thread.start();
        return done;
    }

    private long balanceAfterTwo(Adding adding) throws Exception {
        CompletableFuture<Void> first;
        CompletableFuture<Void> second;
        try (PostgresCommitBlocker commits = new PostgresCommitBlocker(DATABASE, "account")) {
            first = start(adding, new LockedAccount(DATABASE, lock));
            commits.awaitWaiting(1, () -> false);
            second =
                    start(adding, new LockedAccount(DATABASE, testStore.client().lock("account")));
            commits.awaitWaiting(2, () -> !lock.inspect().waiters().isEmpty());
        }
        Await.get(first);
        Await.get(second);
        return balance();
    }

    @Test
    void aLockWithinTheTransactionLosesAnUpdate() throws Exception {
        assertThat(balanceAfterTwo(account -> account.addAndLose(1))).isEqualTo(1);
    }

    @Test
    @DetectsKnownFault("D8")
    void aLockAroundTheTransactionLosesNone() throws Exception {
        assertThat(balanceAfterTwo(account -> account.add(1))).isEqualTo(2);
    }

    @Test
    void aHolderThatLosesTheLockChangesNothing() throws Exception {
        LockedAccount account = new LockedAccount(DATABASE, lock);
        try (Connection other = DATABASE.getConnection();
                Statement statement = other.createStatement()) {
            other.setAutoCommit(false);
            statement.execute("select balance from account for update");
            CompletableFuture<Void> adding = start(one -> one.add(1), account);
            Await.until("it holds the lock and waits for the row", () -> somebodyWaits(statement));
            client.close();
            other.rollback();
            assertThatThrownBy(() -> Await.get(adding)).hasCauseInstanceOf(LockLostException.class);
        }
        assertThat(balance()).isZero();
    }
}
