package io.locker.spring;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.hibernate.LockMode;
import org.hibernate.engine.spi.SelfDirtinessTracker;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.event.spi.EventSource;
import org.hibernate.event.spi.EventType;
import org.hibernate.event.spi.PostLoadEvent;
import org.hibernate.event.spi.PostLoadEventListener;
import org.hibernate.type.ComponentType;
import org.hibernate.type.EntityType;
import org.hibernate.type.Type;
import org.jspecify.annotations.Nullable;

/**
 * Copies another writer's changes into an entity, property by property. Hibernate's own refresh would also discard
 * unflushed changes, replace the collections and cascade.
 */
final class EntityReload {
    private final LoadedEntity entity;
    private final SessionImplementor session;
    private final RowComparison.Result result;
    private final @Nullable Object callersVersion;
    private final Map<Integer, @Nullable Object> callersValues = new HashMap<>();

    EntityReload(RowComparison.Result result) {
        this.result = result;
        entity = result.entity();
        session = entity.session();
        callersVersion = entity.entry().getVersion();
    }

    LoadedEntity entity() {
        return entity;
    }

    /** Returns whether a write of the entity would have failed without this reload. */
    boolean defeatsOptimisticLock() {
        return !entity.isReadOnly()
                && entity.hasOptimisticLock()
                && (entity.versionProperty() < 0 || differs(entity.versionProperty()));
    }

    private boolean differs(int property) {
        return result.differing().stream().anyMatch(column -> column.property() == property);
    }

    /** Returns whether the reload would overwrite an unflushed change, or let one pass the optimistic lock. */
    boolean conflictsWithChanges() {
        List<Attribute> changed = entity.changedColumns();
        return defeatsOptimisticLock()
                ? !changed.isEmpty() || !entity.changedCollections().isEmpty()
                : changed.stream().anyMatch(column -> differs(column.property()));
    }

    void apply() {
        Object[] values = entity.values();
        Object[] loaded = entity.loadedValues();
        Map<Integer, @Nullable Object> fresh = new HashMap<>();
        result.differing().stream().map(Attribute::property).distinct().forEach(at -> {
            callersValues.put(at, loaded[at]);
            fresh.put(at, build("e." + entity.persister().getPropertyNames()[at], typeOf(at), values[at]));
        });
        if (fresh.containsKey(entity.versionProperty()) && !entity.isReadOnly()) {
            setVersion(fresh.get(entity.versionProperty()));
        }
        set(fresh);
    }

    /**
     * Makes the optimistic lock fail again, as it would without the reload: what the caller writes from now on rests on
     * what it read before the lock. The method's changes must have been flushed.
     *
     * @param keepValues whether the caller should see the reloaded values. Otherwise it gets its own back wherever the
     *     method has not written, so that an assignment which equals the other writer's still counts as a change.
     */
    void giveBack(boolean keepValues) {
        int version = entity.versionProperty();
        Object current = entity.entry().getVersion();
        Map<Integer, @Nullable Object> restored = new HashMap<>(keepValues ? Map.of() : callersValues);
        Object[] values = entity.values();
        entity.columns()
                .filter(column -> result.row().containsKey(column.path()))
                .filter(column -> !column.isSame(
                        entity.comparable(column, values), result.row().get(column.path()), session))
                .forEach(column -> restored.remove(column.property()));
        if (version >= 0) {
            setVersion(callersVersion);
            restored.putIfAbsent(version, current);
        }
        set(restored);
    }

    private Type typeOf(int property) {
        return entity.persister().getPropertyTypes()[property];
    }

    /** Builds a property from the row. Parts that were not selected keep their present value. */
    private @Nullable Object build(String path, Type type, @Nullable Object present) {
        if (type instanceof ComponentType embedded) {
            return buildEmbeddable(path, embedded, present);
        }
        if (!result.row().containsKey(path)) {
            return present;
        }
        Object stored = result.row().get(path);
        return stored != null && type instanceof EntityType reference
                ? session.internalLoad(reference.getAssociatedEntityName(), stored, true, true)
                : stored;
    }

    private @Nullable Object buildEmbeddable(String path, ComponentType type, @Nullable Object present) {
        Type[] types = type.getSubtypes();
        @Nullable Object[] parts = new Object[types.length];
        for (int at = 0; at < types.length; at++) {
            Object part = build(
                    path + "." + type.getPropertyNames()[at],
                    types[at],
                    present == null ? null : type.getPropertyValue(present, at, session));
            parts[at] = part == null ? null : types[at].disassemble(part, session, entity.instance());
        }
        return Stream.of(parts).allMatch(Objects::isNull) ? null : type.assemble(parts, session, entity.instance());
    }

    @SuppressWarnings("NullAway") // the version of an old row may be null, which Hibernate does not declare
    private void setVersion(@Nullable Object version) {
        LockMode mode = entity.entry().getLockMode();
        entity.entry().forceLocked(entity.instance(), version);
        entity.entry().setLockMode(mode);
    }

    /** Sets properties so that Hibernate takes them for unchanged. */
    private void set(Map<Integer, @Nullable Object> properties) {
        Object instance = entity.instance();
        String[] dirty = instance instanceof SelfDirtinessTracker tracker
                ? tracker.$$_hibernate_getDirtyAttributes()
                : new String[0];
        Object[] values = entity.values();
        @Nullable Object[] loaded = entity.loadedValues();
        properties.forEach((at, value) -> {
            Type type = typeOf(at);
            Object present = values[at];
            if (value != null && present != null && type instanceof ComponentType embedded && embedded.isMutable()) {
                // The program may hold a reference to the embeddable.
                embedded.setPropertyValues(present, embedded.getPropertyValues(value, session));
            } else {
                entity.persister().setValue(instance, at, value);
            }
            loaded[at] = value == null ? null : type.deepCopy(value, session.getFactory());
        });
        if (instance instanceof SelfDirtinessTracker tracker) {
            tracker.$$_hibernate_clearDirtyAttributes();
            Stream.of(dirty).forEach(tracker::$$_hibernate_trackChange);
        }
        firePostLoad();
    }

    /** A {@code @PostLoad} method may derive fields from the properties. */
    private void firePostLoad() {
        PostLoadEvent event = new PostLoadEvent((EventSource) session)
                .setEntity(entity.instance())
                .setId(entity.entry().getId())
                .setPersister(entity.persister());
        session.getFactory()
                .getEventEngine()
                .getListenerRegistry()
                .getEventListenerGroup(EventType.POST_LOAD)
                .fireEventOnEachListener(event, PostLoadEventListener::onPostLoad);
    }
}
