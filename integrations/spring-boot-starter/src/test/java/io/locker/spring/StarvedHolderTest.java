package io.locker.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.api.ClaimObserver;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.testkit.Await;
import java.sql.SQLTransientConnectionException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.transaction.CannotCreateTransactionException;
import org.springframework.transaction.annotation.Transactional;

/** A holder that gets no connection learns whether the waiters for its lock have some. */
class StarvedHolderTest {
    @AutoClose
    private final TestApplication application = new TestApplication(LockedTransactionTest.Database.class, Orders.class);

    @AutoClose
    private final LoggedWarnings warnings = new LoggedWarnings();

    private final Orders orders = application.bean(Orders.class);
    private final RuntimeException noConnection =
            new CannotCreateTransactionException("The pool is empty.", new SQLTransientConnectionException());

    static class Orders {
        @Locked("order")
        public void place(Runnable work) {
            work.run();
        }

        @Transactional
        public void inTransaction(Runnable work) {
            work.run();
        }
    }

    private void waitInTransaction() {
        orders.inTransaction(() -> orders.place(() -> {}));
    }

    private void failBeside(Runnable waiter, RuntimeException failure) throws Exception {
        CompletableFuture<Boolean> waits = new CompletableFuture<>();
        FutureTask<Boolean> waiting = new FutureTask<>(waiter, true);
        assertThatThrownBy(() -> orders.place(() -> {
                    application.bean(Locker.class).addObserver((template, mode) -> {
                        waits.complete(true);
                        return new ClaimObserver() {};
                    });
                    DaemonThreads.start("waiter", waiting);
                    Await.until("the other thread waits", waits::isDone);
                    throw failure;
                }))
                .isSameAs(failure);
        Await.get(waiting);
    }

    @Test
    void oneWarningNamesTheMethodAndTheRemedy() throws Exception {
        failBeside(this::waitInTransaction, noConnection);
        failBeside(this::waitInTransaction, noConnection);
        assertThat(warnings.all()).singleElement().asString().contains("returnConnection = true", "Orders.place");
    }

    @Test
    void anotherFailureOrAWaiterWithoutAConnectionCausesNoWarning() throws Exception {
        failBeside(this::waitInTransaction, new ArithmeticException());
        failBeside(() -> orders.place(() -> {}), noConnection);
        assertThat(warnings.all()).isEmpty();
    }
}
