package io.locker.spring;

import io.locker.api.Hold;
import io.locker.guards.jdbc.JdbcGuard;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.UncategorizedSQLException;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.support.SQLExceptionSubclassTranslator;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;

/** Checks fencing tokens with a {@link JdbcGuard}, on the connection of Spring's current transaction. */
final class TransactionGuard {
    static final boolean AVAILABLE = ClassUtils.isPresent(
            "org.springframework.jdbc.datasource.ConnectionHolder", TransactionGuard.class.getClassLoader());

    private static final Logger LOG = System.getLogger(Locked.class.getName());

    private final BeanFactory beans;
    private final SingletonSupplier<JdbcGuard> guard;

    TransactionGuard(BeanFactory beans) {
        this.beans = beans;
        guard = SingletonSupplier.of(
                () -> beans.getBeanProvider(JdbcGuard.class).getIfUnique(JdbcGuard::new));
    }

    /** Creates the table in the primary database if the application may. If not, a migration has to. */
    void createTable() {
        beans.getBeanProvider(DataSource.class).ifUnique(source -> {
            String script = "";
            try (Connection connection = source.getConnection()) {
                script = guard.obtain().script(connection).replace('\n', ' ').strip();
                guard.obtain().createTable(connection);
                if (!connection.getAutoCommit()) {
                    connection.commit();
                }
            } catch (SQLException | IllegalStateException e) {
                LOG.log(
                        Level.INFO,
                        "Locker did not create the guard's table, and assumes that a migration creates it. script=\""
                                + script
                                + "\" why=" + e);
            }
        });
    }

    void check(List<Hold> holds) {
        Checks.run(guard.obtain(), holds);
    }

    /** The part that needs spring-jdbc. */
    private static final class Checks {
        static void run(JdbcGuard guard, List<Hold> holds) {
            boolean checked = false;
            try {
                for (Object resource :
                        TransactionSynchronizationManager.getResourceMap().values()) {
                    if (resource instanceof ConnectionHolder holder
                            && holder.getConnectionHandle() != null
                            && !holder.getConnection().getAutoCommit()) {
                        for (Hold hold : holds) {
                            guard.check(holder.getConnection(), hold.name().value(), hold);
                        }
                        checked = true;
                    }
                }
            } catch (SQLException e) {
                String task = "@Locked(guard = true) cannot check the token; if the guard's table is missing, create it"
                        + " in a migration with the script that Locker logged at startup. why=" + e.getMessage();
                DataAccessException translated = new SQLExceptionSubclassTranslator().translate(task, null, e);
                throw translated == null ? new UncategorizedSQLException(task, null, e) : translated;
            }
            if (!checked) {
                throw new IllegalStateException(
                        "@Locked(guard = true) needs a JPA or JDBC transaction; add @Transactional. names="
                                + holds.stream().map(Hold::name).toList());
            }
        }
    }
}
