package io.locker.guards.hibernate;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.internal.framework.FreshReads;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.WeakHashMap;
import org.hibernate.CacheMode;
import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.hibernate.cache.spi.entry.CacheEntry;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.event.service.spi.EventListenerRegistry;
import org.hibernate.event.spi.EventType;
import org.hibernate.event.spi.InitializeCollectionEvent;
import org.hibernate.event.spi.LoadEvent;
import org.hibernate.event.spi.LoadEventListener;
import org.hibernate.event.spi.PostLoadEvent;
import org.hibernate.persister.entity.EntityPersister;
import org.jspecify.annotations.Nullable;

/**
 * Keeps Hibernate from reading its second-level cache while a thread needs {@link FreshReads}.
 *
 * <p>A session's cache mode loses only its reads, so writes keep the cache up to date as usual. Hibernate does not
 * replace an entry with what it has loaded, so an entry that the database has proved outdated is evicted.
 */
@org.jetbrains.annotations.ApiStatus.Internal
public final class CacheBypass {
    @GuardedBy("CacheBypass.class")
    private static final Set<EventListenerRegistry> REGISTRIES = Collections.newSetFromMap(new WeakHashMap<>());

    private CacheBypass() {}

    /**
     * Makes each session of a factory bypass the cache from its first load or transactional query under a lock.
     * Repeating this has no effect.
     *
     * @param factory any factory
     * @return whether the factory has a cache
     */
    public static synchronized boolean install(SessionFactory factory) {
        SessionFactoryImplementor own = factory.unwrap(SessionFactoryImplementor.class);
        if (!own.getSessionFactoryOptions().isSecondLevelCacheEnabled()
                && !own.getSessionFactoryOptions().isQueryCacheEnabled()) {
            return false;
        }
        EventListenerRegistry registry = own.getEventEngine().getListenerRegistry();
        if (REGISTRIES.add(registry)) {
            registry.getEventListenerGroup(EventType.AUTO_FLUSH).prependListener(event -> apply(event.getSession()));
            registry.getEventListenerGroup(EventType.LOAD).prependListener(new BeforeLoad());
            registry.getEventListenerGroup(EventType.LOAD).appendListener(CacheBypass::evictIfDeleted);
            registry.getEventListenerGroup(EventType.POST_LOAD).prependListener(CacheBypass::evictIfOutdated);
            registry.getEventListenerGroup(EventType.INIT_COLLECTION).prependListener(CacheBypass::beforeFetch);
        }
        return true;
    }

    /**
     * Returns whether a session is worth opening only to {@link #apply} the bypass to it.
     *
     * @param factory the factory of the session
     * @return false if no entity is cached, or if the method may have yet to choose the session's tenant
     */
    public static boolean needsEarlySessions(SessionFactory factory) {
        SessionFactoryImplementor own = factory.unwrap(SessionFactoryImplementor.class);
        List<EntityPersister> types = new ArrayList<>();
        own.getMappingMetamodel().forEachEntityDescriptor(types::add);
        return own.getCurrentTenantIdentifierResolver() == null
                && types.stream().anyMatch(EntityPersister::canReadFromCache);
    }

    private static final class BeforeLoad implements LoadEventListener {
        @Override
        public void onLoad(LoadEvent event, LoadType type) {
            apply(event.getSession());
        }
    }

    /**
     * Makes a session bypass the cache for as long as the calling thread needs fresh reads. This also covers the
     * operations that fire no event, such as the load of several ids.
     *
     * @param session an open session of the calling thread
     */
    public static void apply(Session session) {
        if (FreshReads.areRequired() && session.getCacheMode().isGetEnabled()) {
            FreshReads.undoAtEnd(session, new ModeChange(session, session.getCacheMode()));
            session.setCacheMode(withoutReads(session.getCacheMode()));
        }
    }

    private static CacheMode withoutReads(CacheMode mode) {
        return mode.isPutEnabled() ? CacheMode.PUT : CacheMode.IGNORE;
    }

    private record ModeChange(Session session, CacheMode before) implements FreshReads.Change {
        @Override
        public boolean isInEffect() {
            return session.isOpen();
        }

        /** A mode that the method has set itself stays. */
        @Override
        public void undo() {
            if (session.getCacheMode() == withoutReads(before)) {
                session.setCacheMode(before);
            }
        }
    }

    private static void beforeFetch(InitializeCollectionEvent event) {
        if (FreshReads.areRequired()) {
            SessionImplementor session = event.getSession();
            apply(session);
            String role = event.getCollection().getRole();
            Object key = event.getCollection().getKey();
            var type = session.getFactory().getMappingMetamodel().getCollectionDescriptor(role);
            if (type.hasCache() && key != null) {
                var cache = type.getCacheAccessStrategy();
                Object cacheKey =
                        cache.generateCacheKey(key, type, session.getFactory(), session.getTenantIdentifier());
                if (cache.get(session, cacheKey) != null) {
                    cache.evict(cacheKey);
                }
            }
        }
    }

    private static void evictIfDeleted(LoadEvent event, LoadEventListener.LoadType load) {
        if (FreshReads.areRequired() && event.getResult() == null && LoadEventListener.GET.equals(load)) {
            SessionImplementor session = event.getSession();
            EntityPersister type =
                    session.getFactory().getMappingMetamodel().findEntityDescriptor(event.getEntityClassName());
            if (type != null) {
                evictUnlessEqual(session, type, event.getEntityId(), null);
            }
        }
    }

    private static void evictIfOutdated(PostLoadEvent event) {
        if (FreshReads.areRequired()) {
            evictUnlessEqual(event.getSession(), event.getPersister(), event.getId(), event.getEntity());
        }
    }

    /** An entry in a format that cannot be compared counts as different. */
    private static void evictUnlessEqual(
            SessionImplementor session, EntityPersister type, Object id, @Nullable Object entity) {
        if (!type.canReadFromCache()) {
            return;
        }
        var cache = type.getCacheAccessStrategy();
        Object key = cache.generateCacheKey(id, type, session.getFactory(), session.getTenantIdentifier());
        Object cached = cache.get(session, key);
        if (cached != null && (entity == null || !hasStateOf(cached, entity, type, session))) {
            cache.evict(key);
        }
    }

    private static boolean hasStateOf(Object cached, Object entity, EntityPersister type, SessionImplementor session) {
        if (!(cached instanceof CacheEntry entry)) {
            return false;
        }
        return entry.isReferenceEntry()
                || Objects.deepEquals(
                        entry.getDisassembledState(),
                        type.buildCacheEntry(entity, type.getValues(entity), entry.getVersion(), session)
                                .getDisassembledState());
    }
}
