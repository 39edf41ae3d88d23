package io.locker.spring.jpa;

import io.locker.spring.jpa.RowReader.Purpose;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.hibernate.Hibernate;
import org.hibernate.collection.spi.PersistentCollection;
import org.hibernate.engine.spi.SessionImplementor;
import org.jspecify.annotations.Nullable;

/** Applies the {@link EntityRules} to one Hibernate session during one call. */
final class EntityScope {
    private final SessionImplementor session;
    private final EntityRules rules;
    private final EntityRules.Call call;
    private final EntityFinder finder;
    private final WriteCheck writeCheck;
    private final Set<Object> detachedArguments = PersistenceContexts.newIdentitySet();
    private final Set<Object> used = PersistenceContexts.newIdentitySet();
    private final Set<Object> gone = PersistenceContexts.newIdentitySet();
    private boolean working;

    EntityScope(SessionImplementor session, EntityRules rules, EntityRules.Call call, Object[] arguments) {
        this.session = session;
        this.rules = rules;
        this.call = call;
        finder = new EntityFinder(session);
        writeCheck = new WriteCheck(finder, rules, call, used);
        if (call.boundUnderLock()) {
            finder.all().forEach(entity -> Doubt.warnIfCached(entity.persister(), rules));
        } else if (!call.reentered()) {
            var types = session.getFactory().getMappingMetamodel();
            finder.within(arguments, other -> {
                if (types.findEntityDescriptor(other.getClass()) != null) {
                    detachedArguments.add(other);
                }
            });
        }
    }

    boolean isNeeded() {
        return isIdle() && (!call.older().isEmpty() || !detachedArguments.isEmpty() || writeCheck.olderSnapshot);
    }

    boolean watches(SessionImplementor other) {
        return session.equals(other);
    }

    /** An entity listener may call a locked method, and must not disturb the flush or load that is under way. */
    private boolean isIdle() {
        return !working
                && session.isOpen()
                && !session.getPersistenceContext().isFlushing()
                && session.getPersistenceContext().isLoadFinished();
    }

    /** Compares the entities in a value that the method receives, and those that they refer to, each once. */
    void use(@Nullable Object value) {
        if (!isIdle()) {
            return;
        }
        working = true;
        try {
            compare(finder.within(value, this::warnIfOlderCollection));
        } finally {
            working = false;
        }
    }

    private void compare(List<LoadedEntity> received) {
        List<LoadedEntity> suspects = new ArrayList<>();
        for (LoadedEntity entity : finder.reachableFrom(received, used, this::warnIfOlderCollection)) {
            Doubt.warnIfCached(entity.persister(), rules);
            if (call.older().contains(entity.instance()) && entity.mayDifferFromRow() && !entity.isDeleted()) {
                suspects.add(entity);
            }
        }
        List<StoredRow> rows =
                new RowReader(session, rules, rules.copiesColumns() ? Purpose.COPY : Purpose.CHECK).compare(suspects);
        rows.forEach(this::refresh);
        // A copied reference may lead to an older entity that was out of reach.
        Object[] referenced = rows.stream()
                .flatMap(row -> Stream.concat(row.differing().keySet().stream(), row.uncompared().keySet().stream())
                        .filter(each -> each.type().isAssociationType())
                        .map(each -> each.in(row.entity().values())))
                .toArray();
        if (referenced.length > 0) {
            compare(finder.within(referenced, other -> {}));
        }
    }

    private void warnIfOlderCollection(Object value) {
        if (value instanceof PersistentCollection<?> fetched && call.older().contains(value) && !call.reentered()) {
            Doubt.COLLECTION.warn(rules, "collection=" + fetched.getRole());
        }
    }

    private void refresh(StoredRow row) {
        LoadedEntity entity = row.entity();
        if (row.isSame()) {
            if (!row.uncompared().isEmpty() && !entity.hasOptimisticLock()) {
                copy(row);
            }
            writeCheck.markCurrent(entity);
        } else if (entity.hasOptimisticLock()) {
            refreshVersioned(row);
        } else if (copy(row)) {
            rules.afterCopy(entity.describe());
            writeCheck.markCurrent(entity);
        } else {
            Doubt.OUTDATED.warn(rules, entity.describe());
        }
        if (row.gone() && (!entity.hasOptimisticLock() || rules.refreshesVersioned())) {
            gone.add(entity.instance());
        }
    }

    private boolean copy(StoredRow row) {
        return rules.copiesColumns()
                && row.entity().changedColumns().isEmpty()
                && !row.entity().hasLoadCallback()
                && new ColumnCopy(row).apply(finder, writeCheck);
    }

    /** A refresh can cascade, and would then discard the unflushed changes of other entities too. */
    private void refreshVersioned(StoredRow row) {
        LoadedEntity entity = finder.find(row.entity().instance());
        if (entity == null || !row.showsAnotherWriter()) {
            return;
        }
        if (rules.refreshesVersioned() && !row.gone() && finder.isUnchangedWithCascade(entity)) {
            session.refresh(entity.instance());
        } else {
            Doubt.VERSION.warn(rules, entity.describe());
        }
    }

    /** Returns whether another writer has deleted an entity that the session still contains. */
    boolean isGone(@Nullable Object object) {
        LoadedEntity entity = finder.find(object);
        return entity != null && gone.contains(entity.instance());
    }

    /** Detaches a deleted entity whose id the method gives to a new one. Until then, a change of it must still fail. */
    void beforeSave(Object created) {
        if (!gone.isEmpty() && Hibernate.isInitialized(created) && finder.find(created) == null) {
            String type =
                    session.getEntityPersister(null, Hibernate.unproxy(created)).getEntityName();
            Object deleted = finder.byId(
                    type, session.getFactory().getPersistenceUnitUtil().getIdentifier(created));
            if (isGone(deleted)) {
                session.detach(deleted);
            }
        }
    }

    void afterSave(Object original, @Nullable Object merged) {
        LoadedEntity entity = detachedArguments.contains(original) ? finder.find(merged) : null;
        if (entity != null && entity.mayDifferFromRow() && !entity.hasOptimisticLock()) {
            Doubt.DETACHED.warn(rules, entity.describe());
        }
    }

    void beforeUpdate(Object entity) {
        writeCheck.beforeUpdate(entity);
    }

    /** Also dooms the transaction, which would otherwise commit the change if the caller caught the exception. */
    void checkWrites(Function<String, RuntimeException> failure) {
        Optional<String> lostUpdate = isIdle() ? writeCheck.findLostUpdate() : Optional.empty();
        if (lostUpdate.isPresent()) {
            if (session.isTransactionInProgress()) {
                session.markForRollbackOnly();
            }
            throw failure.apply(lostUpdate.get());
        }
    }
}
