package io.locker.spring;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.hibernate.engine.spi.SessionImplementor;
import org.jspecify.annotations.Nullable;
import org.springframework.orm.jpa.EntityManagerFactoryInfo;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/**
 * The JPA persistence contexts that open-in-view or a transaction has bound to the calling thread. Only the nested
 * class {@link Bound} needs JPA.
 */
final class PersistenceContexts {
    private static final Logger LOG = System.getLogger(Locked.class.getName());
    private static final boolean HAS_JPA = isPresent("org.springframework.orm.jpa.EntityManagerHolder")
            && isPresent("jakarta.persistence.EntityManager");
    private static final boolean HAS_HIBERNATE = isPresent("org.hibernate.Session");
    private static final AtomicBoolean WARNED = new AtomicBoolean();

    /** One persistence context during one run of a {@link Locked} method. The methods are called in this order. */
    interface Scope {
        /** Starts to watch the context, and refreshes the entities in the arguments. */
        void enter(Object[] arguments);

        /** Throws if the method's unflushed changes would lose an update. */
        void checkWrites();

        /** Stops watching the context. */
        void exit();

        /** Restores the caller's optimistic locks, after the method's own transaction has ended. */
        void giveBack(@Nullable Object result, boolean succeeded);
    }

    private PersistenceContexts() {}

    private static boolean isPresent(String className) {
        return ClassUtils.isPresent(className, PersistenceContexts.class.getClassLoader());
    }

    /** Returns a scope for each context that may contain something older than the lock. */
    static List<Scope> scopes(boolean olderTransaction) {
        List<Scope> scopes = new ArrayList<>();
        for (Bound context : bound()) {
            if (context.isHibernate()) {
                EntityScope.of(context.holder, olderTransaction).ifPresent(scopes::add);
            } else if (!WARNED.getAndSet(true)) {
                LOG.log(
                        Level.WARNING,
                        "@Locked can reload entities only with Hibernate. Manually refresh entities that were"
                                + " loaded before the lock was acquired, and set refresh = false.");
            }
        }
        return scopes;
    }

    /** Returns whether a context of the thread occupies a connection. */
    static boolean isConnected() {
        return bound().stream().anyMatch(context -> context.isHibernate() && context.isConnected());
    }

    /** Returns the connections that open-in-view keeps between transactions to their pools. */
    static void returnIdleConnections() {
        bound().stream().filter(Bound::isHibernate).forEach(Bound::returnIdleConnection);
    }

    /** Lets each context take its connection now, if it would get the same kind of connection later. */
    static void connect() {
        bound().stream()
                .filter(context -> context.isHibernate() && context.usesPlainPool())
                .forEach(Bound::connect);
    }

    private static List<Bound> bound() {
        return HAS_JPA ? Bound.all() : List.of();
    }

    private static final class Bound {
        private final Object factory;
        private final EntityManagerHolder holder;

        private Bound(Object factory, EntityManagerHolder holder) {
            this.factory = factory;
            this.holder = holder;
        }

        static List<Bound> all() {
            List<Bound> all = new ArrayList<>();
            TransactionSynchronizationManager.getResourceMap().forEach((key, resource) -> {
                if (resource instanceof EntityManagerHolder holder && isOpen(holder)) {
                    all.add(new Bound(key, holder));
                }
            });
            return all;
        }

        private static boolean isOpen(EntityManagerHolder holder) {
            try {
                return holder.getEntityManager().isOpen();
            } catch (IllegalStateException holdsOnlyAStatelessSession) {
                return false;
            }
        }

        boolean isHibernate() {
            return HAS_HIBERNATE && holder.getEntityManager().getDelegate() instanceof SessionImplementor;
        }

        private SessionImplementor session() {
            return (SessionImplementor) holder.getEntityManager().getDelegate();
        }

        boolean isConnected() {
            return session().getJdbcCoordinator().getLogicalConnection().isPhysicallyConnected();
        }

        void returnIdleConnection() {
            var connection = session().getJdbcCoordinator().getLogicalConnection();
            if (!session().isTransactionInProgress()
                    && connection.isPhysicallyConnected()
                    && !connection.getResourceRegistry().hasRegisteredResources()) {
                var unused = connection.manualDisconnect();
            }
        }

        /** Any other data source may choose the database by what the method does first. */
        boolean usesPlainPool() {
            DataSource source = factory instanceof EntityManagerFactoryInfo info ? info.getDataSource() : null;
            return source != null && source.getClass().getName().equals("com.zaxxer.hikari.HikariDataSource");
        }

        void connect() {
            session().doWork(connection -> {});
        }
    }
}
