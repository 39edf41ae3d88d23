package io.locker.spring.jpa;

import io.locker.spring.jpa.RowReader.Purpose;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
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
        if (!call.boundUnderLock() && !call.reentered()) {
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
            if (call.older().contains(entity.instance()) && entity.mayDifferFromRow() && !entity.isDeleted()) {
                suspects.add(entity);
            }
        }
        new RowReader(session, rules, Purpose.CHECK).compare(suspects).forEach(this::note);
    }

    private void warnIfOlderCollection(Object value) {
        if (value instanceof PersistentCollection<?> fetched && call.older().contains(value) && !call.reentered()) {
            Doubt.COLLECTION.warn(rules, "collection=" + fetched.getRole());
        }
    }

    private void note(StoredRow row) {
        LoadedEntity entity = row.entity();
        if (row.isSame()) {
            writeCheck.markCurrent(entity);
        } else if (!entity.hasOptimisticLock()) {
            Doubt.OUTDATED.warn(rules, entity.describe());
            if (row.gone()) {
                gone.add(entity.instance());
            }
        } else if (row.showsAnotherWriter()) {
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
