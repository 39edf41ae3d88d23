package io.locker.spring;

import jakarta.persistence.EntityManager;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.engine.spi.Status;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Brings a Hibernate session up to date. Entities are refreshed in place, because clearing the session would detach the
 * caller's objects and drop its changes. JPA cannot list managed entities, so this uses Hibernate's SPI.
 */
record HibernateContext(SessionImplementor session) {

    static @Nullable HibernateContext of(EntityManager manager) {
        return manager.getDelegate() instanceof SessionImplementor session ? new HibernateContext(session) : null;
    }

    void releaseIdleConnection() {
        var connection = session.getJdbcCoordinator().getLogicalConnection();
        if (!session.isTransactionInProgress()
                && connection.isPhysicallyConnected()
                && !connection.getResourceRegistry().hasRegisteredResources()) {
            var unused = connection.manualDisconnect();
        }
    }

    void refresh() {
        if (session.getPersistenceContext().isFlushing()) {
            return; // an entity listener is calling, and must not change the session
        }
        Set<Object> suspects = RowComparison.possiblyStale(session, entities());
        if (suspects.isEmpty()) {
            return;
        }
        List<LoadedEntity> unchanged = new ArrayList<>();
        List<LoadedEntity> changed = new ArrayList<>();
        for (LoadedEntity entity : entities()) {
            (entity.hasUnflushedChanges() ? changed : unchanged).add(entity);
        }
        for (LoadedEntity entity : changed) {
            if (suspects.contains(entity.instance()) && entity.isStale()) {
                throw conflict("another transaction has changed its row", entity);
            }
        }
        // A refresh would discard changes in a collection or at the end of a cascade, unless they are flushed.
        if (changed.stream().anyMatch(LoadedEntity::hasLoadedCollection)
                || (!changed.isEmpty() && unchanged.stream().anyMatch(LoadedEntity::cascadesRefresh))) {
            if (!session.isTransactionInProgress()
                    || TransactionSynchronizationManager.isCurrentTransactionReadOnly()) {
                throw conflict("there is no read-write transaction in which to flush the changes", changed.get(0));
            }
            for (LoadedEntity entity : unchanged) {
                if (suspects.contains(entity.instance()) && entity.isWrittenByFlush() && entity.isStale()) {
                    throw conflict(
                            "a flush would overwrite its newer row, because an attribute lacks equals()", entity);
                }
            }
            session.flush();
            unchanged = entities();
        }
        reload(unchanged.stream()
                .filter(entity -> suspects.contains(entity.instance()) && entity.isRefreshable())
                .toList());
    }

    private List<LoadedEntity> entities() {
        return Stream.of(session.getPersistenceContext().reentrantSafeEntityEntries())
                .filter(each -> Set.of(Status.MANAGED, Status.READ_ONLY, Status.DELETED)
                        .contains(each.getValue().getStatus()))
                .map(each -> new LoadedEntity(session, each.getKey(), each.getValue()))
                .toList();
    }

    /** Refreshing a deleted row would mark the transaction for rollback, so such entities are detached first. */
    private void reload(List<LoadedEntity> entities) {
        Set<Object> deleted = Collections.newSetFromMap(new IdentityHashMap<>());
        entities.stream().filter(LoadedEntity::isRowDeleted).forEach(entity -> deleted.add(entity.instance()));
        if (!deleted.isEmpty()) {
            deleted.forEach(session::detach);
            entities.stream()
                    .filter(entity -> session.contains(entity.instance()))
                    .forEach(entity -> entity.dropReferencesTo(deleted));
        }
        for (LoadedEntity entity : entities) {
            if (session.contains(entity.instance())) {
                session.refresh(entity.instance());
            }
        }
    }

    private static RuntimeException conflict(String why, LoadedEntity entity) {
        return new OptimisticLockingFailureException(
                "@Locked cannot reload an entity without discarding the caller's unflushed changes. Change the entity"
                        + " under the lock, or set refresh = false. entity="
                        + entity.entry().getEntityName() + " id="
                        + entity.entry().getId() + " why=" + why);
    }
}
