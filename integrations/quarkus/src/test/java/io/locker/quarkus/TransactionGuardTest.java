package io.locker.quarkus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agroal.api.AgroalDataSource;
import io.locker.api.LockMode;
import io.locker.guards.StaleTokenException;
import io.locker.test.TestLocker;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.ScheduledExecution;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Transactional;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** What is particular to the guard in a JTA transaction. */
final class TransactionGuardTest {
    private static final Callable<?> NEVER = () -> {
        throw new AssertionError("The method has run.");
    };

    @AutoClose
    private final TestLocker test = new TestLocker();

    @AutoClose
    private final AgroalDataSource pool = Narayana.pool("jdbc:h2:mem:" + UUID.randomUUID());

    private final JdbcDataSource withoutTransactions = new JdbcDataSource();
    private final Calls calls =
            new Calls(Bean.class, test.locker(), Map.of(), name -> name.isEmpty() ? pool : withoutTransactions);

    TransactionGuardTest() throws SQLException {
        withoutTransactions.setURL("jdbc:h2:mem:");
    }

    static class Bean {
        @Locked(value = "order", guard = true, joinTransaction = true)
        void joining() {}

        @Locked(value = "order", guard = true, dataSource = "reports")
        @Transactional
        void inReports() {}

        @LockedJob(value = "report", guard = true)
        @Scheduled(cron = "0 0 * * * ?")
        @Transactional
        void job(ScheduledExecution tick) {}
    }

    static class Invalid {
        @Locked(value = "order", guard = true, mode = LockMode.SHARED)
        void shared() {}

        @Locked(value = "order", dataSource = "reports")
        void unguarded() {}
    }

    private int recordLaterHolders() throws SQLException {
        try (Connection connection = pool.getConnection();
                Statement statement = connection.createStatement()) {
            return statement.executeUpdate("update locker_guard set token = " + Long.MAX_VALUE);
        }
    }

    @Test
    void aCallerThatCatchesTheRefusalCannotCommit() throws Exception {
        calls.inNewTransaction(() -> calls.call("joining", () -> "creates the table"));
        recordLaterHolders();

        assertThatThrownBy(() -> calls.inNewTransaction(() ->
                        assertThatThrownBy(() -> calls.call("joining", NEVER)).isInstanceOf(StaleTokenException.class)))
                .isInstanceOf(RollbackException.class);
    }

    @Test
    void aJobIsGuarded() throws Exception {
        calls.call("job", () -> "ran", new Object[1]);
        recordLaterHolders();

        assertThatThrownBy(() -> calls.call("job", NEVER, new Object[1])).isInstanceOf(StaleTokenException.class);
    }

    @Test
    void aDataSourceOutsideTheTransactionIsRefused() {
        assertThatThrownBy(() -> calls.call("inReports", NEVER)).hasMessageContaining("does not take part");
    }

    @Test
    void theBuildRefusesAGuardThatCannotWork() {
        assertThat(LockerExtension.problemsOf(Invalid.class))
                .anyMatch(problem -> problem.contains("cannot check a shared hold"))
                .anyMatch(problem -> problem.contains("requires guard = true"));
    }
}
