package io.locker.benchmarks.migrate;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.DistributedLock;
import io.locker.testkit.Await;
import io.locker.testkit.DetectsKnownFault;
import io.locker.testsupport.server.PostgresCommitBlocker;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.postgresql.ds.PGSimpleDataSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Two who add to one account in Spring's transactions: the second comes when the first has done all but commit. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("ci")
class SpringTransactionTest {
    private final TestServer server = TestServers.own(PostgresLaunchConfig.PLAIN);
    private final PGSimpleDataSource database = new PGSimpleDataSource();

    private final JdbcTemplate statements = new JdbcTemplate(database);
    private final TransactionTemplate transactions =
            new TransactionTemplate(new DataSourceTransactionManager(database));
    private final LockerOptions options = LockerOptions.defaults().withLease(Duration.ofMinutes(1));
    private final Locker one = Locker.open("memory:accounts", options);
    private final Locker other = Locker.open("memory:accounts", options);

    SpringTransactionTest() {
        database.setURL("jdbc:" + server.url().replace("postgres@", ""));
        database.setUser("postgres");
    }

    /** What one of them does. */
    private interface Adding {
        void to(SpringAccount account) throws Exception;
    }

    @AfterAll
    void stop() {
        one.close();
        other.close();
        server.close();
    }

    @BeforeEach
    void open() {
        statements.execute("create table account (balance bigint not null)");
        statements.execute("insert into account values (0)");
    }

    @AfterEach
    void removeTheAccount() {
        statements.execute("drop table account");
    }

    private CompletableFuture<Void> start(Adding adding, DistributedLock lock) {
        return CompletableFuture.runAsync(
                () -> {
                    try {
                        adding.to(new SpringAccount(statements, transactions, lock));
                    } catch (Exception e) {
                        throw new IllegalStateException(e);
                    }
                },
                task -> new Thread(task).start());
    }

    private @Nullable Long balanceAfterTwo(Adding adding) throws Exception {
        CompletableFuture<Void> first;
        CompletableFuture<Void> second;
        DistributedLock lock = one.lock("account");
        try (PostgresCommitBlocker commits = new PostgresCommitBlocker(database, "account")) {
            first = start(adding, lock);
            commits.awaitWaiting(1, () -> false);
            second = start(adding, other.lock("account"));
            commits.awaitWaiting(2, () -> !lock.inspect().waiters().isEmpty());
        }
        Await.get(first);
        Await.get(second);
        assertThat(lock.inspect().isFree()).isTrue();
        return statements.queryForObject("select balance from account", Long.class);
    }

    @Test
    void aLockWithinTheTransactionLosesAnUpdate() throws Exception {
        assertThat(balanceAfterTwo(account -> account.addAndLose(1))).isEqualTo(1);
    }

    @Test
    @DetectsKnownFault("D8")
    void aLockAroundTheTransactionLosesNone() throws Exception {
        assertThat(balanceAfterTwo(account -> account.addAround(1))).isEqualTo(2);
    }

    @Test
    void aLockThatIsReleasedAfterTheCommitLosesNone() throws Exception {
        assertThat(balanceAfterTwo(account -> account.transactions().executeWithoutResult(transaction -> {
                    try {
                        account.addUntilTheCommit(1);
                    } catch (InterruptedException e) {
                        throw new IllegalStateException(e);
                    }
                })))
                .isEqualTo(2);
    }
}
