package io.locker.spring;

import jakarta.persistence.SecondaryTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.hibernate.LockMode;
import org.hibernate.annotations.DynamicUpdate;
import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.engine.spi.Status;
import org.hibernate.persister.entity.EntityPersister;
import org.hibernate.persister.entity.JoinedSubclassEntityPersister;
import org.jspecify.annotations.Nullable;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;

/**
 * An entity in a Hibernate session. No method sends a statement. Hibernate's own dirty check is avoided because it may
 * send one, and throws for an entity that the caller has not finished.
 */
record LoadedEntity(SessionImplementor session, Object instance, EntityEntry entry, List<Attribute> attributes) {

    EntityPersister persister() {
        return entry.getPersister();
    }

    boolean isDeleted() {
        return entry.getStatus() == Status.DELETED;
    }

    boolean isReadOnly() {
        return entry.getLoadedState() == null;
    }

    /**
     * Returns whether the state that was read is known. Hibernate does not keep it for an entity that was loaded as
     * read-only, so the program's own changes of such an entity would look like another writer's.
     */
    boolean hasKnownState() {
        return !isReadOnly() || !persister().isMutable();
    }

    /** Returns whether the current transaction has written all columns, so that no other writer's change is left. */
    boolean isWhollyWritten() {
        if (entry.getLockMode() != LockMode.WRITE || !session.isTransactionInProgress()) {
            return false;
        }
        var mapping = MergedAnnotations.from(persister().getMappedClass(), SearchStrategy.SUPERCLASS);
        return !mapping.isPresent(DynamicUpdate.class)
                && !mapping.isPresent(SecondaryTable.class)
                && !(persister() instanceof JoinedSubclassEntityPersister);
    }

    /** Returns whether Hibernate itself refuses to overwrite a newer row. */
    boolean hasOptimisticLock() {
        return persister().isVersioned() || persister().optimisticLockStyle().isAllOrDirty();
    }

    /** Returns the index of the version property, or -1. */
    int versionProperty() {
        return persister().isVersioned()
                ? persister().getVersionMapping().getVersionAttribute().getStateArrayPosition()
                : -1;
    }

    Object[] values() {
        return persister().getValues(instance);
    }

    /**
     * Returns the properties as they were last read or written. Hibernate does not keep them for a read-only entity.
     */
    Object[] loadedValues() {
        return Objects.requireNonNullElseGet(entry.getLoadedState(), this::values);
    }

    @Nullable
    Object comparable(Attribute column, Object[] properties) {
        return column.comparable(column.in(properties), session);
    }

    Stream<Attribute> columns() {
        return attributes.stream().filter(attribute -> !attribute.type().isCollectionType());
    }

    /** Returns the columns that have unflushed changes. Each call of a locked method asks this of every entity. */
    @SuppressWarnings("ReferenceEquality") // only a shortcut
    List<Attribute> changedColumns() {
        Object[] values = values();
        Object[] loaded = loadedValues();
        List<Attribute> changed = new ArrayList<>();
        for (Attribute each : attributes) {
            if (!each.type().isCollectionType()
                    && each.in(loaded) != each.in(values)
                    && !each.isSame(comparable(each, loaded), comparable(each, values), session)) {
                changed.add(each);
            }
        }
        return changed;
    }

    /** Returns the collections whose elements have been read from the database. */
    List<LoadedCollection> collections() {
        List<LoadedCollection> collections = new ArrayList<>();
        for (Attribute each : attributes) {
            if (each.type().isCollectionType()) {
                LoadedCollection.of(this, each).ifPresent(collections::add);
            }
        }
        return collections;
    }

    /** Returns the collections that a flush would write. */
    List<LoadedCollection> changedCollections() {
        List<LoadedCollection> changed = collections();
        changed.removeIf(each -> each.isInverse() || each.changes().isEmpty());
        return changed;
    }

    /** Returns the entity's type and id as fields of a message. */
    String describe() {
        return "entity=" + persister().getEntityName() + " id=" + entry.getId();
    }
}
