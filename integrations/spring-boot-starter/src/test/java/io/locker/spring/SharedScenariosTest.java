package io.locker.spring;

import com.zaxxer.hikari.HikariDataSource;
import io.locker.Locker;
import io.locker.api.Hold;
import io.locker.api.LockMode;
import io.locker.spring.boot.LockerAutoConfiguration;
import io.locker.testsupport.annotations.AnnotationContract;
import io.locker.testsupport.annotations.Bank;
import java.util.List;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;

/** The scenarios that Quarkus runs too. */
class SharedScenariosTest extends AnnotationContract {

    @EnableTransactionManagement
    static class Transactions {}

    static class LockedBank implements Bank {
        private final CurrentHolds holds;

        LockedBank(CurrentHolds holds) {
            this.holds = holds;
        }

        @Override
        public Hold holdOf(String name) {
            return holds.get(name);
        }

        @Override
        @Locked("account/#{#id}")
        public void reserve(int id, Runnable work) {
            work.run();
        }

        @Override
        @Locked(value = "account/#{#id}", guard = true, waitTime = "0s")
        @Transactional
        public void pay(int id, Runnable work) {
            work.run();
        }

        @Override
        @Locked(value = "account/#{#id}", guard = true)
        public void payInCallersTransaction(int id, Runnable work) {
            work.run();
        }

        @Override
        @Locked(
                all = {"account/#{#from}", "account/#{#to}"},
                guard = true)
        @Transactional
        public void transfer(int from, int to, Runnable work) {
            work.run();
        }

        @Override
        @Locked(all = "account/#{#ids}", guard = true, waitTime = "0s")
        @Transactional
        public void payAll(List<Integer> ids, Runnable work) {
            work.run();
        }

        @Override
        @Locked(
                all = {"ledger", "account/#{#payments.account.id}"},
                mode = LockMode.SHARED,
                onBusy = OnBusy.SKIP)
        public void audit(List<Payment> payments, Runnable work) {
            work.run();
        }

        @Override
        @Locked("account/#{#ids}")
        public void reserveList(Object ids, Runnable work) {
            work.run();
        }

        @Override
        @Transactional
        public void inTransaction(Runnable work) {
            work.run();
        }
    }

    @Override
    protected Instance start(Locker locker, String jdbcUrl) {
        HikariDataSource pool = new HikariDataSource();
        pool.setJdbcUrl(jdbcUrl);
        pool.setMinimumIdle(0);
        AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
        context.registerBean(HikariDataSource.class, () -> pool);
        context.registerBean(DataSourceTransactionManager.class, () -> new DataSourceTransactionManager(pool));
        context.registerBean(Locker.class, () -> locker);
        context.register(Transactions.class, LockedBank.class, LockerAutoConfiguration.class);
        context.refresh();
        return new Instance(context.getBean(Bank.class), new TransactionAwareDataSourceProxy(pool), context);
    }
}
