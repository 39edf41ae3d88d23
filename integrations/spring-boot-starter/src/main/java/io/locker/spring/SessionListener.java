package io.locker.spring;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.event.service.spi.EventListenerRegistry;
import org.hibernate.event.spi.AutoFlushEvent;
import org.hibernate.event.spi.AutoFlushEventListener;
import org.hibernate.event.spi.EventType;
import org.hibernate.event.spi.FlushEvent;
import org.hibernate.event.spi.FlushEventListener;
import org.hibernate.event.spi.InitializeCollectionEvent;
import org.hibernate.event.spi.InitializeCollectionEventListener;
import org.hibernate.event.spi.LoadEvent;
import org.hibernate.event.spi.LoadEventListener;

/**
 * Tells an {@link EntityScope} what its session loads, and when it flushes. Hibernate has listeners only for a whole
 * session factory, so this one is added when a scope first needs it, and ignores all other sessions.
 */
final class SessionListener
        implements LoadEventListener, InitializeCollectionEventListener, FlushEventListener, AutoFlushEventListener {
    private static final SessionListener INSTANCE = new SessionListener();
    private static final Set<EventListenerRegistry> REGISTRIES = Collections.newSetFromMap(new WeakHashMap<>());

    /** The scopes of the nested calls in each session, innermost first. */
    private static final Map<SessionImplementor, List<EntityScope>> SCOPES = new ConcurrentHashMap<>();

    private SessionListener() {}

    /** Starts to pass the session's events to the scope, and returns the action that stops it. */
    static Runnable listen(SessionImplementor session, EntityScope scope) {
        register(session.getFactory().getEventEngine().getListenerRegistry());
        List<EntityScope> outer = scopesOf(session);
        SCOPES.put(session, Stream.concat(Stream.of(scope), outer.stream()).toList());
        return () -> SCOPES.compute(session, (same, scopes) -> outer.isEmpty() ? null : outer);
    }

    private static synchronized void register(EventListenerRegistry registry) {
        if (REGISTRIES.add(registry)) {
            registry.getEventListenerGroup(EventType.LOAD).appendListener(INSTANCE);
            registry.getEventListenerGroup(EventType.INIT_COLLECTION).appendListener(INSTANCE);
            registry.getEventListenerGroup(EventType.FLUSH).prependListener(INSTANCE);
            registry.getEventListenerGroup(EventType.AUTO_FLUSH).prependListener(INSTANCE);
        }
    }

    private static List<EntityScope> scopesOf(SessionImplementor session) {
        return SCOPES.getOrDefault(session, List.of());
    }

    @Override
    public void onLoad(LoadEvent event, LoadType type) {
        List<EntityScope> scopes = scopesOf(event.getSession());
        // The other types are Hibernate's own look-ups, as while it reports a version conflict.
        if (scopes.isEmpty() || !(GET.equals(type) || LOAD.equals(type) || IMMEDIATE_LOAD.equals(type))) {
            return;
        }
        scopes.get(0).use(event.getResult());
        if (GET.equals(type) && scopes.get(0).isGone(event.getResult())) {
            event.setResult(null);
        }
    }

    @Override
    public void onInitializeCollection(InitializeCollectionEvent event) {
        List<EntityScope> scopes = scopesOf(event.getSession());
        if (!scopes.isEmpty()) {
            scopes.get(0).use(event.getCollection());
        }
    }

    @Override
    public void onFlush(FlushEvent event) {
        scopesOf(event.getSession()).forEach(EntityScope::beforeFlush);
    }

    @Override
    public void onAutoFlush(AutoFlushEvent event) {
        scopesOf(event.getSession()).forEach(EntityScope::beforeFlush);
    }
}
