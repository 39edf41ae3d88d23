package io.locker.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.springframework.transaction.TransactionDefinition.ISOLATION_DEFAULT;
import static org.springframework.transaction.TransactionDefinition.ISOLATION_READ_COMMITTED;
import static org.springframework.transaction.TransactionDefinition.ISOLATION_REPEATABLE_READ;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.zaxxer.hikari.HikariDataSource;
import io.locker.api.Hold;
import io.locker.test.TestLocker;
import io.locker.testkit.Await;
import io.locker.testsupport.server.MongoLaunchConfig;
import io.locker.testsupport.server.TestServers;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import javax.sql.DataSource;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.annotation.Bean;
import org.springframework.data.mongodb.MongoTransactionManager;
import org.springframework.data.mongodb.core.SimpleMongoClientDatabaseFactory;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.reactive.TransactionContext;
import org.springframework.transaction.reactive.TransactionContextManager;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;
import reactor.core.publisher.Mono;

/** A call that takes its lock inside its caller's transaction. The pool's default is {@code REPEATABLE READ}. */
class CallersTransactionTest {
    @AutoClose
    private final LoggedWarnings warnings = new LoggedWarnings();

    @AutoClose
    private final TestApplication application = new TestApplication(Work.class);

    private final Work work = application.bean(Work.class);
    private final TestLocker locks = application.bean(TestLocker.class);
    private final TransactionTemplate transaction =
            new TransactionTemplate(application.bean(DataSourceTransactionManager.class));

    @EnableTransactionManagement
    static class Work {
        @Bean
        static DataSourceTransactionManager transactionManager(DataSource source) {
            return new DataSourceTransactionManager(source);
        }

        @Bean
        static HikariDataSource dataSource() {
            HikariDataSource pool = new HikariDataSource();
            pool.setJdbcUrl("jdbc:h2:mem:" + UUID.randomUUID());
            pool.setTransactionIsolation("TRANSACTION_REPEATABLE_READ");
            return pool;
        }

        @Locked("a")
        public void blocking() {}

        @Locked("a")
        public Mono<String> reactive() {
            return Mono.just("done");
        }

        @Locked("a")
        public void around(Runnable body) {
            body.run();
        }

        @Locked(value = "a", onBusy = OnBusy.SKIP)
        public void skipping() {}

        @Locked(value = "a", joinTransaction = true)
        public void joining() {}

        @Locked(value = "a", joinTransaction = true)
        public Mono<String> joiningReactive() {
            return Mono.just("done");
        }

        @Locked("a")
        @Transactional(propagation = Propagation.REQUIRES_NEW)
        public void inNewTransaction() {}
    }

    private static void assertRefused(ThrowingCallable call, String kind, String method) {
        assertThatIllegalStateException()
                .isThrownBy(call)
                .withMessageContainingAll(kind, "joinTransaction = true", "Work." + method);
    }

    private void inTransaction(Runnable body) {
        transaction.executeWithoutResult(status -> body.run());
    }

    private static <T> Mono<T> inReactiveTransaction(int isolation, Mono<T> body) {
        DefaultTransactionDefinition definition = new DefaultTransactionDefinition();
        definition.setIsolationLevel(isolation);
        return TransactionalOperator.create(new ManualTransactions(), definition)
                .transactional(body);
    }

    @ParameterizedTest
    @ValueSource(ints = {ISOLATION_DEFAULT, ISOLATION_REPEATABLE_READ})
    void eachCallInAnOlderSnapshotIsRefused(int isolation) {
        transaction.setIsolationLevel(ISOLATION_READ_COMMITTED);
        inTransaction(work::blocking);
        inTransaction(() -> work.reactive().block());

        transaction.setIsolationLevel(isolation);
        for (int call = 0; call < 2; call++) {
            assertRefused(() -> inTransaction(work::blocking), "REPEATABLE READ", "blocking");
            assertRefused(() -> inTransaction(() -> work.reactive().block()), "REPEATABLE READ", "reactive");
        }
        assertThat(locks.isLocked("a")).isFalse();
        assertThat(warnings.all()).isEmpty();
    }

