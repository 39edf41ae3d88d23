package io.locker.spring.jpa;

import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.hibernate.type.ComponentType;
import org.hibernate.type.Type;
import org.jspecify.annotations.Nullable;

/**
 * What the database contains for an entity.
 *
 * @param gone whether another writer has deleted the row, or made a restriction hide it
 * @param differing the stored value of each column that differs from what the session has last read or written
 */
record StoredRow(LoadedEntity entity, boolean gone, Map<Attribute, @Nullable Object> differing) {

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

    /** Returns the stored value of a {@linkplain Attribute#isBasic basic} property. An embeddable is a new instance. */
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
            var column = differing.keySet().stream()
                    .filter(each -> each.path().equals(path))
                    .findAny();
            return column.isPresent() ? differing.get(column.get()) : present;
        }
        Type[] types = embedded.getSubtypes();
        // Hibernate assembles an embeddable from its form for the cache.
        @Nullable Object[] parts = new Object[types.length];
        for (int at = 0; at < types.length; at++) {
            Object old = present == null ? null : embedded.getPropertyValue(present, at, session);
            Object part = build(path + "." + embedded.getPropertyNames()[at], types[at], old);
            parts[at] = part == null ? null : types[at].disassemble(part, session, entity.instance());
        }
        return Stream.of(parts).allMatch(Objects::isNull) ? null : type.assemble(parts, session, entity.instance());
    }
}
