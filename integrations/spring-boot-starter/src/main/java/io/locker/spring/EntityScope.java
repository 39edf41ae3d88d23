package io.locker.spring;

import jakarta.persistence.EntityManager;
import jakarta.persistence.OptimisticLockException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.hibernate.FlushMode;
import org.hibernate.dialect.MySQLDialect;
import org.hibernate.engine.spi.SessionImplementor;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.orm.jpa.EntityManagerFactoryUtils;
import org.springframework.orm.jpa.EntityManagerHolder;

/**
 * Watches one Hibernate session while a {@link Locked} method runs. It keeps three rules, of which the earlier wins:
 *
 * <ol>
 *   <li>Without another writer, nothing changes: no entity is touched, and nothing is flushed. Only the entities that
 *       the method uses are compared with the database.
 *   <li>No write succeeds that would fail without the lock. A version that was reloaded for the method is taken back
 *       afterwards.
 *   <li>What the method reads and writes is exact ({@link EntityRefresher}), or the write fails ({@link WriteCheck}).
 * </ol>
 */
final class EntityScope implements PersistenceContexts.Scope {
    private final EntityManagerHolder holder;
    private final SessionImplementor session;
    private final SessionEntities entities;
    private final EntityRefresher refresher;
    private final WriteCheck writeCheck;
    private Runnable stopWatching = () -> {};
    private boolean working;

    private EntityScope(EntityManagerHolder holder, SessionImplementor session, boolean olderSnapshot) {
        this.holder = holder;
        this.session = session;
        entities = new SessionEntities(session);
        Set<Object> earlier = SessionEntities.newIdentitySet();
        List<LoadedEntity> present = entities.all();
        present.forEach(entity -> earlier.add(entity.instance()));
        EntityRefresher used = new EntityRefresher(entities, earlier);
        refresher = used;
        writeCheck = new WriteCheck(
                entities, present, each -> earlier.contains(each) && !used.isCurrent(each), olderSnapshot);
    }

    static @Nullable SessionImplementor sessionOf(EntityManager manager) {
        return manager.getDelegate() instanceof SessionImplementor session ? session : null;
    }

    /**
     * Returns a scope, or nothing if the session cannot contain anything that is older than the lock.
     *
     * @param olderTransaction whether the method runs in a transaction that began before the lock was granted
     */
    static Optional<PersistenceContexts.Scope> of(EntityManagerHolder holder, boolean olderTransaction) {
        SessionImplementor session = sessionOf(holder.getEntityManager());
        if (session == null || isCallingBack(session)) {
            return Optional.empty();
        }
        // Other databases refuse to update a row that is newer than the transaction's snapshot.
        boolean olderSnapshot = olderTransaction
                && session.isTransactionInProgress()
                && session.getJdbcServices().getDialect() instanceof MySQLDialect;
        return olderSnapshot || session.getPersistenceContext().getNumberOfManagedEntities() > 0
                ? Optional.of(new EntityScope(holder, session, olderSnapshot))
                : Optional.empty();
    }

    /** An entity listener may call a locked method, and must not disturb the flush or load that is under way. */
    private static boolean isCallingBack(SessionImplementor session) {
        var context = session.getPersistenceContext();
        return context.isFlushing() || !context.isLoadFinished();
    }

    @Override
    public void enter(Object[] arguments) {
        Runnable stopListening = SessionListener.listen(session, this);
        Runnable stopObserving = QueryObserver.observe(holder, this);
        stopWatching = () -> {
            stopObserving.run();
            stopListening.run();
        };
        for (Object argument : arguments) {
            use(argument);
        }
    }

    /** Refreshes the entities in a value that the method receives. */
    void use(@Nullable Object value) {
        if (value != null && !working && session.isOpen() && !isCallingBack(session)) {
            working = true;
            try {
                refresher.use(value);
            } finally {
                working = false;
            }
        }
    }

    /** Returns whether another writer has deleted an entity that the session still contains. */
    boolean isGone(@Nullable Object entity) {
        return refresher.isGone(entity);
    }

    void beforeSave(Object entity) {
        refresher.makeRoomFor(entity);
    }

    /** Throws JPA's exception, because Spring would not translate its own one during a commit. */
    void beforeFlush() {
        if (!working && !isCallingBack(session)) {
            findLostUpdate().ifPresent(message -> {
                throw new OptimisticLockException(message);
            });
        }
    }

    @Override
    public void checkWrites() {
        if (session.isOpen()) {
            findLostUpdate().ifPresent(message -> {
                throw new OptimisticLockingFailureException(message);
            });
        }
    }

    /** Also dooms the transaction, which would otherwise commit the change if the caller caught the exception. */
    private Optional<String> findLostUpdate() {
        Optional<String> message = writeCheck.findLostUpdate();
        if (message.isPresent() && session.isTransactionInProgress()) {
            session.markForRollbackOnly();
        }
        return message;
    }

    @Override
    public void exit() {
        stopWatching.run();
    }

    @Override
    public void giveBack(@Nullable Object result, boolean succeeded) {
        if (!session.isOpen()) {
            return;
        }
        List<EntityReload> reloads = refresher.reloads().stream()
                .filter(reload -> isManaged(reload) && reload.defeatsOptimisticLock())
                .toList();
        if (reloads.isEmpty()) {
            return;
        }
        try {
            if (succeeded && reloads.stream().anyMatch(reload -> isChanged(reload.entity()))) {
                flushIntoCallersTransaction();
            }
        } finally {
            Set<Object> returned = SessionEntities.newIdentitySet();
            new EntityFinder(entities).within(result).forEach(entity -> returned.add(entity.instance()));
            reloads.stream()
                    .filter(this::isManaged)
                    .forEach(reload ->
                            reload.giveBack(returned.contains(reload.entity().instance())));
        }
    }

    private boolean isManaged(EntityReload reload) {
        return entities.find(reload.entity().instance()) != null;
    }

    private static boolean isChanged(LoadedEntity entity) {
        return entity.isDeleted()
                || !entity.changedColumns().isEmpty()
                || !entity.changedCollections().isEmpty();
    }

    /** Only a transaction that would have failed without the lock gets this additional flush. */
    private void flushIntoCallersTransaction() {
        if (session.isTransactionInProgress() && session.getHibernateFlushMode() != FlushMode.MANUAL) {
            try {
                session.flush();
            } catch (RuntimeException e) {
                RuntimeException translated = EntityManagerFactoryUtils.convertJpaAccessExceptionIfPossible(e);
                throw translated == null ? e : translated;
            }
        }
    }
}
