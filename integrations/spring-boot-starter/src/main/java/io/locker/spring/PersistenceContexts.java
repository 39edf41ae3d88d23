package io.locker.spring;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/** The JPA persistence contexts that open-in-view or a transaction has bound to the calling thread. */
final class PersistenceContexts {
    private static final Logger LOG = System.getLogger(Locked.class.getName());
    private static final boolean HAS_JPA = isPresent("org.springframework.orm.jpa.EntityManagerHolder")
            && isPresent("jakarta.persistence.EntityManager");
    private static final boolean HAS_HIBERNATE = isPresent("org.hibernate.Session");
    private static final AtomicBoolean WARNED = new AtomicBoolean();

    private PersistenceContexts() {}

    private static boolean isPresent(String className) {
        return ClassUtils.isPresent(className, PersistenceContexts.class.getClassLoader());
    }

    /** Reloads the entities that were loaded before the lock was granted. */
    static void refresh() {
        forEach(context -> context.refresh());
    }

    /**
     * Returns the connections that open-in-view keeps between transactions. Otherwise the waiters of a lock could
     * occupy the whole pool, while its holder waits for a connection.
     */
    static void releaseIdleConnections() {
        forEach(context -> context.releaseIdleConnection());
    }

    private static void forEach(Consumer<HibernateContext> action) {
        if (!HAS_JPA) {
            return;
        }
        for (Object resource :
                List.copyOf(TransactionSynchronizationManager.getResourceMap().values())) {
            if (resource instanceof EntityManagerHolder holder
                    && holder.getEntityManager().isOpen()) {
                HibernateContext context = HAS_HIBERNATE ? HibernateContext.of(holder.getEntityManager()) : null;
                if (context != null) {
                    action.accept(context);
                } else if (!WARNED.getAndSet(true)) {
                    LOG.log(
                            Level.WARNING,
                            "@Locked can reload entities only with Hibernate. Manually refresh entities that were"
                                    + " loaded before the lock was acquired, and set refresh = false.");
                }
            }
        }
    }
}
