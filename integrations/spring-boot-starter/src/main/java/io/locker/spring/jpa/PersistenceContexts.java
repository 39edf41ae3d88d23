package io.locker.spring.jpa;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import javax.sql.DataSource;
import org.hibernate.engine.spi.SessionImplementor;
import org.springframework.orm.jpa.EntityManagerFactoryInfo;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/**
 * The JPA persistence contexts that open-in-view or a transaction has bound to the calling thread. Only the nested
 * class {@link Bound} needs JPA.
 */
public final class PersistenceContexts {
    private static final boolean HAS_JPA = isPresent("org.springframework.orm.jpa.EntityManagerHolder")
            && isPresent("jakarta.persistence.EntityManager");
    public static final boolean HAS_HIBERNATE = HAS_JPA && isPresent("org.hibernate.Session");

    private PersistenceContexts() {}

    private static boolean isPresent(String className) {
        return ClassUtils.isPresent(className, PersistenceContexts.class.getClassLoader());
    }

    static Set<Object> newIdentitySet() {
        return Collections.newSetFromMap(new IdentityHashMap<>());
    }

    /** Returns the entities and the fetched collections that the thread's contexts contain now. */
    public static Set<Object> contents() {
        Set<Object> contents = newIdentitySet();
        bound().stream().filter(Bound::isHibernate).forEach(context -> context.addContentsTo(contents));
        return contents;
    }

    static void forEachSession(BiConsumer<EntityManagerHolder, SessionImplementor> action) {
        bound().stream()
                .filter(Bound::isHibernate)
                .forEach(context -> action.accept(context.holder, context.session()));
    }

    static boolean hasOtherProvider() {
        return !bound().stream().allMatch(Bound::isHibernate);
    }

    /** Returns whether a context of the thread occupies a connection. */
    public static boolean isConnected() {
        return bound().stream().anyMatch(context -> context.isHibernate() && context.isConnected());
    }

    /** Returns the connections that open-in-view keeps between transactions to their pools. */
    public static void returnIdleConnections() {
        bound().stream().filter(Bound::isHibernate).forEach(Bound::returnIdleConnection);
    }

    /** Lets each context take its connection now, if it would get the same kind of connection later. */
    public static void connect() {
        bound().stream()
                .filter(context -> context.isHibernate() && context.usesPlainPool())
                .forEach(Bound::connect);
    }

    private static List<Bound> bound() {
        return HAS_JPA ? Bound.all() : List.of();
    }

    private record Bound(Object factory, EntityManagerHolder holder) {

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

        void addContentsTo(Set<Object> contents) {
            var context = session().getPersistenceContext();
            for (var each : context.reentrantSafeEntityEntries()) {
                contents.add(each.getKey());
            }
            context.forEachCollectionEntry(
                    (collection, entry) -> {
                        if (collection.wasInitialized() && entry.getLoadedPersister() != null) {
                            contents.add(collection);
                        }
                    },
                    false);
        }

        boolean isConnected() {
            return session().getJdbcCoordinator().getLogicalConnection().isPhysicallyConnected();
        }

        void returnIdleConnection() {
            var connection = session().getJdbcCoordinator().getLogicalConnection();
            if (!session().isTransactionInProgress()
                    && connection.isPhysicallyConnected()
                    && !connection.getResourceRegistry().hasRegisteredResources()) {
                connection.manualDisconnect();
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
