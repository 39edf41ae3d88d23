package io.locker.spring.jpa;

import java.util.List;
import java.util.Map;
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

    /** Returns whether a flush of the entity is certain to overwrite another writer's change. */
    boolean wouldBeOverwritten() {
        List<Attribute> changed = entity.changedColumns();
        return gone
                || differing.keySet().stream()
                        .filter(column -> column.isUpdatable() && (entity.isDeleted() || entity.wouldWrite(column)))
                        .anyMatch(
                                column -> changed.contains(column) || !(mayBeDefault(column) || mayBeComputed(column)));
    }

    /** The session does not learn what the database has put into a row that the session inserted. */
    private boolean mayBeDefault(Attribute column) {
        return !column.isInsertable() && column.in(entity.loadedValues()) == null;
    }

    /** A trigger may have set a time, or a function may have altered a value, when this session wrote the row. */
    private boolean mayBeComputed(Attribute column) {
        return ColumnRounding.time(differing.get(column)) != null || column.isAlteredOnWrite();
    }
}
