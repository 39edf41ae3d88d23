package io.locker.quarkus;

import io.locker.api.Hold;
import io.locker.guards.jdbc.AnnotationGuard;
import io.locker.guards.jdbc.AnnotationGuard.Database;
import io.locker.guards.jdbc.GuardTimeoutException;
import io.locker.guards.jdbc.JdbcGuard;
import io.locker.guards.jdbc.StaleSnapshotException;
import io.locker.guards.jdbc.Statements;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Default;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.literal.NamedLiteral;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.transaction.InvalidTransactionException;
import jakarta.transaction.Status;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.TransactionalException;
import java.lang.System.Logger;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Checks fencing tokens with a {@link JdbcGuard} in the thread's JTA transaction. The pool enlists the guard's
 * connection, and gives the same one to the application for the rest of that transaction.
 *
 * <p>A data source is given by its name. The empty name stands for the default one, or for the only one.
 */
@Singleton
final class TransactionGuard {
    private static final Logger LOG = System.getLogger(Locked.class.getName());

    private final Map<String, DataSource> selected = new ConcurrentHashMap<>();
    private final Set<String> prepared = ConcurrentHashMap.newKeySet();
    private final Function<String, DataSource> dataSources;
    private final AnnotationGuard guard;

    /** Null if the application has none. */
    private final @Nullable TransactionManager manager;

    @Inject
    TransactionGuard(
            @Any Instance<DataSource> dataSources,
            Instance<TransactionManager> manager,
            Instance<JdbcGuard> guard,
            Settings settings) {
        this(
                name -> select(dataSources, name),
                manager.isUnsatisfied() ? null : manager.get(),
                new AnnotationGuard(guardOf(guard, settings.endsFrozenTransactions())));
    }

    TransactionGuard(
            Function<String, DataSource> dataSources, @Nullable TransactionManager manager, AnnotationGuard guard) {
        this.dataSources = name -> selected.computeIfAbsent(name, dataSources);
        this.manager = manager;
        this.guard = guard;
    }

    private static Supplier<JdbcGuard> guardOf(Instance<JdbcGuard> bean, boolean endsFrozenTransactions) {
        Supplier<JdbcGuard> guard;
        if (bean.isUnsatisfied()) {
            JdbcGuard standard = new JdbcGuard();
            guard = () -> standard;
        } else {
            guard = bean::get;
        }
        return endsFrozenTransactions ? guard : () -> guard.get().withEndingFrozenTransactions(false);
    }

    private static DataSource select(Instance<DataSource> all, String name) {
        Instance<DataSource> chosen = !name.isEmpty()
                ? all.select(NamedLiteral.of(name))
                : all.isResolvable() ? all : all.select(Default.Literal.INSTANCE);
        if (!chosen.isResolvable()) {
            throw new IllegalStateException(
                    "The guard needs the data source of the method's transaction; configure it, or name it in the"
                            + " attribute dataSource. name=" + (name.isEmpty() ? "<default>" : name));
        }
        return chosen.get();
    }

    /**
     * Creates the guard's table outside the caller's transaction, unless an earlier call has reached the database. Call
     * it before the guarded transaction begins, so that the thread needs only one connection at a time.
     */
    void prepare(String dataSource) {
        if (manager == null || prepared.contains(dataSource)) {
            return;
        }
        DataSource source = dataSources.apply(dataSource);
        Database database = use -> lendOutsideTransaction(manager, source, connection -> {
            try {
                use.accept(connection);
            } finally {
                prepared.add(dataSource);
            }
        });
        guard.tryToCreateTable(source, database, LOG);
    }

    private static void lendOutsideTransaction(TransactionManager manager, DataSource source, AnnotationGuard.Use use)
            throws SQLException {
        try {
            Transaction callers = manager.suspend();
            try {
                Database.of(source).lend(use);
            } finally {
                if (callers != null) {
                    manager.resume(callers);
                }
            }
        } catch (SystemException | InvalidTransactionException e) {
            throw new SQLException("The guard cannot suspend and resume the caller's transaction.", e);
        }
    }

    /**
     * Checks holds in the thread's transaction. After a failure, that transaction cannot commit, whatever the caller
     * catches and whatever {@code dontRollbackOn} says.
     *
     * @param waitTime what is left of the call's wait time; null for the wait time with which the holds were acquired
     */
    void check(String dataSource, List<Hold> holds, @Nullable Duration waitTime) {
        try {
            if (manager == null || manager.getStatus() == Status.STATUS_NO_TRANSACTION) {
                throw new IllegalStateException(
                        "@Locked(guard = true) needs a JPA or JDBC transaction; add @Transactional."
                                + AnnotationGuard.names(holds));
            }
            DataSource source = dataSources.apply(dataSource);
            boolean passed = false;
            try (Connection connection = source.getConnection()) {
                checkOn(source, connection, holds, waitTime);
                passed = true;
            } finally {
                if (!passed && manager.getStatus() == Status.STATUS_ACTIVE) {
                    manager.setRollbackOnly();
                }
            }
        } catch (SQLException | SystemException e) {
            throw new TransactionalException(
                    "The guard cannot get a connection in the method's transaction." + AnnotationGuard.names(holds)
                            + " why=" + e.getMessage(),
                    e);
        }
    }

    private void checkOn(DataSource source, Connection connection, List<Hold> holds, @Nullable Duration waitTime) {
        try {
            if (!guard.checkIfInTransaction(source, connection, holds, waitTime)) {
                throw new IllegalStateException(
                        "The guard's data source does not take part in the method's transaction; enable its"
                                + " transactions, or name another in the attribute dataSource."
                                + AnnotationGuard.names(holds));
            }
        } catch (GuardTimeoutException e) {
            throw new TransactionalException(e.getMessage(), e);
        } catch (StaleSnapshotException e) {
            throw new TransactionalException(AnnotationGuard.STALE_SNAPSHOT + AnnotationGuard.names(holds), e);
        } catch (SQLException e) {
            throw new TransactionalException(guard.describe(e, Statements.of(connection), holds), e);
        }
    }
}
