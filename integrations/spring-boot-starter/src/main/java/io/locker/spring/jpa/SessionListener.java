package io.locker.spring.jpa;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.OptimisticLockException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.event.service.spi.EventListenerRegistry;
import org.hibernate.event.spi.EventType;
import org.hibernate.event.spi.LoadEvent;
import org.hibernate.event.spi.LoadEventListener;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.orm.jpa.EntityManagerFactoryInfo;

/**
 * Passes Hibernate's events to the locked calls of the thread. Hibernate has listeners only for a whole session
 * factory, so this one is added when a call first needs it, and ignores all other threads.
 */
final class SessionListener {
    @GuardedBy("SessionListener.class")
    private static final Set<EventListenerRegistry> REGISTRIES = Collections.newSetFromMap(new WeakHashMap<>());

    /** The scopes of the innermost call, and those of the calls around it. */
    private static final ScopedValue<Watched> CALLS = ScopedValue.newInstance();

    private record Watched(List<EntityScope> scopes) {}

    private SessionListener() {}

    static @Nullable Object watch(EntityRules rules, EntityRules.Call call, Object[] arguments, EntityRules.Work work)
            throws Throwable {
        List<EntityScope> own = new ArrayList<>();
        List<Runnable> unwrap = new ArrayList<>();
        try {
            PersistenceContexts.forEachSession((holder, session) -> {
                EntityScope scope = new EntityScope(session, rules, call, arguments);
                if (scope.isNeeded()) {
                    register(session.getFactory());
                    unwrap.add(QueryObserver.observe(holder, session, rules));
                    own.add(scope);
                }
            });
            Watched watched = new Watched(Stream.concat(scopes(), own.stream()).toList());
            return ScopedValue.where(CALLS, watched).<@Nullable Object, Throwable>call(() -> {
                scopes().forEach(scope -> scope.use(arguments));
                return runAndCheck(work, own);
            });
        } finally {
            unwrap.forEach(Runnable::run);
        }
    }

    private static @Nullable Object runAndCheck(EntityRules.Work work, List<EntityScope> scopes) throws Throwable {
        Runnable check = () -> scopes.forEach(scope -> scope.checkWrites(OptimisticLockingFailureException::new));
        Object result;
        try {
            result = work.run();
        } catch (Exception failure) {
            try {
                check.run(); // the transaction may still commit, as after a checked exception
            } catch (RuntimeException lostUpdate) {
                failure.addSuppressed(lostUpdate);
            }
            throw failure;
        }
        check.run();
        return result;
    }

    private static Stream<EntityScope> scopes() {
        return CALLS.isBound() ? CALLS.get().scopes().stream() : Stream.empty();
    }

    static void tell(SessionImplementor session, Consumer<EntityScope> event) {
        scopes().filter(scope -> scope.watches(session)).forEach(event);
    }

    static void trackWrites(ConfigurableListableBeanFactory beans) {
        forEachFactory(beans, WrittenStates::track);
    }

    private static void forEachFactory(
            ConfigurableListableBeanFactory beans, Consumer<SessionFactoryImplementor> action) {
        for (String name : beans.getBeanNamesForType(EntityManagerFactory.class, false, false)) {
            if (beans.containsSingleton(name)
                    && !beans.isCurrentlyInCreation(name)
                    && beans.getBean(name) instanceof EntityManagerFactoryInfo info
                    && info.getNativeEntityManagerFactory() instanceof SessionFactoryImplementor factory) {
                action.accept(factory);
            }
        }
    }

    private static synchronized void register(SessionFactoryImplementor factory) {
        EventListenerRegistry registry = factory.getEventEngine().getListenerRegistry();
        if (REGISTRIES.add(registry)) {
            WrittenStates.track(factory);
            // Spring would not translate its own exception during a commit.
            Consumer<EntityScope> check = scope -> scope.checkWrites(OptimisticLockException::new);
            registry.getEventListenerGroup(EventType.FLUSH).prependListener(event -> tell(event.getSession(), check));
            registry.getEventListenerGroup(EventType.AUTO_FLUSH)
                    .prependListener(event -> tell(event.getSession(), check));
            registry.getEventListenerGroup(EventType.LOAD).appendListener(SessionListener::onLoad);
            registry.getEventListenerGroup(EventType.INIT_COLLECTION)
                    .appendListener(event -> tell(event.getSession(), scope -> scope.use(event.getCollection())));
            registry.getEventListenerGroup(EventType.PRE_UPDATE).appendListener(event -> {
                scopes().forEach(scope -> scope.beforeUpdate(event.getEntity()));
                return false;
            });
        }
    }

    private static void onLoad(LoadEvent event, LoadEventListener.LoadType type) {
        boolean find = LoadEventListener.GET.equals(type);
        // The other types are Hibernate's own look-ups, as while it reports a version conflict.
        if (find || LoadEventListener.LOAD.equals(type) || LoadEventListener.IMMEDIATE_LOAD.equals(type)) {
            tell(event.getSession(), scope -> {
                scope.use(event.getResult());
                if (find && scope.isGone(event.getResult())) {
                    event.setResult(null);
                }
            });
        }
    }
}
