package io.locker.spring.jpa;

import java.lang.reflect.Field;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hibernate.engine.spi.SelfDirtinessTracker;
import org.hibernate.persister.entity.EntityPersister;
import org.hibernate.property.access.spi.Getter;
import org.hibernate.type.Type;
import org.jspecify.annotations.Nullable;

/**
 * Copies a row into its entity, so that Hibernate takes the entity for unchanged. It copies all of the row or nothing,
 * and replaces values instead of changing them, because the program may share them.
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
        if (row.gone() || !row.showsAnotherWriter() || !coversWholeRow() || !prepare()) {
            return false;
        }
        List<LoadedEntity> exposed = hasAccessors()
                ? finder.reachableFrom(List.of(entity), PersistenceContexts.newIdentitySet(), other -> {}).stream()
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

    private boolean coversWholeRow() {
        Object[] loaded = entity.loadedValues();
        return IntStream.range(0, loaded.length)
                        .allMatch(at -> Attribute.isUnfetched(loaded[at]) || Attribute.isCompared(typeOf(at)))
                && row.differing().keySet().stream()
                        .allMatch(column -> isBasic(column) || !column.isStored() || isUnsetMirror(column));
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
            row.differing().keySet().stream()
                    .filter(this::isBasic)
                    .map(Attribute::property)
                    .distinct()
                    .forEach(at -> replacements.put(at, row.valueOf(at)));
            return !replacements.isEmpty()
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
        return entity.columns().anyMatch(column -> !(getterOf(column.property()).getMember() instanceof Field));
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
        replacements.forEach((at, value) -> persister.setValue(scratch, at, copy(at, value)));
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
