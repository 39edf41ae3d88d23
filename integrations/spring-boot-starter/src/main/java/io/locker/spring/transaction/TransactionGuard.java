package io.locker.spring.transaction;

import io.locker.api.Hold;
import io.locker.guards.jdbc.GuardTable;
import io.locker.guards.jdbc.GuardTimeoutException;
import io.locker.guards.jdbc.HoldOffers;
import io.locker.guards.jdbc.JdbcGuard;
import io.locker.guards.jdbc.MissingFloorException;
import io.locker.guards.jdbc.StaleSnapshotException;
import io.locker.guards.jdbc.Statements;
import io.locker.guards.jdbc.TableRepair;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;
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

    static final String STALE_SNAPSHOT =
            "The transaction's snapshot is older than the previous holder's commit, so the method could lose an"
                    + " update; retry the whole transaction, put @Locked on the method that begins it, or use READ"
                    + " COMMITTED instead of REPEATABLE READ.";

    private final ListableBeanFactory beans;
    private final SingletonSupplier<JdbcGuard> guard;

    /** What creates the table again, for each data source or connection factory in which the starter has done so. */
    private final Map<Object, Runnable> creations = new ConcurrentHashMap<>();

    public TransactionGuard(ListableBeanFactory beans) {
        this.beans = beans;
        guard = SingletonSupplier.of(
                () -> beans.getBeanProvider(JdbcGuard.class).getIfUnique(JdbcGuard::new));
    }

    GuardTable tableOn(Statements connection) throws SQLException {
        return new GuardTable(guard.obtain(), connection);
    }

    void noteCreation(Object source, Runnable creation) {
        creations.put(source, creation);
    }

    /** Runs a check on a connection of a source. For locks in memory, it puts back a table that the starter created. */
    void runRepairing(Object source, Statements connection, List<Hold> holds, TableRepair.Check check)
            throws SQLException {
        Runnable creation = creations.get(source);
        if (creation == null) {
            check.run();
        } else {
            new TableRepair(guard.obtain(), connection, creation).run(holds, check);
        }
    }

    /** Returns the SQL that creates the table as a field of a message, or nothing for an unsupported database. */
    String scriptField(Statements connection) {
        try {
            return " script=\""
                    + tableOn(connection).script().replace('\n', ' ').strip() + '"';
        } catch (SQLException unsupported) {
            return "";
        }
    }

    /** Checks the holds of a call, and waits at most for the rest of its wait time, which is null if it has none. */
    public void check(List<Hold> holds, @Nullable Duration waitTime) {
        new Checks(this, holds, waitTime).run();
    }

    /** Spring ignores {@code @Transactional} in a slice such as {@code @WebMvcTest}, so nothing needs a guard. */
    boolean isTestWithoutTransactions() {
        return beans.containsBean(TEST_MARKER)
                && BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, TransactionManager.class).length == 0;
    }

    /** A missing table or privilege has SQLSTATE class 42. SQLite and the guard itself report no state. */
    String describe(SQLException failure, Statements connection, List<Hold> holds) {
        String state = failure.getSQLState();
        String why = " why=" + failure.getMessage();
        if (failure instanceof MissingFloorException) {
            return "@Locked(guard = true) cannot check the token, because the guard's table has lost its floor row; if"
                    + " tests empty all tables, leave the table out. To restore the row, run the script while no lock"
                    + " is held." + names(holds) + scriptField(connection) + why;
        }
        if (state != null && !state.matches("(42|3F).*")) {
            return "@Locked(guard = true) cannot check the token." + names(holds) + why;
        }
        return "@Locked(guard = true) cannot use the guard's table in the transaction's database; create it in a"
                + " migration, and grant select, insert and update on it." + names(holds) + scriptField(connection)
                + why;
    }

    static String names(List<Hold> holds) {
        return " names=" + holds.stream().map(Hold::name).toList();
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
                        "@Locked(guard = true) needs a JPA or JDBC transaction; add @Transactional." + names(holds));
            }
        }

        private boolean checkIfInTransaction(Object source, Connection connection) {
            try {
                if (connection.getAutoCommit()) {
                    return false;
                }
                owner.runRepairing(
                        source,
                        Statements.of(connection),
                        holds,
                        () -> owner.guard.obtain().checkWithSnapshot(connection, new HoldOffers(holds, waitTime)));
                return true;
            } catch (GuardTimeoutException e) {
                throw new CannotAcquireLockException(e.getMessage(), e);
            } catch (StaleSnapshotException e) {
                throw new OptimisticLockingFailureException(STALE_SNAPSHOT + names(holds), e);
            } catch (SQLException e) {
                String task = owner.describe(e, Statements.of(connection), holds);
                DataAccessException translated = new SQLExceptionSubclassTranslator().translate(task, null, e);
                throw translated == null ? new UncategorizedSQLException(task, null, e) : translated;
            }
        }
    }
}
