package io.locker.spring;

import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hibernate.collection.spi.AbstractPersistentCollection;
import org.hibernate.collection.spi.PersistentCollection;
import org.hibernate.engine.spi.CollectionEntry;
import org.hibernate.engine.spi.CollectionKey;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.persister.collection.CollectionPersister;
import org.hibernate.type.CollectionType;
import org.hibernate.type.Type;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ObjectUtils;
import org.springframework.util.ReflectionUtils;

/** An initialized collection of an entity. Its elements are compared as rows of values, as a query selects them. */
final class LoadedCollection {
    private final LoadedEntity owner;
    private final Attribute attribute;
    private final PersistentCollection<?> wrapper;
    private final CollectionPersister persister;
    private final SessionImplementor session;
    private final CollectionType type;

    /**
     * One element.
     *
     * @param element the object, or null in a row that a query has selected
     * @param position the index in a list with an order column, and otherwise zero
     */
    record Row(@Nullable Object element, int position, List<@Nullable Object> values) {}

    record Difference(List<Row> removed, List<Row> added) {
        boolean isEmpty() {
            return removed.isEmpty() && added.isEmpty();
        }
    }

    /** Decides whether two comparable values of a column are the same. */
    interface Equivalence {
        boolean test(Attribute column, @Nullable Object earlier, @Nullable Object later);
    }

    private LoadedCollection(
            LoadedEntity owner, Attribute attribute, PersistentCollection<?> wrapper, CollectionPersister persister) {
        this.owner = owner;
        this.attribute = attribute;
        this.wrapper = wrapper;
        this.persister = persister;
        session = owner.session();
        type = (CollectionType) attribute.type();
    }

    @SuppressWarnings({"deprecation", "removal"}) // the mapping model has no equivalent that can compare values
    private List<Attribute> keyColumns() {
        return wrapper instanceof Map && !isInverse()
                ? Attribute.of(
                        "key(c)",
                        persister.getIndexType(),
                        persister.getAttributeMapping().getIndexDescriptor(),
                        session)
                : List.of();
    }

    private List<Attribute> elementColumns() {
        return Attribute.of("c", elementType(), persister.getAttributeMapping().getElementDescriptor(), session)
                .stream()
                .filter(each -> !each.type().isCollectionType())
                .toList();
    }

    Type elementType() {
        return type.getElementType(session.getFactory());
    }

    static Optional<LoadedCollection> of(LoadedEntity owner, Attribute attribute) {
        var context = owner.session().getPersistenceContext();
        Object value = attribute.in(owner.loadedValues());
        if (value != null && value.getClass().isArray()) {
            value = context.getCollectionHolder(value);
        }
        if (!(value instanceof PersistentCollection<?> wrapper) || !wrapper.wasInitialized()) {
            return Optional.empty();
        }
        return Optional.ofNullable(context.getCollectionEntry(wrapper))
                .map(CollectionEntry::getLoadedPersister)
                .filter(persister -> wrapper.getStoredSnapshot() != null || !persister.isMutable())
                .map(persister -> new LoadedCollection(owner, attribute, wrapper, persister));
    }

    LoadedEntity owner() {
        return owner;
    }

    Attribute attribute() {
        return attribute;
    }

    /** Returns whether the elements store the association, so that Hibernate never writes the collection itself. */
    boolean isInverse() {
        return persister.isInverse() && !hasPositions();
    }

    /** Returns whether a condition selects the elements, so that the program can add one that no query will find. */
    boolean isRestricted() {
        return persister.getAttributeMapping().hasWhereRestrictions();
    }

    /** Returns whether the order of the elements is stored. */
    boolean hasPositions() {
        return persister.hasIndex() && !(wrapper instanceof Map);
    }

    List<Attribute> columns() {
        return Stream.concat(keyColumns().stream(), elementColumns().stream()).toList();
    }

    /** Returns the elements as they were last read or written. */
    List<Row> snapshot() {
        Object snapshot = Objects.<Object>requireNonNullElse(wrapper.getStoredSnapshot(), wrapper.getValue());
        return rowsOf(snapshot instanceof Map<?, ?> map && !(wrapper instanceof Map) ? map.values() : snapshot);
    }

    /** Returns the elements of the entity's attribute, to which the program may have assigned another collection. */
    List<Row> content() {
        return rowsOf(attribute.in(owner.values()));
    }

    private List<Row> rowsOf(@Nullable Object collection) {
        List<Row> rows = new ArrayList<>();
        if (collection instanceof PersistentCollection<?> lazy && !lazy.wasInitialized()) {
            return rows;
        }
        List<Attribute> keyColumns = keyColumns();
        List<Attribute> elementColumns = elementColumns();
        BiConsumer<@Nullable Object, @Nullable Object> addRow = (key, element) -> {
            if (element != null) { // Hibernate stores no null element
                List<@Nullable Object> values = new ArrayList<>();
                keyColumns.forEach(column -> values.add(valueOf(column, key)));
                elementColumns.forEach(column -> values.add(valueOf(column, element)));
                rows.add(new Row(element, hasPositions() ? rows.size() : 0, values));
            }
        };
        if (collection instanceof Map<?, ?> map) {
            map.forEach(addRow);
        } else if (collection instanceof Collection<?> elements) {
            elements.forEach(element -> addRow.accept(null, element));
        } else if (collection != null && collection.getClass().isArray()) {
            Stream.of(ObjectUtils.toObjectArray(collection)).forEach(element -> addRow.accept(null, element));
        }
        return rows;
    }

    private @Nullable Object valueOf(Attribute column, @Nullable Object root) {
        return column.copy(column.comparable(column.getter().apply(root), session), session);
    }

