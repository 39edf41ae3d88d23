package io.locker.spring.jpa;

import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.hibernate.type.ComponentType;
import org.hibernate.type.Type;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;

/**
 * What the database contains for an entity.
 *
 * @param gone whether another writer has deleted the row, or made a restriction hide it
 * @param differing the stored value of each column that differs from what the session has last read or written
 * @param uncompared the stored value of each attribute that cannot be compared, if the row was read for a copy
 */
record StoredRow(
        LoadedEntity entity,
        boolean gone,
        Map<Attribute, @Nullable Object> differing,
        Map<Attribute, @Nullable Object> uncompared) {

    boolean isSame() {
        return !gone && differing.isEmpty();
    }

    /** A formula, a default that is never written, and the inverse side of a one-to-one can differ by themselves. */
    boolean showsAnotherWriter() {
        return gone
                || differing.keySet().stream()
                        .anyMatch(column -> entity.persister().isVersioned()
                                ? entity.isVersion(column)
                                : column.isUpdatable() || (column.isStored() && !mayBeDefault(column)));
    }

    /** The session does not learn what the database has put into a row that the session inserted. */
    boolean mayBeDefault(Attribute column) {
        return !column.isInsertable() && column.in(entity.loadedValues()) == null;
    }

    /** Returns the stored value of a property. An embeddable is a new instance. */
    @Nullable
    Object valueOf(int property) {
        var persister = entity.persister();
        return build(
                "e." + persister.getPropertyNames()[property],
                persister.getPropertyTypes()[property],
                entity.loadedValues()[property]);
    }

    private @Nullable Object build(String path, Type type, @Nullable Object present) {
        var session = entity.session();
        if (!(type instanceof ComponentType embedded)) {
            var column = Stream.concat(differing.entrySet().stream(), uncompared.entrySet().stream())
                    .filter(each -> each.getKey().path().equals(path))
                    .findAny();
            return column.isPresent()
                    ? column.get().getKey().attach(column.get().getValue(), session)
                    : present;
        }
        Type[] types = embedded.getSubtypes();
        // Hibernate assembles an embeddable from its form for the cache, which a locator or a reference lacks.
        boolean cacheable = Attribute.isBasic(type);
        @Nullable Object[] parts = new Object[types.length];
        for (int at = 0; at < types.length; at++) {
            Object old = present == null ? null : embedded.getPropertyValue(present, at, session);
            Object part = build(path + "." + embedded.getPropertyNames()[at], types[at], old);
            parts[at] = part == null || !cacheable ? part : types[at].disassemble(part, session, entity.instance());
        }
        if (Stream.of(parts).allMatch(Objects::isNull)) {
            return null;
        }
        if (cacheable) {
            return type.assemble(parts, session, entity.instance());
        }
        Object blank = present == null && type.isMutable()
                ? BeanUtils.instantiateClass(type.getReturnedClass())
                : type.deepCopy(present, session.getFactory());
        return embedded.replacePropertyValues(blank, parts, session);
    }
}
