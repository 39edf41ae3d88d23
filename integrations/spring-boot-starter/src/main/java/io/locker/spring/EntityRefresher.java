package io.locker.spring;

import io.locker.spring.LoadedCollection.Row;
import io.locker.spring.RowComparison.Verdict;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import org.hibernate.Hibernate;
import org.hibernate.LockMode;
import org.hibernate.persister.entity.EntityPersister;
import org.hibernate.type.EntityType;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.OptimisticLockingFailureException;

/**
 * Brings the entities that a {@link Locked} method uses up to date, each once. Only entities that the session had
 * before the call can be out of date, and only those that another writer has changed are touched.
 */
final class EntityRefresher {
    private final SessionEntities entities;
    private final EntityFinder finder;
    private final RowComparison comparison;
    private final Set<Object> earlier;
    private final Set<Object> visited = SessionEntities.newIdentitySet();
    private final Set<Object> conflicting = SessionEntities.newIdentitySet();
    private final IdentityHashMap<Object, Verdict> verdicts = new IdentityHashMap<>();
    private final List<EntityReload> reloads = new ArrayList<>();

    EntityRefresher(SessionEntities entities, Set<Object> earlier) {
        this.entities = entities;
        this.earlier = earlier;
        finder = new EntityFinder(entities);
        comparison = new RowComparison(new RowReader(entities.session(), false));
    }

    /**
     * Refreshes the entities in a value that the method receives, and those that they refer to.
     *
     * @throws OptimisticLockingFailureException if another writer's change conflicts with an unflushed one in an entity
     *     that the method receives. If it merely can reach that entity, {@link WriteCheck} stops it from writing there.
     */
    void use(@Nullable Object value) {
        List<LoadedEntity> roots = finder.within(value);
        Set<Object> received = SessionEntities.newIdentitySet();
        roots.forEach(root -> received.add(root.instance()));
        // A reload can lead to further entities.
        for (List<LoadedEntity> next = roots; !next.isEmpty(); ) {
            next = refresh(finder.reachableFrom(next, entity -> !visited.contains(entity.instance())), received);
        }
        for (LoadedEntity root : roots) {
            if (conflicting.contains(root.instance())) {
                throw new OptimisticLockingFailureException(
                        "Another transaction has changed an entity that cannot be reloaded, because it has unflushed"
                                + " changes or an array. Retry the whole request, or load the entity only under the"
                                + " lock. "
                                + root.describe());
            }
        }
    }

    /** Returns whether the method has seen the entity as the database had it under the lock. */
    boolean isCurrent(Object instance) {
        Verdict verdict = verdicts.get(instance);
        return (verdict == Verdict.SAME || verdict == Verdict.CHANGED) && !conflicting.contains(instance);
    }

    boolean isGone(@Nullable Object object) {
        LoadedEntity entity = entities.find(object);
        return entity != null && verdicts.get(entity.instance()) == Verdict.GONE;
    }

    /** Detaches a deleted entity whose id the method gives to a new one. Until then, a change of it must still fail. */
    void makeRoomFor(Object created) {
        var session = entities.session();
        if (verdicts.containsValue(Verdict.GONE)
                && Hibernate.isInitialized(created)
                && entities.find(created) == null) {
            EntityPersister persister = session.getEntityPersister(null, Hibernate.unproxy(created));
            Object id = session.getFactory().getPersistenceUnitUtil().getIdentifier(created);
            Object deleted = id == null ? null : entities.byId(persister.getEntityName(), id);
            if (isGone(deleted)) {
                session.detach(deleted);
            }
        }
    }

    List<EntityReload> reloads() {
        return reloads;
    }

    /** Returns the entities to which the reloaded properties and collections refer. */
    private List<LoadedEntity> refresh(List<LoadedEntity> reached, Set<Object> received) {
        reached.forEach(entity -> visited.add(entity.instance()));
        List<LoadedEntity> suspects = reached.stream().filter(this::mayBeStale).toList();
        List<LoadedEntity> reloaded = new ArrayList<>();
        suspects.stream()
                .filter(LoadedEntity::isWhollyWritten)
                .forEach(entity -> verdicts.put(entity.instance(), Verdict.SAME));
        List<LoadedEntity> unwritten =
                suspects.stream().filter(entity -> !entity.isWhollyWritten()).toList();
        for (var result : comparison.compare(unwritten, entity -> received.contains(entity.instance()))) {
            verdicts.put(result.entity().instance(), result.verdict());
            if (result.verdict() == Verdict.CHANGED && reload(new EntityReload(result))) {
                reloaded.add(result.entity());
            }
        }
        List<LoadedCollection> collections = suspects.stream()
                .filter(entity -> isCurrent(entity.instance()))
                .flatMap(entity -> entity.collections().stream())
                .toList();
        comparison.compareCollections(collections, (collection, difference) -> {
            if (difference.removed().stream().anyMatch(row -> wasRemovedElsewhere(collection, row))
                    || difference.added().stream().anyMatch(row -> wasAddedElsewhere(collection, row))) {
                if (collection.reload()) {
                    reloaded.add(collection.owner());
                } else {
                    conflicting.add(collection.owner().instance());
                }
            }
        });
        reloaded.forEach(entity -> visited.remove(entity.instance()));
        return reloaded;
    }

    private boolean mayBeStale(LoadedEntity entity) {
        return earlier.contains(entity.instance())
                && !verdicts.containsKey(entity.instance())
                && entity.entry().isExistsInDatabase()
                && !entity.isDeleted()
                && entity.hasKnownState();
    }

    private boolean reload(EntityReload reload) {
        if (reload.conflictsWithChanges()) {
            conflicting.add(reload.entity().instance());
            return false;
        }
        reload.apply();
        reloads.add(reload);
        return true;
    }

    /*
     * A collection of entities can differ from the database through the program's own doing: it need not maintain the
     * inverse side of an association, and may delete or soft-delete an element without removing it. The element's own
     * row tells these cases from another writer's.
     */

    private boolean wasRemovedElsewhere(LoadedCollection collection, Row row) {
        if (elementType(collection) == null) {
            return true;
        }
        LoadedEntity element = entities.find(row.element());
        if (element == null || element.isDeleted() || !element.entry().isExistsInDatabase()) {
            return false;
        }
        Verdict verdict = verdictOn(element);
        return (collection.isInverse() || collection.isRestricted())
                ? verdict == Verdict.CHANGED || verdict == Verdict.GONE
                : verdict != Verdict.UNKNOWN;
    }

    private boolean wasAddedElsewhere(LoadedCollection collection, Row row) {
        EntityType type = elementType(collection);
        Object id = row.values().get(row.values().size() - 1);
        if (type == null || id == null || !collection.isInverse()) {
            return true;
        }
        LoadedEntity element = entities.find(entities.byId(type.getAssociatedEntityName(), id));
        if (element == null) {
            return true;
        }
        return earlier.contains(element.instance())
                ? verdictOn(element) == Verdict.CHANGED
                : element.entry().getLockMode() != LockMode.WRITE;
    }

    private static @Nullable EntityType elementType(LoadedCollection collection) {
        return collection.elementType() instanceof EntityType type ? type : null;
    }

    private Verdict verdictOn(LoadedEntity entity) {
        if (!entity.hasKnownState()) {
            return Verdict.UNKNOWN;
        }
        Verdict known = verdicts.getOrDefault(entity.instance(), Verdict.UNKNOWN);
        return known != Verdict.UNKNOWN
                ? known
                : comparison.compare(List.of(entity), any -> true).get(0).verdict();
    }
}
