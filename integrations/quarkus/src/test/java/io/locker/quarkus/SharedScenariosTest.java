package io.locker.quarkus;

import io.agroal.api.AgroalDataSource;
import io.locker.Locker;
import io.locker.api.LockMode;
import io.locker.testsupport.annotations.AnnotationContract;
import io.locker.testsupport.annotations.Bank;
import jakarta.transaction.Transactional;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;

/** The scenarios that Spring runs too, with the transaction manager and the pool of Quarkus. */
final class SharedScenariosTest extends AnnotationContract {

    /** Has the annotations; {@link Calls} runs the work. */
    abstract static class LockedBank implements Bank {
        @Override
        @Locked("account/{id}")
        public void reserve(int id, Runnable work) {}

        @Override
        @Locked(value = "account/{id}", guard = true, waitTime = "0s")
        @Transactional
        public void pay(int id, Runnable work) {}

        @Override
        @Locked(value = "account/{id}", guard = true, joinTransaction = true)
        public void payInCallersTransaction(int id, Runnable work) {}

        @Override
        @Locked(
                all = {"account/{from}", "account/{to}"},
                guard = true)
        @Transactional
        public void transfer(int from, int to, Runnable work) {}

        @Override
        @Locked(all = "account/{ids}", guard = true, waitTime = "0s")
        @Transactional
        public void payAll(List<Integer> ids, Runnable work) {}

        @Override
        @Locked(
                all = {"ledger", "account/{payments.account.id}"},
                mode = LockMode.SHARED,
                onBusy = OnBusy.SKIP)
        public void audit(List<Payment> payments, Runnable work) {}

        @Override
        @Locked("account/{ids}")
        public void reserveList(Object ids, Runnable work) {}
    }

    @Override
    protected Instance start(Locker locker, String jdbcUrl) throws SQLException {
        AgroalDataSource pool = Narayana.pool(jdbcUrl);
        Calls calls = new Calls(LockedBank.class, locker, Map.of(), name -> pool);
        InvocationHandler container = (proxy, method, arguments) -> {
            if (method.getName().equals("holdOf")) {
                return calls.holds.get((String) arguments[0]);
            }
            Callable<?> work = Executors.callable((Runnable) arguments[arguments.length - 1]);
            return method.getName().equals("inTransaction")
                    ? calls.inNewTransaction(work)
                    : calls.call(method.getName(), work, arguments);
        };
        Bank bank = (Bank) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Bank.class}, container);
        return new Instance(bank, pool, pool);
    }
}
