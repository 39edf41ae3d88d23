package io.locker.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.ClaimObserver;
import io.locker.api.LockLostException;
import io.locker.test.TestLocker;
import io.locker.testkit.Await;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import javax.sql.DataSource;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

class LockedTransactionTest {
    @AutoClose
    private final TestApplication application = new TestApplication(Database.class, Counter.class);

    private final TestLocker locks = application.bean(TestLocker.class);
    private final Counter counter = application.bean(Counter.class);
    private final TransactionTemplate outer =
            new TransactionTemplate(application.bean(DataSourceTransactionManager.class));

    @EnableTransactionManagement
    static class Database {
        @Bean
        DataSource dataSource() {
            return new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
        }

        @Bean
        DataSourceTransactionManager transactionManager(DataSource dataSource) {
            return new DataSourceTransactionManager(dataSource);
        }
    }

    static class Counter {
        private final JdbcTemplate jdbc;

        Counter(DataSource dataSource) {
            jdbc = new JdbcTemplate(dataSource);
            jdbc.execute("create table counter as select 0 as n");
        }

        @Locked("counter")
        @Transactional
        public void increment(Runnable then) {
            jdbc.update("update counter set n = ?", value() + 1);
            then.run();
        }

        public int value() {
            return Objects.requireNonNull(jdbc.queryForObject("select n from counter", Integer.class));
        }
    }

    @Test
    void oneClaimLastsFromBeforeTheBeginToAfterTheCommit() {
        List<String> seen = new ArrayList<>();
        locks.locker().addObserver((template, mode) -> {
            seen.add("in a transaction: " + TransactionSynchronizationManager.isActualTransactionActive());
            return new ClaimObserver() {};
        });
        counter.increment(() ->
                TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                    @Override
                    public void afterCommit() {
                        seen.add("locked: " + locks.isLocked("counter"));
                    }
                }));
        assertThat(seen).containsExactly("in a transaction: false", "locked: true");
        assertThat(locks.isLocked("counter")).isFalse();
    }

    @Test
    void theCallersTransactionKeepsTheLockAndMayCallAgain() {
        outer.executeWithoutResult(transaction -> {
            counter.increment(() -> {});
            counter.increment(() -> {});
            assertThat(locks.isLocked("counter")).isTrue();
        });
        assertThat(counter.value()).isEqualTo(2);
        assertThat(locks.isLocked("counter")).isFalse();
    }

    /** Spring Data Redis commits there. */
    @Test
    void theLockIsHeldDuringOtherAfterCompletionCallbacks() {
        List<Boolean> locked = new ArrayList<>();
        outer.executeWithoutResult(transaction -> counter.increment(
                () -> TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                    @Override
                    public void afterCompletion(int status) {
                        locked.add(locks.isLocked("counter"));
                    }
                })));
        assertThat(locked).containsExactly(true);
        assertThat(locks.isLocked("counter")).isFalse();
    }

    @Test
    void aCallAfterTheCommitReleasesItsLock() {
        outer.executeWithoutResult(transaction ->
                TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                    @Override
                    public void afterCommit() {
                        counter.increment(() -> {});
                    }
                }));
        assertThat(locks.isLocked("counter")).isFalse();
    }

    @Test
    void aLossRollsBackUnderAManagerWithoutSynchronizations() {
        application
                .bean(DataSourceTransactionManager.class)
                .setTransactionSynchronization(DataSourceTransactionManager.SYNCHRONIZATION_NEVER);

        assertThatThrownBy(() -> counter.increment(() -> locks.breakLock("counter")))
                .isInstanceOf(LockLostException.class);
        assertThat(counter.value()).isZero();
    }

    @Test
    void aLossRollsBackItsOwnTransactionAndTheCallers() {
        assertThatThrownBy(() -> counter.increment(() -> locks.breakLock("counter")))
                .isInstanceOf(LockLostException.class);
        assertThatThrownBy(() -> outer.executeWithoutResult(transaction -> {
                    counter.increment(() -> {});
                    locks.breakLock("counter");
                }))
                .isInstanceOf(LockLostException.class);
        assertThat(counter.value()).isZero();
    }

    @Test
    void noIncrementOfFourThreadsIsLost() throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(4);
        List<Future<?>> calls = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            calls.add(threads.submit(() -> counter.increment(Thread::yield)));
            calls.add(
                    threads.submit(() -> outer.executeWithoutResult(transaction -> counter.increment(Thread::yield))));
        }
        threads.shutdown();
        for (Future<?> call : calls) {
            Await.get(call);
        }
        assertThat(counter.value()).isEqualTo(200);
    }
}
