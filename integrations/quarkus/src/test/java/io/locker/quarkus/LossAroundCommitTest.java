package io.locker.quarkus;

import static org.assertj.core.api.Assertions.assertThat;

import io.agroal.api.AgroalDataSource;
import io.locker.api.ClaimObserver;
import io.locker.api.CommittedDespiteLossException;
import io.locker.api.LockLostException;
import io.locker.api.Loss;
import io.locker.internal.failure.Causes;
import io.locker.test.TestLocker;
import io.locker.testkit.Await;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.ScheduledExecution;
import jakarta.transaction.Synchronization;
import jakarta.transaction.Transactional;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import javax.transaction.xa.XAResource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Loses the lock around a commit, under a caller that retries after a {@link LockLostException}. */
class LossAroundCommitTest {
    @AutoClose
    private final TestLocker locks = new TestLocker();

    @AutoClose
    private final AgroalDataSource pool =
            Narayana.pool("jdbc:h2:mem:" + UUID.randomUUID() + ";INIT=create table if not exists ledger (id int)");

    private final Calls calls = new Calls(Bank.class, locks.locker(), Map.of(), _ -> pool);
    private int attempts;

    LossAroundCommitTest() throws SQLException {}

    static class Bank {
        @Locked("a")
        @Transactional
        void method(Object argument) {}

        @Locked(value = "a", guard = true)
        @Transactional
        void guardedMethod(Object argument) {}

        @Scheduled(every = "1h")
        @LockedJob("a")
        @Transactional
        void job(ScheduledExecution execution) {}

        @Scheduled(every = "1h")
        @LockedJob(value = "a", guard = true)
        @Transactional
        void guardedJob(ScheduledExecution execution) {}
    }

    private interface Step {
        void run() throws Exception;
    }

    /** Returns the failure of a payment whose first attempt takes a step after its insert. */
    private @Nullable Exception pay(String method, Step inFirstAttempt) throws SQLException {
        Exception failure = attempt(method, inFirstAttempt);
        if (failure != null && Causes.include(failure, LockLostException.class)) {
            failure = attempt(method, () -> {});
        }
        try (Connection connection = pool.getConnection();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("select count(*) from ledger")) {
            assertThat(rows.next() ? rows.getInt(1) : 0).as("the bookings").isOne();
        }
        return failure;
    }

    private @Nullable Exception attempt(String method, Step step) {
        attempts++;
        try {
            calls.call(method, () -> book(step), (Object) null);
            return null;
        } catch (Exception e) {
            return e;
        }
    }

    private String book(Step step) throws Exception {
        try (Connection connection = pool.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("insert into ledger values (1)");
        }
        step.run();
        return "booked";
    }

    /** Enlists a second resource, whose vote follows the last check of the hold. */
    private void whileCommitting(Runnable event) throws Exception {
        Object resource = Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {XAResource.class}, (_, called, _) -> {
                    if (called.getName().equals("prepare")) {
                        event.run();
                    }
                    Class<?> type = called.getReturnType();
                    return type == int.class ? XAResource.XA_RDONLY : type == boolean.class ? (Object) false : null;
                });
        Narayana.MANAGER.getTransaction().enlistResource((XAResource) resource);
    }

    private void afterCommit(Runnable event) {
        Narayana.REGISTRY.registerInterposedSynchronization(new Synchronization() {
            @Override
            public void beforeCompletion() {}

            @Override
            public void afterCompletion(int status) {
                event.run();
            }
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"method", "guardedMethod", "job", "guardedJob"})
    void aLossBeforeTheCommitRollsBackAndTheRetryBooks(String method) throws Exception {
        assertThat(pay(method, locks::expireHolds)).isNull();
        assertThat(attempts).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"method", "job"})
    void aLossDuringTheCommitSaysThatTheChangesAreSaved(String method) throws Exception {
        assertThat(pay(method, () -> whileCommitting(locks::expireHolds)))
                .isInstanceOf(CommittedDespiteLossException.class)
                .hasMessageContainingAll("changes are saved", "a retry would repeat them", "name=a");
    }

    @ParameterizedTest
    @ValueSource(strings = {"guardedMethod", "guardedJob"})
    void aGuardedCallReturnsDespiteALossDuringTheCommit(String method) throws Exception {
        assertThat(pay(method, () -> whileCommitting(locks::expireHolds))).isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"method", "guardedMethod", "job", "guardedJob"})
    void aCallWhoseHoldOutlastedTheCommitReturns(String method) throws Exception {
        assertThat(pay(method, () -> afterCommit(locks::expireHolds))).isNull();
    }

    @Test
    void theObserversHearOfALossThatTheCallerDoesNot() throws Exception {
        CompletableFuture<Loss.Reason> heard = new CompletableFuture<>();
        locks.locker().addObserver((_, _) -> new ClaimObserver() {
            @Override
            public void lost(Duration held, Loss.Reason reason) {
                heard.complete(reason);
            }
        });
        assertThat(pay("guardedMethod", () -> whileCommitting(() -> locks.breakLock("a"))))
                .isNull();
        assertThat(Await.get(heard)).isEqualTo(Loss.Reason.BROKEN);
    }

    @Test
    void aBreakMayHavePrecededTheCommit() throws Exception {
        assertThat(pay("method", () -> afterCommit(() -> locks.breakLock("a"))))
                .isInstanceOfSatisfying(
                        CommittedDespiteLossException.class,
                        saved -> assertThat(saved.result()).isEqualTo("booked"));
    }
}
