package io.locker.spring.jpa;

import jakarta.persistence.Tuple;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.ConcurrentModificationException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.hibernate.Hibernate;
import org.hibernate.collection.spi.PersistentCollection;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.engine.spi.Status;
import org.hibernate.proxy.HibernateProxy;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ReflectionUtils;

/** Finds the entities that a method can reach from a value. It calls no code of the program, and loads nothing. */
final class EntityFinder {
    /** Enough for a page of transfer objects, but not for the beans behind a lambda that has captured {@code this}. */
    private static final int DEPTH = 5;

    /** These wrap another collection, which may be lazy, locked or the program's own. */
    private static final Pattern VIEW =
            Pattern.compile("java\\.util\\.Collections\\$(Unmodifiable|Synchronized|Checked).*");

    private static final Pattern LIBRARY = Pattern.compile(
            "(java|javax|jakarta|jdk|sun|org\\.hibernate|org\\.springframework(?!\\.data\\.domain))\\..*");

    private static final Set<Status> LOADED = Set.of(Status.MANAGED, Status.READ_ONLY, Status.DELETED);

    private final SessionImplementor session;
    private final Map<String, List<Attribute>> attributes = new HashMap<>();

    EntityFinder(SessionImplementor session) {
        this.session = session;
    }

    SessionImplementor session() {
        return session;
    }

    List<LoadedEntity> all() {
        return Stream.of(session.getPersistenceContext().reentrantSafeEntityEntries())
                .flatMap(each -> Stream.ofNullable(find(each.getKey())))
                .toList();
    }

    /** Returns the entity that an object is or stands for, or null if the session has not loaded such an entity. */
    @Nullable
    LoadedEntity find(@Nullable Object object) {
        if (object instanceof HibernateProxy proxy) {
            var target = proxy.getHibernateLazyInitializer();
            return find(
                    target.isUninitialized()
                            ? byId(target.getEntityName(), target.getInternalIdentifier())
                            : Hibernate.unproxy(proxy));
        }
        var entry = object == null ? null : session.getPersistenceContext().getEntry(object);
        if (object == null
                || entry == null
                || !LOADED.contains(entry.getStatus())
                || !Hibernate.isInitialized(object)) {
            return null;
        }
        var mapped =
                attributes.computeIfAbsent(entry.getEntityName(), name -> Attribute.of(entry.getPersister(), session));
        return new LoadedEntity(session, object, entry, mapped);
    }

    @Nullable
    Object byId(String entityName, @Nullable Object id) {
        var persister = session.getFactory().getMappingMetamodel().getEntityDescriptor(entityName);
        return id == null ? null : session.getPersistenceContext().getEntity(session.generateEntityKey(id, persister));
    }

    /** Returns the entities in a value or in its containers and fields, and reports the other objects on the way. */
    List<LoadedEntity> within(@Nullable Object value, Consumer<Object> others) {
        List<LoadedEntity> found = new ArrayList<>();
        Set<Object> seen = PersistenceContexts.newIdentitySet();
        List<@Nullable Object> level = new ArrayList<>();
        level.add(value);
        for (int depth = 0; depth <= DEPTH; depth++) {
            List<@Nullable Object> next = new ArrayList<>();
            for (Object each : level) {
                if (each != null && !(each instanceof String || each instanceof Number) && seen.add(each)) {
                    LoadedEntity entity = find(each);
                    if (entity != null) {
                        found.add(entity);
                    } else if (depth < DEPTH && Hibernate.isInitialized(each)) {
                        others.accept(each);
                        if (!addElements(each, next)) {
                            addFields(each, next);
                        }
                    }
                }
            }
            level = next;
        }
        return found;
    }

    /**
     * Visits and returns the roots, and the nearest entities that their loaded associations lead to. The limit on the
     * latter keeps the cost of a call independent of the size of the session.
     */
    List<LoadedEntity> reachableFrom(List<LoadedEntity> roots, Set<Object> visited, Consumer<Object> others) {
        List<LoadedEntity> found = new ArrayList<>();
        roots.stream().filter(root -> visited.add(root.instance())).forEach(found::add);
        int limit = found.size() + RowReader.BATCH_SIZE - 1;
        for (int at = 0; at < found.size() && found.size() < limit; at++) {
            for (LoadedEntity next : within(associations(found.get(at)), others)) {
                if (found.size() < limit && visited.add(next.instance())) {
                    found.add(next);
                }
            }
        }
        return found;
    }

    private static Object[] associations(LoadedEntity entity) {
        Object[] values = entity.values();
        return entity.attributes().stream()
                .filter(each -> each.type().isAssociationType())
                .map(each -> each.in(values))
                .toArray();
    }

    private static boolean addElements(Object container, List<@Nullable Object> elements) {
        String name = container.getClass().getName();
        if (container instanceof Object[] array) {
            elements.addAll(Arrays.asList(array));
        } else if (container instanceof Optional<?> optional) {
            optional.ifPresent(elements::add);
        } else if (container instanceof Tuple tuple) {
            elements.addAll(Arrays.asList(tuple.toArray()));
        } else if (container instanceof PersistentCollection
                || (name.startsWith("java.util.") && !VIEW.matcher(name).matches())) {
            addElementsOfCollection(container, elements);
        } else {
            return false;
        }
        return true;
    }

    private static void addElementsOfCollection(Object container, List<@Nullable Object> elements) {
        try {
            if (container instanceof Map<?, ?> map) {
                elements.addAll(map.keySet());
                elements.addAll(map.values());
            } else if (container instanceof Collection<?> collection) {
                elements.addAll(collection);
            }
        } catch (ConcurrentModificationException | IndexOutOfBoundsException sharedWithAnotherThread) {
            // A collection that another thread changes is no place for this thread's entities.
        }
    }

    private static void addFields(Object object, List<@Nullable Object> values) {
        for (Class<?> type = object.getClass();
                type != null && !LIBRARY.matcher(type.getName()).matches();
                type = type.getSuperclass()) {
            for (Field field : fieldsOf(type)) {
                if (!Modifier.isStatic(field.getModifiers())
                        && !field.getType().isPrimitive()
                        && field.trySetAccessible()) {
                    values.add(ReflectionUtils.getField(field, object));
                }
            }
        }
    }

    private static Field[] fieldsOf(Class<?> type) {
        try {
            return type.getDeclaredFields();
        } catch (LinkageError typeOfAFieldIsMissing) {
            return new Field[0];
        }
    }
}