    @Test
    void aFirstCallOnAnotherDatabaseDoesNotExcuseLaterOnes() {
        new TransactionTemplate(new DataSourceTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:")))
                .executeWithoutResult(status -> work.blocking());
        assertRefused(() -> inTransaction(work::blocking), "REPEATABLE READ", "blocking");
    }

    @Test
    void aConnectionInAutoCommitModeKeepsNoSnapshot() {
        new TransactionTemplate(new DataSourceTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:")))
                .executeWithoutResult(status -> {
                    new JdbcTemplate(application.bean(DataSource.class)).execute("select 1");
                    work.blocking();
                });
        assertThat(warnings.all()).isEmpty();
    }

    @Test
    void aCallIsRefusedWhetherOrNotItsLockIsBusy() {
        try (Hold elsewhere = locks.holdElsewhere("a")) {
            assertRefused(() -> inTransaction(work::skipping), "REPEATABLE READ", "skipping");
            assertRefused(() -> inTransaction(() -> work.reactive().block(Await.SOON)), "REPEATABLE READ", "reactive");
            elsewhere.check();
        }
    }

    @Test
    void aLockThatPrecedesTheTransactionIsFine() {
        work.around(() -> inTransaction(work::blocking));
        inTransaction(work::inNewTransaction);
        assertThat(warnings.all()).isEmpty();
    }

    @Test
    void aDetachedSubscriptionDoesNotReadFromTheThreadsSnapshot() {
        inTransaction(() -> assertThat(work.reactive().toFuture()).succeedsWithin(Await.SOON));
    }

    @Test
    void joinTransactionPermitsTheCallWithOneWarning() {
        inTransaction(work::joining);
        inTransaction(() -> {
            work.joining();
            assertThat(locks.isLocked("a")).isTrue();
            work.blocking();
        });
        assertThat(warnings.all()).singleElement().asString().contains("REPEATABLE READ", "Work.joining");
    }

    @Test
    void aListenerAfterTheCommitIsNotRefused() {
        CompletableFuture<Boolean> ran = new CompletableFuture<>();
        inTransaction(() -> TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCompletion(int status) {
                work.around(() -> ran.complete(true));
            }
        }));
        assertThat(ran).isCompleted();
    }

    @Test
    void aReactiveSnapshotRefusesACallThatDoesNotJoinIt() {
        assertRefused(
                inReactiveTransaction(ISOLATION_REPEATABLE_READ, work.reactive())::block,
                "REPEATABLE READ",
                "reactive");
        assertThat(locks.isLocked("a")).isFalse();
        assertThat(inReactiveTransaction(ISOLATION_READ_COMMITTED, work.reactive())
                        .block())
                .isEqualTo("done");
        assertThat(inReactiveTransaction(
                                ISOLATION_REPEATABLE_READ,
                                work.joiningReactive().then(work.reactive()))
                        .block())
                .isEqualTo("done");
    }

    @Test
    void anOuterReactiveTransactionIsReportedOnce() {
        assertThat(work.reactive().block()).isEqualTo("done");
        assertThat(warnings.all()).isEmpty();

        Mono<String> inTransaction = Mono.deferContextual(context -> {
                    context.get(TransactionContext.class).setActualTransactionActive(true);
                    return work.reactive().then(work.reactive());
                })
                .contextWrite(TransactionContextManager.getOrCreateContext())
                .contextWrite(TransactionContextManager.getOrCreateContextHolder());
        assertThat(inTransaction.block()).isEqualTo("done");
        assertThat(warnings.all()).singleElement().asString().contains("reactive transaction", "Work.reactive");
    }

    /** The driver sends nothing for a transaction without operations, so a standalone server suffices. */
    @Test
    @Tag("ci")
    void eachCallInAMongoTransactionIsRefusedUnlessItJoins() {
        try (MongoClient client = MongoClients.create(
                TestServers.shared(MongoLaunchConfig.STANDALONE).url())) {
            transaction.setTransactionManager(
                    new MongoTransactionManager(new SimpleMongoClientDatabaseFactory(client, "shop")));
            assertRefused(() -> inTransaction(work::blocking), "MongoDB", "blocking");
            assertRefused(() -> inTransaction(work::blocking), "MongoDB", "blocking");
            inTransaction(work::joining);
        }
        assertThat(warnings.all()).singleElement().asString().contains("MongoDB transaction", "Work.joining");
    }
}
