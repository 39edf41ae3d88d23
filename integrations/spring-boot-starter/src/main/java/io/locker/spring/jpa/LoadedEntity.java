package io.locker.spring.jpa;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.hibernate.LockMode;
import org.hibernate.annotations.DynamicInsert;
import org.hibernate.annotations.DynamicUpdate;
import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.engine.spi.Status;
import org.hibernate.event.spi.EventType;
import org.hibernate.persister.entity.EntityPersister;
import org.hibernate.type.BasicType;
import org.jspecify.annotations.Nullable;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;

/**
 * An entity in a Hibernate session. No method sends a statement. Hibernate's own dirty check is avoided because it may
 * send one, and throws for an entity that the caller has not finished.
 */
record LoadedEntity(SessionImplementor session, Object instance, EntityEntry entry, List<Attribute> attributes) {
    private static final ClassValue<Boolean> INTERCEPTS_LOAD = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> interceptor) {
            return Stream.of(interceptor.getMethods())
                    .anyMatch(method -> method.getName().equals("onLoad")
                            && !method.getDeclaringClass().getName().startsWith("org.hibernate."));
        }
    };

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
     * Returns whether the session knows what the row contained. Hibernate keeps no copy for an entity that was loaded
     * as read-only, and an interceptor or a pre-load listener may have altered the copy.
     */
    boolean hasKnownState() {
        return !(isReadOnly() && persister().isMutable())
                && (persister().isVersioned()
                        || !(hasListener(EventType.PRE_LOAD)
                                || INTERCEPTS_LOAD.get(session.getInterceptor().getClass())));
    }

    /** Returns whether the application has registered a listener of its own. */
    private boolean hasListener(EventType<?> event) {
        List<String> names = new ArrayList<>();
        session.getFactory()
                .getEventEngine()
                .getListenerRegistry()
                .getEventListenerGroup(event)
                .fireEventOnEachListener(
                        names, (listener, all) -> all.add(listener.getClass().getName()));
        return names.stream()
                .anyMatch(name ->
                        !name.startsWith("org.hibernate.") && !name.startsWith(SessionListener.class.getName()));
    }

    /** Returns false for a new entity, and if the current transaction has written all columns. */
    boolean mayDifferFromRow() {
        boolean written = entry.getLockMode() == LockMode.WRITE && session.isTransactionInProgress();
        return entry.isExistsInDatabase()
                && (!written
                        || updatesDynamically()
                        || columns()
                                        .filter(Attribute::isStored)
                                        .map(Attribute::table)
                                        .distinct()
                                        .count()
                                > 1);
    }

    boolean insertsDynamically() {
        return MergedAnnotations.from(persister().getMappedClass(), SearchStrategy.SUPERCLASS)
                .isPresent(DynamicInsert.class);
    }

    boolean updatesDynamically() {
        return MergedAnnotations.from(persister().getMappedClass(), SearchStrategy.SUPERCLASS)
                .isPresent(DynamicUpdate.class);
    }

    /** Returns whether the next flush sets a column. By default, it sets all columns of each table with a change. */
    boolean wouldWrite(Attribute column) {
        return dirtyColumns().stream()
                .filter(Attribute::isUpdatable)
                .anyMatch(dirty -> updatesDynamically()
                        ? dirty.property() == column.property()
                        : dirty.table().equals(column.table()));
    }

    /** Returns whether Hibernate itself refuses to overwrite a newer row. */
    boolean hasOptimisticLock() {
        return persister().isVersioned() || persister().optimisticLockStyle().isAllOrDirty();
    }

    boolean isVersion(Attribute column) {
        return persister().isVersioned()
                && persister().getVersionMapping().getVersionAttribute().getStateArrayPosition() == column.property();
    }

    Object[] values() {
        return persister().getValues(instance);
    }

    /** Returns the properties as last read or written. Hibernate does not keep them for a read-only entity. */
    Object[] loadedValues() {
        return Objects.requireNonNullElseGet(entry.getLoadedState(), this::values);
    }

    @Nullable
    Object comparable(Attribute column, Object[] properties) {
        return column.comparable(column.in(properties), session);
    }

    Stream<Attribute> columns() {
        return attributes.stream()
                .filter(each -> each.isCompared() && !each.type().isCollectionType());
    }

    /** Returns the columns that have unflushed changes. */
    List<Attribute> changedColumns() {
        return differingColumns(false);
    }

    /** Also returns those that Hibernate takes for changed, because their class has no equals method. */
    List<Attribute> dirtyColumns() {
        return differingColumns(true);
    }

    @SuppressWarnings("ReferenceEquality") // only a shortcut
    private List<Attribute> differingColumns(boolean byEquals) {
        Object[] values = values();
        Object[] loaded = loadedValues();
        return columns()
                .filter(each -> each.in(loaded) != each.in(values) && !Attribute.isUnfetched(each.in(loaded)))
                .filter(each -> !each.isSame(comparable(each, loaded), comparable(each, values), session)
                        || (byEquals
                                && each.type() instanceof BasicType
                                && !each.type().isSame(each.in(loaded), each.in(values))))
                .toList();
    }

    /** Returns the entity's type and id as fields of a message. */
    String describe() {
        return "entity=" + persister().getEntityName() + " id=" + entry.getId();
    }
}
