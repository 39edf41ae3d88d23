package io.locker.quarkus;

import io.locker.guards.hibernate.CacheBypass;
import io.locker.internal.framework.FreshReads;
import jakarta.enterprise.context.ContextNotActiveException;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.inject.Singleton;
import jakarta.transaction.TransactionScoped;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.hibernate.engine.spi.SessionImplementor;
import org.jspecify.annotations.Nullable;

/** Keeps locked methods from reading Hibernate's second-level cache. Only the nested class needs Hibernate. */
@Singleton
final class SecondLevelCaches {
    /** Covers the present sessions of the calling thread. It is null until the first locked call. */
    private volatile @Nullable Runnable sessions;

    /** Runs the rest of a locked call. */
    @Nullable
    Object bypass(Callable<@Nullable Object> method) throws Exception {
        try (FreshReads _ = FreshReads.begin()) {
            coverSessions();
            return method.call();
        }
    }

    /** Each transaction has sessions of its own. */
    void transactionBegan(@Observes @Initialized(TransactionScoped.class) Object event) {
        if (FreshReads.areRequired()) {
            coverSessions();
        }
    }

    private void coverSessions() {
        Runnable found = sessions;
        if (found == null) {
            found = findSessions();
            sessions = found;
        }
        found.run();
    }

    private static Runnable findSessions() {
        try {
            Class.forName("org.hibernate.Session");
            return InjectedSessions.find();
        } catch (ClassNotFoundException noHibernate) {
            return () -> {};
        }
    }

    /** The session beans that need to be covered before their first event, each of which follows the transaction. */
    private static final class InjectedSessions implements Runnable {
        private final List<Session> beans = new ArrayList<>();

        static Runnable find() {
            InjectedSessions found = new InjectedSessions();
            for (Instance.Handle<Session> unit :
                    CDI.current().select(Session.class, Any.Literal.INSTANCE).handles()) {
                try {
                    SessionFactory factory = unit.get().getSessionFactory();
                    if (CacheBypass.install(factory) && CacheBypass.needsEarlySessions(factory)) {
                        found.beans.add(unit.get());
                    }
                } catch (RuntimeException e) {
                    // A persistence unit that is switched off has no cache.
                    if (!e.getClass().getName().equals("io.quarkus.arc.InactiveBeanException")) {
                        throw e;
                    }
                }
            }
            return found;
        }

        @Override
        public void run() {
            for (Session bean : beans) {
                try {
                    CacheBypass.apply(bean.unwrap(SessionImplementor.class));
                } catch (ContextNotActiveException noSession) {
                    // Without a transaction or a request, the method cannot use the bean either.
                }
            }
        }
    }
}
