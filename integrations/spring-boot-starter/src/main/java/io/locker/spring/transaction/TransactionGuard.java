package io.locker.spring.transaction;

import io.locker.api.Hold;
import io.locker.guards.jdbc.AnnotationGuard;
import io.locker.guards.jdbc.GuardTimeoutException;
import io.locker.guards.jdbc.JdbcGuard;
import io.locker.guards.jdbc.StaleSnapshotException;
import io.locker.guards.jdbc.Statements;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.core.env.Environment;
import org.springframework.dao.CannotAcquireLockException;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.jdbc.UncategorizedSQLException;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.support.SQLExceptionSubclassTranslator;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;

/** Checks fencing tokens and the snapshot with a {@link JdbcGuard}, on the connection of the current transaction. */
public final class TransactionGuard {
    /** The name of a bean that only the contexts of Spring's test framework have. */
    public static final String TEST_MARKER = "lockerTestContextMarker";

    public static final boolean AVAILABLE = ClassUtils.isPresent(
            "org.springframework.jdbc.datasource.ConnectionHolder", TransactionGuard.class.getClassLoader());

    public static final boolean HAS_R2DBC = ClassUtils.isPresent(
            "org.springframework.r2dbc.connection.ConnectionHolder", TransactionGuard.class.getClassLoader());

    private final ListableBeanFactory beans;
    private final AnnotationGuard guard;

    public TransactionGuard(ListableBeanFactory beans) {
        this.beans = beans;
        guard = new AnnotationGuard(SingletonSupplier.of(() -> guardOf(beans))::obtain);
    }

    private static JdbcGuard guardOf(ListableBeanFactory beans) {
        JdbcGuard guard = beans.getBeanProvider(JdbcGuard.class).getIfUnique(JdbcGuard::new);
        Environment properties = beans.getBeanProvider(Environment.class).getIfUnique();
        return properties == null || properties.getProperty("locker.end-frozen-transactions", Boolean.class, true)
                ? guard
                : guard.withEndingFrozenTransactions(false);
    }

    AnnotationGuard shared() {
        return guard;
    }

    /** Checks the holds of a call, and waits at most for the rest of its wait time, which is null if it has none. */
    public void check(List<Hold> holds, @Nullable Duration waitTime) {
        new Checks(this, holds, waitTime).run();
    }

    /** Spring ignores {@code @Transactional} in a slice such as {@code @WebMvcTest}, so nothing needs a guard. */
    public boolean isTestWithoutTransactions() {
        return beans.containsBean(TEST_MARKER)
                && BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, TransactionManager.class).length == 0;
    }

    /** The part that needs spring-jdbc. */
    private record Checks(
            TransactionGuard owner,
            List<Hold> holds,
            @Nullable Duration waitTime) {
        void run() {
            boolean checked = false;
            for (Map.Entry<Object, Object> resource :
                    TransactionSynchronizationManager.getResourceMap().entrySet()) {
                if (resource.getValue() instanceof ConnectionHolder holder && holder.getConnectionHandle() != null) {
                    checked |= checkIfInTransaction(resource.getKey(), holder.getConnection());
                }
            }
            if (!checked && !owner.isTestWithoutTransactions()) {
                throw new IllegalStateException(
                        "@Locked(guard = true) needs a JPA or JDBC transaction; add @Transactional."
                                + AnnotationGuard.names(holds));
            }
        }

        private boolean checkIfInTransaction(Object source, Connection connection) {
            try {
                return owner.guard.checkIfInTransaction(source, connection, holds, waitTime);
            } catch (GuardTimeoutException e) {
                throw new CannotAcquireLockException(e.getMessage(), e);
            } catch (StaleSnapshotException e) {
                throw new OptimisticLockingFailureException(
                        AnnotationGuard.STALE_SNAPSHOT + AnnotationGuard.names(holds), e);
            } catch (SQLException e) {
                String task = owner.guard.describe(e, Statements.of(connection), holds);
                DataAccessException translated = new SQLExceptionSubclassTranslator().translate(task, null, e);
                throw translated == null ? new UncategorizedSQLException(task, null, e) : translated;
            }
        }
    }
}
