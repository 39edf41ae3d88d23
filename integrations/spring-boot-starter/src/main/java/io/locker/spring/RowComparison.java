package io.locker.spring;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.hibernate.type.BasicType;
import org.hibernate.type.EntityType;
import org.jspecify.annotations.Nullable;

/** Compares entities and collections with the database, with one query for each type. It changes nothing. */
final class RowComparison {
    private final RowReader reader;
    private final ColumnRounding rounding;

    enum Verdict {
        SAME,
        /** Another writer has changed the row. */
        CHANGED,
        /** Another writer has deleted the row, or made a restriction hide it. */
        GONE,
        /** Queries do not find the row, or cannot be sent, and no other writer is known to be the cause. */
        UNKNOWN
    }

    /**
     * What the database says about one entity.
     *
     * @param row the comparable value of each column that was selected
     * @param differing the columns that differ from the state that the session knows
     */
    record Result(LoadedEntity entity, Verdict verdict, Map<String, @Nullable Object> row, List<Attribute> differing) {}

    RowComparison(RowReader reader) {
        this.reader = reader;
        rounding = new ColumnRounding(reader);
    }

    /** Compares entities. The reason for a missing row costs further queries, and is sought only where it matters. */
    List<Result> compare(List<LoadedEntity> entities, Predicate<LoadedEntity> explainIfMissing) {
        List<Result> results = new ArrayList<>();
        for (List<LoadedEntity> ofType :
                group(entities, each -> each.persister().getEntityName())) {
            List<Attribute> columns = fetchedColumns(ofType);
            Optional<RowReader.Rows> rows = reader.read(ofType, columns, "", "");
            for (LoadedEntity entity : ofType) {
                List<Object[]> found = rows.map(all -> all.of(entity)).orElse(List.of());
                if (found.size() == 1) {
                    results.add(compare(entity, columns, found.get(0)));
                } else if (rows.isEmpty() || !found.isEmpty() || !explainIfMissing.test(entity)) {
                    // The id of an entity that maps a view may not be unique.
                    results.add(new Result(entity, Verdict.UNKNOWN, Map.of(), List.of()));
                } else if (ofType.size() > 1) {
                    results.addAll(compare(List.of(entity), explainIfMissing));
                } else {
                    results.add(new Result(entity, explainMissingRow(entity), Map.of(), List.of()));
                }
            }
        }
        return results;
    }

    private static <T> Collection<List<T>> group(List<T> items, Function<T, String> key) {
        return items.stream()
                .collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()))
                .values();
    }

    private static List<Attribute> fetchedColumns(List<LoadedEntity> ofType) {
        return ofType.get(0)
                .columns()
                .filter(column ->
                        !ofType.stream().allMatch(entity -> Attribute.isUnfetched(column.in(entity.loadedValues()))))
                .toList();
    }

    private Result compare(LoadedEntity entity, List<Attribute> columns, Object[] stored) {
        Object[] loaded = entity.loadedValues();
        Map<String, @Nullable Object> row = new HashMap<>();
        List<Attribute> differing = new ArrayList<>();
        int version = entity.versionProperty();
        for (int at = 0; at < columns.size(); at++) {
            Attribute column = columns.get(at);
            row.put(column.path(), stored[at]);
            Object known = column.property() == version && !entity.isReadOnly()
                    ? entity.entry().getVersion()
                    : entity.comparable(column, loaded);
            if (column.property() == version
                    ? !column.isSame(known, stored[at], entity.session())
                    : !rounding.isStoredAs(column, known, stored[at])) {
                differing.add(column);
            }
        }
        boolean changed = differing.stream()
                .anyMatch(column ->
                        provesAnotherWriter(entity, column) || isUnknownTarget(column, row.get(column.path())));
        return new Result(entity, changed ? Verdict.CHANGED : Verdict.SAME, row, differing);
    }

    /** A program may change an attribute that Hibernate does not write, such as the inverse side of a one-to-one. */
    private static boolean provesAnotherWriter(LoadedEntity entity, Attribute column) {
        return column.property() == entity.versionProperty()
                || (column.written() && !(column.type() instanceof EntityType reference && reference.isOneToOne()));
    }

    /** The session would contain the owner of a one-to-one if the program had created it. */
    private boolean isUnknownTarget(Attribute column, @Nullable Object id) {
        return id != null
                && column.type() instanceof EntityType reference
                && reference.isOneToOne()
                && new SessionEntities(reader.session()).byId(reference.getAssociatedEntityName(), id) == null;
    }

    /** Hibernate's snapshot ignores restrictions, so it finds a row that the program has soft-deleted itself. */
    private Verdict explainMissingRow(LoadedEntity entity) {
        Object[] stored = entity.persister().getDatabaseSnapshot(entity.entry().getId(), entity.session());
        Object[] loaded = entity.loadedValues();
        boolean gone = stored == null
                || entity.columns()
                        .filter(column -> entity.persister().getPropertyTypes()[column.property()] instanceof BasicType
                                && provesAnotherWriter(entity, column))
                        .anyMatch(column -> !rounding.isStoredAs(column, column.in(loaded), column.in(stored)));
        return gone ? Verdict.GONE : Verdict.UNKNOWN;
    }

    /** Reports each collection whose rows differ from the elements that the session has last read or written. */
    void compareCollections(
            List<LoadedCollection> collections, BiConsumer<LoadedCollection, LoadedCollection.Difference> differing) {
        for (List<LoadedCollection> ofRole : group(
                collections,
                each -> each.owner().persister().getEntityName()
                        + each.attribute().path())) {
            LoadedCollection first = ofRole.get(0);
            reader.read(
                            ofRole.stream().map(LoadedCollection::owner).toList(),
                            first.columns(),
                            " join " + first.attribute().path() + " c",
                            first.hasPositions() ? " order by index(c)" : "")
                    .ifPresent(rows -> ofRole.forEach(collection -> {
                        var difference = collection.difference(
                                collection.snapshot(),
                                collection.selected(rows.of(collection.owner())),
                                rounding::isStoredAs);
                        if (!difference.isEmpty()) {
                            differing.accept(collection, difference);
                        }
                    }));
        }
    }
}
