package io.locker.spring.jpa;

import org.hibernate.type.Type;
import org.jspecify.annotations.Nullable;

/** Decides whether the difference between an entity and its row can only be the work of another writer. */
record WriterProof(StoredRow row, RowReader reader) {

    /** Returns whether a flush of the entity is certain to overwrite another writer's change. */
    boolean showsLostUpdate() {
        LoadedEntity entity = row.entity();
        return row.gone()
                || row.differing().keySet().stream()
                        .filter(column -> column.isUpdatable() && (entity.isDeleted() || entity.wouldWrite(column)))
                        .anyMatch(column -> !isTolerated(column) && isIn(column));
    }

    /** Returns whether a differing column proves another writer. */
    boolean isIn(Attribute column) {
        Object known = column.in(row.entity().loadedValues());
        return column.isReproducible(known, reader.session)
                && !isAlteredOnLoad(column, known)
                && !(WrittenStates.mayBeWritten(row.entity()) && mayBeAlteredByDatabase(column, known));
    }

    /** Recognizes a column that databases often compute, and that the program has not changed. */
    private boolean isTolerated(Attribute column) {
        return WrittenStates.mayBeWritten(row.entity())
                && !row.entity().changedColumns().contains(column)
                && (row.mayBeDefault(column)
                        || column.isAlteredOnWrite()
                        || ColumnRounding.time(row.differing().get(column)) != null);
    }

    /** The session sees the columns of an embeddable only through its constructor or accessors. */
    private boolean isAlteredOnLoad(Attribute column, @Nullable Object known) {
        Type property = row.entity().persister().getPropertyTypes()[column.property()];
        try {
            return property.isComponentType()
                    && Attribute.isBasic(property)
                    && column.isSame(known, column.getter().apply(row.valueOf(column.property())), reader.session);
        } catch (RuntimeException rowCannotHaveBeenLoaded) {
            return false;
        }
    }

    private boolean mayBeAlteredByDatabase(Attribute column, @Nullable Object known) {
        LoadedEntity entity = row.entity();
        boolean omittedByInsert = !column.isInsertable() || (known == null && entity.insertsDynamically());
        boolean neverSet = WrittenStates.wasInserted(entity) || (known == null && entity.updatesDynamically());
        // A trigger that names a number which the program maintains is taken for a check of that number.
        boolean counter = known instanceof Number && entity.changedColumns().contains(column);
        return (omittedByInsert && neverSet)
                || column.isAlteredOnWrite()
                || reader.rounding.mayNormalize(column, known, row.differing().get(column))
                || (!counter && Triggers.maySet(column, reader));
    }
}
