package io.locker.spring.jpa;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.hibernate.engine.spi.SelfDirtinessTracker;
import org.hibernate.persister.entity.EntityPersister;
import org.hibernate.property.access.spi.Getter;
import org.hibernate.type.Type;
import org.jspecify.annotations.Nullable;

/**
 * Copies a row into its entity, so that Hibernate takes the entity for unchanged. It copies all of the row or nothing,
 * and replaces values instead of changing them, because the program may share them.
 *
 * <p>Hibernate's own {@code refresh} would replace collections, cascade, and discard unflushed changes. Clearing the
 * session would detach the caller's entities.
 */
final class ColumnCopy {
    private final StoredRow row;
    private final LoadedEntity entity;
    private final EntityPersister persister;

    /** The new values, by the index of their property. */
    private final Map<Integer, @Nullable Object> replacements = new TreeMap<>();

    ColumnCopy(StoredRow row) {
        this.row = row;
        entity = row.entity();
        persister = entity.persister();
    }

    /** Returns whether it has copied the row. Otherwise, the entity is untouched. */
    boolean apply(EntityFinder finder, WriteCheck writeCheck) {
        if (row.gone() || !prepare()) {
            return false;
        }
        List<LoadedEntity> roots =
                new ArrayList<>(finder.within(replacements.values().toArray(), other -> {}));
        roots.add(entity);
        List<LoadedEntity> exposed = hasAccessors()
                ? finder.reachableFrom(roots, PersistenceContexts.newIdentitySet(), other -> {}).stream()
                        .filter(LoadedEntity::isUnchanged)
                        .toList()
                : List.of();
        entity.columns()
                .filter(column -> replacements.containsKey(column.property()))
                .forEach(column -> writeCheck.beforeReplacing(entity, column));
        if (entity.instance() instanceof SelfDirtinessTracker tracker) {
            String[] dirtyCollections = tracker.$$_hibernate_getDirtyAttributes();
            replacements.forEach(this::replace);
            tracker.$$_hibernate_clearDirtyAttributes();
            Stream.of(dirtyCollections).forEach(tracker::$$_hibernate_trackChange);
        } else {
            replacements.forEach(this::replace);
        }
        // The scratch instance has no associations, so it does not show what a setter does to them.
        if (!exposed.stream().allMatch(LoadedEntity::isUnchanged)) {
            writeCheck.refuse(entity);
        }
        return true;
    }

    /** Returns the attributes to replace. A field that cannot be compared may be all that has changed. */
    private Stream<Attribute> outdated() {
        Stream<Attribute> uncompared = row.uncompared().keySet().stream();
        if (row.isSame()) {
            return uncompared.filter(each -> !typeOf(each.property()).isComponentType() && isField(each));
        }
        List<Attribute> differing = row.differing().keySet().stream()
                .filter(each -> isBasic(each) || (each.isStored() && !isUnsetMirror(each)))
                .toList();
        // A read-only association also differs if the program has written its foreign key through another attribute.
        return row.showsAnotherWriter() && differing.stream().anyMatch(each -> isBasic(each) || each.isUpdatable())
                ? Stream.concat(differing.stream(), uncompared)
                : Stream.empty();
    }

    /** A program need not set a read-only association whose foreign key it writes through another attribute. */
    private boolean isUnsetMirror(Attribute reference) {
        return !reference.isInsertable()
                && reference.in(entity.loadedValues()) == null
                && entity.columns()
                        .anyMatch(column -> column.columnName().equals(reference.columnName())
                                && !row.differing().containsKey(column));
    }

    private boolean prepare() {
        try {
            outdated().map(Attribute::property).distinct().forEach(at -> replacements.put(at, row.valueOf(at)));
            return !replacements.isEmpty()
                    && entity.attributes().stream()
                            .noneMatch(each -> !each.isCompared()
                                    && replacements.containsKey(each.property())
                                    && entity.hasReplaced(each))
                    && entity.columns().allMatch(this::acceptsReplacement)
                    && (!hasAccessors() || worksOnScratchInstance());
        } catch (RuntimeException refusedByTheProgram) {
            return false;
        }
    }

    /** Hibernate writes a value that differs from its own copy, and cannot put null into a primitive field. */
    private boolean acceptsReplacement(Attribute column) {
        int at = column.property();
        if (!replacements.containsKey(at)) {
            return true;
        }
        Object value = replacements.get(at);
        return value == null
                ? !getterOf(at).getReturnTypeClass().isPrimitive()
                : isSame(column, value, copy(at, value));
    }

    private boolean hasAccessors() {
        return entity.columns().anyMatch(column -> !isField(column));
    }

    private boolean isField(Attribute column) {
        return getterOf(column.property()).getMember() instanceof Field;
    }

    /** A setter may add to the old value or change other properties, and no call of it can be undone. */
    private boolean worksOnScratchInstance() {
        Object scratch = persister.instantiate(entity.entry().getId(), entity.session());
        Object[] loaded = entity.loadedValues();
        List<Attribute> columns = entity.columns()
                .filter(column -> isBasic(column) && !Attribute.isUnfetched(column.in(loaded)))
                .toList();
        columns.stream()
                .map(Attribute::property)
                .distinct()
                .forEach(at -> persister.setValue(scratch, at, copy(at, loaded[at])));
        List<Integer> sizes = collectionSizes(scratch);
        // The setter of a reference could add the scratch instance to a real entity.
        replacements.keySet().stream()
                .filter(at -> Attribute.isBasic(typeOf(at)))
                .forEach(at -> persister.setValue(scratch, at, copy(at, replacements.get(at))));
        return sizes.equals(collectionSizes(scratch))
                && columns.stream().allMatch(column -> {
                    int at = column.property();
                    return isSame(column, replacements.getOrDefault(at, loaded[at]), persister.getValue(scratch, at));
                });
    }

    private List<Integer> collectionSizes(Object instance) {
        return entity.attributes().stream()
                .filter(each -> each.type().isCollectionType())
                .map(each -> each.getter().apply(persister.getValue(instance, each.property())))
                .map(value -> value instanceof Map<?, ?> map ? map.keySet() : value)
                .map(value -> value instanceof Collection<?> elements ? elements.size() : 0)
                .toList();
    }

    private void replace(int property, @Nullable Object value) {
        @Nullable Object[] loaded = entity.loadedValues();
        loaded[property] = copy(property, value);
        persister.setValue(entity.instance(), property, value);
    }

    private boolean isSame(Attribute column, @Nullable Object property, @Nullable Object other) {
        return column.isSame(column.getter().apply(property), column.getter().apply(other), entity.session());
    }

    private @Nullable Object copy(int property, @Nullable Object value) {
        return value == null
                ? null
                : typeOf(property).deepCopy(value, entity.session().getFactory());
    }

    private boolean isBasic(Attribute column) {
        return Attribute.isBasic(typeOf(column.property()));
    }

    private Type typeOf(int property) {
        return persister.getPropertyTypes()[property];
    }

    private Getter getterOf(int property) {
        return persister.getAttributeMapping(property).getPropertyAccess().getGetter();
    }
}
