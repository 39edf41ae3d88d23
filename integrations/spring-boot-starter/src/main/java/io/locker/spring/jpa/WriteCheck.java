package io.locker.spring.jpa;

import io.locker.spring.jpa.RowReader.Purpose;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.hibernate.FlushMode;
import org.hibernate.dialect.MySQLDialect;
import org.jspecify.annotations.Nullable;

/**
 * Finds a write that is certain to lose an update, among the entities that a locked method uses or changes. The
 * caller's changes of other entities are not the lock's business.
 *
 * <p>On MySQL and MariaDB, a write in the caller's transaction is checked by a locking read. Their {@code REPEATABLE
 * READ} lets an update overwrite a row that is newer than the snapshot. PostgreSQL refuses that itself.
 */
final class WriteCheck {
    /** Whether queries may return rows that are older than the lock. Only MySQL lets an update overwrite newer ones. */
    final boolean olderSnapshot;

    private final EntityFinder finder;
    private final EntityRules rules;
    private final EntityRules.Call call;
    private final RowReader reader;
    private final Set<Object> used;
    private final Set<Object> current = PersistenceContexts.newIdentitySet();
    private final Set<Object> deletedByCaller = PersistenceContexts.newIdentitySet();
    private final IdentityHashMap<Object, Map<Attribute, @Nullable Object>> callersChanges = new IdentityHashMap<>();
    private final IdentityHashMap<Object, Map<?, ?>> checkedElements = new IdentityHashMap<>();
    private final List<Risk> risks = new ArrayList<>();

    /** A loss that the entity's row will not show. */
    private record Risk(LoadedEntity entity, BooleanSupplier hasOccurred) {}

    /** Takes the set of entities that the method has used, which grows during the call. */
    WriteCheck(EntityFinder finder, EntityRules rules, EntityRules.Call call, Set<Object> used) {
        this.used = used;
        this.finder = finder;
        this.rules = rules;
        this.call = call;
        var session = finder.session();
        olderSnapshot = call.olderTransaction()
                && session.isTransactionInProgress()
                && session.getJdbcServices().getDialect() instanceof MySQLDialect;
        reader = new RowReader(session, rules, olderSnapshot ? Purpose.LOCKING_CHECK : Purpose.CHECK);
        suspects().forEach(this::noteCallersChanges);
    }

    private List<LoadedEntity> suspects() {
        return finder.all().stream()
                .filter(entity -> (olderSnapshot || call.older().contains(entity.instance())) && !entity.isReadOnly())
                .toList();
    }

    private void noteCallersChanges(LoadedEntity entity) {
        if (entity.isDeleted()) {
            deletedByCaller.add(entity.instance());
        }
        for (Attribute column : entity.changedColumns()) {
            callersChanges
                    .computeIfAbsent(entity.instance(), same -> new HashMap<>())
                    .put(column, column.copy(entity.comparable(column, entity.values()), entity.session()));
        }
        ChangedCollection.of(entity).forEach(each -> checkedElements.put(each.wrapper(), each.elements()));
    }

    /** Notes that the entity equals what a plain query has returned under the lock. */
    void markCurrent(LoadedEntity entity) {
        if (!olderSnapshot) {
            current.add(entity.instance());
        }
    }

    /** A query can flush the caller's change before it hands that entity to the method. */
    void beforeUpdate(Object instance) {
        LoadedEntity entity = callersChanges.remove(instance) == null ? null : finder.find(instance);
        if (entity != null
                && needsCheck(entity)
                && !entity.hasOptimisticLock()
                && reader.compare(List.of(entity)).stream().anyMatch(this::wouldOverwrite)) {
            Doubt.CALLERS_WRITE.warn(rules, entity.describe());
            risks.add(new Risk(entity, () -> used.contains(instance) || isWritten(entity)));
        }
    }

    /** Returns the message for the first update that is lost, or that a flush would lose. */
    Optional<String> findLostUpdate() {
        List<LoadedEntity> suspects = suspects();
        List<LoadedEntity> losing = new ArrayList<>();
        risks.stream().filter(risk -> risk.hasOccurred.getAsBoolean()).forEach(risk -> losing.add(risk.entity));
        for (StoredRow row : reader.compare(suspects.stream()
                .filter(each -> needsCheck(each) && isWritten(each))
                .toList())) {
            LoadedEntity entity = row.entity();
            if (!row.showsAnotherWriter()) {
                current.add(entity.instance());
            } else if (entity.hasOptimisticLock()) {
                Doubt.VERSION.warn(rules, entity.describe());
            } else if (wouldOverwrite(row)) {
                losing.add(entity);
            } else {
                Doubt.OUTDATED.warn(rules, entity.describe());
            }
        }
        suspects.stream()
                .filter(owner -> ChangedCollection.of(owner).stream().anyMatch(this::losesElement))
                .forEach(losing::add);
        return losing.stream().findFirst().map(this::message);
    }

    private boolean wouldOverwrite(StoredRow row) {
        return new WriterProof(row, reader).showsLostUpdate();
    }

    private boolean needsCheck(LoadedEntity entity) {
        return !current.contains(entity.instance()) && entity.mayDifferFromRow();
    }

    private boolean isWritten(LoadedEntity entity) {
        var session = entity.session();
        if (entity.isDeleted()) {
            return !deletedByCaller.contains(entity.instance());
        }
        if (used.contains(entity.instance())
                && session.isTransactionInProgress()
                && session.getHibernateFlushMode() != FlushMode.MANUAL) {
            return !entity.dirtyColumns().isEmpty();
        }
        var before = callersChanges.getOrDefault(entity.instance(), Map.of());
        return entity.changedColumns().stream()
                .anyMatch(column -> !before.containsKey(column)
                        || !column.isSame(before.get(column), entity.comparable(column, entity.values()), session));
    }

    private boolean losesElement(ChangedCollection collection) {
        Map<?, ?> elements = collection.elements();
        if (!(olderSnapshot || call.older().contains(collection.wrapper()))
                || collection.hasElements(checkedElements.get(collection.wrapper()))) {
            return false;
        }
        if (!call.reentered()) {
            Doubt.COLLECTION.warn(rules, "collection=" + collection.wrapper().getRole());
        }
        boolean loses = !collection.owner().hasOptimisticLock() && collection.overwritesNewerElement(reader);
        if (!loses) {
            checkedElements.put(collection.wrapper(), elements);
        }
        return loses;
    }

    private String message(LoadedEntity entity) {
        if (olderSnapshot) {
            return "The @Locked method would overwrite a newer row, because its transaction began before the lock was"
                    + " granted. Retry the whole transaction, or put @Locked on the method that begins it. "
                    + entity.describe();
        }
        return "The @Locked method would overwrite a newer row with an entity that was loaded before the lock was"
                + " granted. Retry the whole request, or take the lock before loading. "
                + entity.describe();
    }
}
