package io.locker.spring;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.hibernate.Hibernate;
import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.engine.spi.Status;
import org.hibernate.proxy.HibernateProxy;
import org.jspecify.annotations.Nullable;

/** The entities of a Hibernate session. JPA cannot list them, so this class uses Hibernate's SPI. */
final class SessionEntities {
    private final SessionImplementor session;
    private final Map<String, List<Attribute>> attributes = new HashMap<>();

    SessionEntities(SessionImplementor session) {
        this.session = session;
    }

    static Set<Object> newIdentitySet() {
        return Collections.newSetFromMap(new IdentityHashMap<>());
    }

    SessionImplementor session() {
        return session;
    }

    List<LoadedEntity> all() {
        List<LoadedEntity> all = new ArrayList<>();
        for (var each : session.getPersistenceContext().reentrantSafeEntityEntries()) {
            LoadedEntity entity = wrap(each.getKey(), each.getValue());
            if (entity != null) {
                all.add(entity);
            }
        }
        return all;
    }

    /** Returns the entity that an object is or stands for, or null if the session has not loaded such an entity. */
    @Nullable
    LoadedEntity find(@Nullable Object object) {
        Object instance = object;
        if (object instanceof HibernateProxy proxy) {
            var target = proxy.getHibernateLazyInitializer();
            instance = target.isUninitialized()
                    ? byId(target.getEntityName(), target.getInternalIdentifier())
                    : Hibernate.unproxy(proxy);
        }
        return instance == null
                ? null
                : wrap(instance, session.getPersistenceContext().getEntry(instance));
    }

    @Nullable
    Object byId(String entityName, Object id) {
        var persister = session.getFactory().getMappingMetamodel().getEntityDescriptor(entityName);
        return session.getPersistenceContext().getEntity(session.generateEntityKey(id, persister));
    }

    private @Nullable LoadedEntity wrap(Object instance, @Nullable EntityEntry entry) {
        if (entry == null
                || !(entry.getStatus() == Status.MANAGED
                        || entry.getStatus() == Status.READ_ONLY
                        || entry.getStatus() == Status.DELETED)
                || !Hibernate.isInitialized(instance)) {
            return null;
        }
        var persister = entry.getPersister();
        return new LoadedEntity(
                session,
                instance,
                entry,
                attributes.computeIfAbsent(persister.getEntityName(), name -> Attribute.of(persister, session)));
    }
}