    /** Converts the result of a query for {@link #columns()}. */
    List<Row> selected(List<Object[]> rows) {
        return IntStream.range(0, rows.size())
                .mapToObj(at -> new Row(null, hasPositions() ? at : 0, Arrays.asList(rows.get(at))))
                .toList();
    }

    /** Returns the unflushed changes. */
    Difference changes() {
        boolean mayChangeUnnoticed =
                wrapper.isDirectlyAccessible() || elementType().isMutable() || isReplaced();
        return wrapper.isDirty() || mayChangeUnnoticed
                ? difference(snapshot(), content())
                : new Difference(List.of(), List.of());
    }

    @SuppressWarnings("ReferenceEquality") // an equal collection may still be another one
    private boolean isReplaced() {
        return attribute.in(owner.values()) != wrapper.getValue();
    }

    Difference difference(List<Row> earlier, List<Row> later) {
        return difference(earlier, later, (column, one, other) -> column.isSame(one, other, session));
    }

    /** Pairs equal rows by hashing, and only the remaining rows by the equivalence. */
    Difference difference(List<Row> earlier, List<Row> later, Equivalence equivalence) {
        Map<Row, Deque<Row>> unpaired = new LinkedHashMap<>();
        earlier.forEach(row -> unpaired.computeIfAbsent(withoutElement(row), same -> new ArrayDeque<>())
                .add(row));
        List<Row> added = new ArrayList<>();
        for (Row row : later) {
            Deque<Row> equal = unpaired.get(withoutElement(row));
            if (equal == null || equal.poll() == null) {
                added.add(row);
            }
        }
        List<Row> removed = new ArrayList<>();
        List<Attribute> columns = columns();
        unpaired.values().stream()
                .flatMap(Deque::stream)
                .forEach(row -> IntStream.range(0, added.size())
                        .filter(at -> isEquivalent(columns, row, added.get(at), equivalence))
                        .findFirst()
                        .ifPresentOrElse(at -> added.remove(at), () -> removed.add(row)));
        return new Difference(removed, added);
    }

    private static Row withoutElement(Row row) {
        return new Row(null, row.position(), row.values());
    }

    private static boolean isEquivalent(List<Attribute> columns, Row earlier, Row later, Equivalence equivalence) {
        return earlier.position() == later.position()
                && IntStream.range(0, columns.size())
                        .allMatch(at -> !columns.get(at).written()
                                || equivalence.test(
                                        columns.get(at),
                                        earlier.values().get(at),
                                        later.values().get(at)));
    }

    /**
     * Reads the collection again, and applies the unflushed changes to the result. Returns false and does nothing if
     * those changes depend on positions or keys, if the program has assigned another collection, or if this is an
     * array, which cannot grow.
     */
    boolean reload() {
        Difference changes = changes();
        if (persister.isArray()
                || isReplaced()
                || (!changes.isEmpty() && (hasPositions() || !(wrapper instanceof Collection)))) {
            return false;
        }
        adoptElementsOf(readAgain());
        if (wrapper instanceof Collection<?> elements && !changes.isEmpty()) {
            apply(changes, elements);
        }
        return true;
    }

    @SuppressWarnings("unchecked") // the elements come from this collection
    private void apply(Difference changes, Collection<?> elements) {
        List<Row> fresh = content();
        List<Row> kept = difference(fresh, changes.removed()).removed();
        var keptElements = SessionEntities.newIdentitySet();
        kept.forEach(row -> keptElements.add(row.element()));
        fresh.stream()
                .filter(row -> !keptElements.remove(row.element()))
                .forEach(row -> elements.remove(row.element()));
        // An element of an inverse collection may have been inserted before a flush.
        List<Row> added = isInverse() ? difference(kept, changes.added()).added() : changes.added();
        added.forEach(row -> ((Collection<@Nullable Object>) elements).add(row.element()));
    }

    /** Lets Hibernate load a temporary collection in this one's place, so that order, filters and fetch modes apply. */
    private PersistentCollection<?> readAgain() {
        var context = session.getPersistenceContext();
        Object key = Objects.requireNonNull(wrapper.getKey());
        PersistentCollection<?> fresh = type.instantiate(session, persister, key);
        fresh.setOwner(owner.instance());
        context.removeCollectionByKey(new CollectionKey(persister, key));
        try {
            context.addUninitializedCollection(persister, fresh, key);
            fresh.setCurrentSession(session);
            persister.initialize(key, session);
            if (!fresh.wasInitialized()) {
                fresh.initializeEmptyCollection(persister);
            }
            return fresh;
        } finally {
            CollectionEntry temporary = context.removeCollectionEntry(fresh);
            if (temporary != null) {
                context.getBatchFetchQueue().removeBatchLoadableCollection(temporary);
            }
            context.addCollectionByKey(new CollectionKey(persister, key), wrapper);
        }
    }

    /**
     * Gives the wrapper the other one's backing collection. The caller's references to the wrapper stay valid, and its
     * iterators continue over the old elements instead of throwing.
     */
    private void adoptElementsOf(PersistentCollection<?> fresh) {
        ReflectionUtils.doWithFields(
                wrapper.getClass(),
                field -> {
                    ReflectionUtils.makeAccessible(field);
                    field.set(wrapper, field.get(fresh));
                },
                field -> field.getDeclaringClass() != AbstractPersistentCollection.class
                        && (field.getModifiers() & (Modifier.STATIC | Modifier.FINAL)) == 0);
        session.getPersistenceContext().getCollectionEntry(wrapper).postInitialize(wrapper, session);
        wrapper.clearDirty();
    }
}
