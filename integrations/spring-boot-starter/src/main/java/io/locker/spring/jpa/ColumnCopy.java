package io.locker.spring.jpa;

import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.hibernate.engine.spi.SelfDirtinessTracker;
import org.hibernate.type.ComponentType;
import org.hibernate.type.Type;
import org.jspecify.annotations.Nullable;

/** Copies the basic columns of a row into its entity, so that Hibernate takes them for unchanged. */
record ColumnCopy(StoredRow row, EntityFinder finder) {

    /** Returns whether the entity now equals its row. */
    boolean apply(WriteCheck writeCheck) {
        if (row.gone() || !row.showsAnotherWriter()) {
            return false;
        }
        LoadedEntity entity = row.entity();
        Set<Integer> properties = new TreeSet<>();
        row.differing().keySet().forEach(column -> properties.add(column.property()));
        boolean partial = properties.removeIf(at -> !isBasic(entity.persister().getPropertyTypes()[at]));
        row.differing().keySet().stream()
                .filter(column ->
                        properties.contains(column.property()) && column.type().isMutable())
                .forEach(column -> writeCheck.beforeReplacing(entity, column));
        if (entity.instance() instanceof SelfDirtinessTracker tracker) {
            String[] dirtyCollections = tracker.$$_hibernate_getDirtyAttributes();
            properties.forEach(this::copy);
            tracker.$$_hibernate_clearDirtyAttributes();
            Stream.of(dirtyCollections).forEach(tracker::$$_hibernate_trackChange);
        } else {
            properties.forEach(this::copy);
        }
        return !partial;
    }

    private static boolean isBasic(Type type) {
        return type instanceof ComponentType embedded
                ? Stream.of(embedded.getSubtypes()).allMatch(ColumnCopy::isBasic)
                : !type.isAssociationType();
    }

    private void copy(int property) {
        LoadedEntity entity = row.entity();
        Type type = entity.persister().getPropertyTypes()[property];
        Object present = entity.values()[property];
        Object value = build("e." + entity.persister().getPropertyNames()[property], type, present);
        if (value != null
                && present != null
                && type instanceof ComponentType embedded
                && embedded.isMutable()
                && !finder.isShared(present)) {
            // The program may hold a reference to the embeddable.
            embedded.setPropertyValues(present, embedded.getPropertyValues(value, entity.session()));
        } else {
            entity.persister().setValue(entity.instance(), property, value);
        }
        @Nullable Object[] loaded = entity.loadedValues();
        loaded[property] =
                value == null ? null : type.deepCopy(value, entity.session().getFactory());
    }

    private @Nullable Object build(String path, Type type, @Nullable Object present) {
        if (!(type instanceof ComponentType embedded)) {
            var column = row.differing().keySet().stream()
                    .filter(each -> each.path().equals(path))
                    .findAny();
            return column.isPresent() ? row.differing().get(column.get()) : present;
        }
        var session = row.entity().session();
        Type[] types = embedded.getSubtypes();
        @Nullable Object[] parts = new Object[types.length];
        for (int at = 0; at < types.length; at++) {
            Object old = present == null ? null : embedded.getPropertyValue(present, at, session);
            Object part = build(path + "." + embedded.getPropertyNames()[at], types[at], old);
            parts[at] = part == null
                    ? null
                    : types[at].disassemble(part, session, row.entity().instance());
        }
        return Stream.of(parts).allMatch(Objects::isNull)
                ? null
                : type.assemble(parts, session, row.entity().instance());
    }
}
