package io.locker.spring;

import io.locker.spring.RowComparison.Verdict;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.hibernate.LockMode;
import org.jspecify.annotations.Nullable;

/**
 * Finds a change by a {@link Locked} method that would overwrite a row which the method has not seen. That happens if
 * the method reached the entity unnoticed, or read it from an older snapshot. The caller's own changes are not checked.
 */
final class WriteCheck {
    private final SessionEntities entities;
    private final Predicate<Object> needsCheck;
    private final boolean olderSnapshot;
    private final RowComparison comparison;
    private final IdentityHashMap<Object, Changes> callersChanges = new IdentityHashMap<>();
    private final IdentityHashMap<Object, Set<String>> passed = new IdentityHashMap<>();

    /** The unflushed changes of an entity, by the paths of its attributes. */
    private record Changes(
            boolean deleted,
            Map<String, @Nullable Object> columns,
            Map<String, List<LoadedCollection.Row>> collections) {
        static final Changes NONE = new Changes(false, Map.of(), Map.of());
    }

    /**
     * Notes the caller's changes of the entities that are present.
     *
     * @param needsCheck selects the entities whose state may be older than the lock
     * @param olderSnapshot whether plain queries may return rows that are older than the lock, and an update would not
     *     fail by itself
     */
    WriteCheck(
            SessionEntities entities, List<LoadedEntity> present, Predicate<Object> needsCheck, boolean olderSnapshot) {
        this.entities = entities;
        this.needsCheck = needsCheck;
        this.olderSnapshot = olderSnapshot;
        comparison = new RowComparison(new RowReader(entities.session(), olderSnapshot));
        present.stream().filter(WriteCheck::canLoseUpdates).forEach(this::noteChanges);
    }

    private static boolean canLoseUpdates(LoadedEntity entity) {
        return entity.entry().isExistsInDatabase() && !entity.isReadOnly() && !entity.hasOptimisticLock();
    }

    private void noteChanges(LoadedEntity entity) {
        List<Attribute> columns = entity.changedColumns();
        List<LoadedCollection> collections = entity.changedCollections();
        if (entity.isDeleted() || !columns.isEmpty() || !collections.isEmpty()) {
            Changes changes = new Changes(entity.isDeleted(), new HashMap<>(), new HashMap<>());
            Object[] values = entity.values();
            columns.forEach(column -> changes.columns.put(
                    column.path(), column.copy(entity.comparable(column, values), entity.session())));
            collections.forEach(each -> changes.collections.put(each.attribute().path(), each.content()));
            callersChanges.put(entity.instance(), changes);
        }
    }

    /** Returns the message for the first update that a flush would lose. */
    Optional<String> findLostUpdate() {
        List<LoadedEntity> rows = new ArrayList<>();
        List<LoadedCollection> collections = new ArrayList<>();
        for (LoadedEntity entity : entities.all()) {
            if (canLoseUpdates(entity) && (olderSnapshot || needsCheck.test(entity.instance()))) {
                Changes before = callersChanges.getOrDefault(entity.instance(), Changes.NONE);
                // A row that this transaction has written is locked.
                if (entity.entry().getLockMode() != LockMode.WRITE
                        && !hasPassed(entity, "e")
                        && isRowChanged(entity, before)) {
                    rows.add(entity);
                }
                entity.changedCollections().stream()
                        .filter(each -> !hasPassed(entity, each.attribute().path()) && isChanged(each, before))
                        .forEach(collections::add);
            }
        }
        List<LoadedEntity> stale = new ArrayList<>();
        comparison.compare(rows, any -> true).stream()
                .filter(WriteCheck::isStale)
                .forEach(result -> stale.add(result.entity()));
        comparison.compareCollections(collections, (collection, difference) -> {
            if (!collection.isRestricted() || !difference.added().isEmpty()) {
                stale.add(collection.owner());
            }
        });
        if (stale.isEmpty()) {
            rows.forEach(entity -> pass(entity, "e"));
            collections.forEach(each -> pass(each.owner(), each.attribute().path()));
        }
        return stale.stream().findFirst().map(this::message);
    }

    private boolean hasPassed(LoadedEntity entity, String path) {
        return passed.getOrDefault(entity.instance(), Set.of()).contains(path);
    }

    private void pass(LoadedEntity entity, String path) {
        passed.computeIfAbsent(entity.instance(), same -> new HashSet<>()).add(path);
    }

    private static boolean isRowChanged(LoadedEntity entity, Changes before) {
        if (entity.isDeleted()) {
            return !before.deleted;
        }
        Object[] values = entity.values();
        return entity.changedColumns().stream()
                .anyMatch(column -> !before.columns.containsKey(column.path())
                        || !column.isSame(
                                before.columns.get(column.path()),
                                entity.comparable(column, values),
                                entity.session()));
    }

    private static boolean isChanged(LoadedCollection collection, Changes before) {
        List<LoadedCollection.Row> content =
                before.collections.get(collection.attribute().path());
        return content == null
                || !collection.difference(content, collection.content()).isEmpty();
    }

    /** A time alone proves no other writer, because a trigger may have set it when this session wrote the row. */
    private static boolean isStale(RowComparison.Result result) {
        if (result.verdict() != Verdict.CHANGED) {
            return result.verdict() == Verdict.GONE;
        }
        List<Attribute> changed = result.entity().changedColumns();
        return result.differing().stream()
                .filter(Attribute::written)
                .anyMatch(column -> changed.contains(column)
                        || ColumnRounding.time(result.row().get(column.path())) == null);
    }

    private String message(LoadedEntity entity) {
        if (olderSnapshot) {
            return "The @Locked method would overwrite a newer row, because its transaction began before the lock was"
                    + " granted. Retry the whole transaction, or put @Locked on the method that begins it. "
                    + entity.describe();
        }
        return "The @Locked method would overwrite a newer row with an entity that was loaded before the lock was"
                + " granted. Retry the whole request, or let the method load the entity or receive it as an argument. "
                + entity.describe();
    }
}
