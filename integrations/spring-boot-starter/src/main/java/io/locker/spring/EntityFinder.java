package io.locker.spring;

import jakarta.persistence.Tuple;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.ConcurrentModificationException;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.hibernate.Hibernate;
import org.hibernate.collection.spi.PersistentCollection;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ReflectionUtils;

/** Finds the entities that a method can reach from a value. It calls no code of the program, and loads nothing. */
record EntityFinder(SessionEntities entities) {
    /** Enough for a page of transfer objects, but not for the beans behind a lambda that has captured {@code this}. */
    private static final int DEPTH = 4;

    /** These wrap another collection, which may be lazy, locked or the program's own. */
    private static final Pattern VIEW =
            Pattern.compile("java\\.util\\.Collections\\$(Unmodifiable|Synchronized|Checked).*");

    private static final Pattern LIBRARY = Pattern.compile(
            "(java|javax|jakarta|jdk|sun|org\\.hibernate|org\\.springframework(?!\\.data\\.domain))\\..*");

    /** Returns the entities in an argument or a result: the value itself, or what its containers and fields hold. */
    List<LoadedEntity> within(@Nullable Object value) {
        List<LoadedEntity> found = new ArrayList<>();
        Set<Object> seen = SessionEntities.newIdentitySet();
        List<@Nullable Object> level = new ArrayList<>();
        level.add(value);
        for (int depth = 0; depth <= DEPTH; depth++) {
            List<@Nullable Object> next = new ArrayList<>();
            for (Object each : level) {
                if (each != null && !(each instanceof String || each instanceof Number) && seen.add(each)) {
                    LoadedEntity entity = entities.find(each);
                    if (entity != null) {
                        found.add(entity);
                    } else if (depth < DEPTH && Hibernate.isInitialized(each) && !addElements(each, next)) {
                        addFields(each, next);
                    }
                }
            }
            level = next;
        }
        return found;
    }

    /**
     * Returns the roots, and the nearest entities that their loaded associations lead to. The limit on the latter keeps
     * the cost of a call independent of the size of the session.
     */
    List<LoadedEntity> reachableFrom(List<LoadedEntity> roots, Predicate<LoadedEntity> wanted) {
        Set<Object> seen = SessionEntities.newIdentitySet();
        List<LoadedEntity> found = new ArrayList<>();
        roots.stream()
                .filter(root -> wanted.test(root) && seen.add(root.instance()))
                .forEach(found::add);
        int limit = found.size() + RowReader.BATCH_SIZE - 1;
        Deque<LoadedEntity> open = new ArrayDeque<>(found);
        while (!open.isEmpty() && found.size() < limit) {
            for (LoadedEntity next : neighbours(open.remove())) {
                if (found.size() < limit && wanted.test(next) && seen.add(next.instance())) {
                    found.add(next);
                    open.add(next);
                }
            }
        }
        return found;
    }

    private List<LoadedEntity> neighbours(LoadedEntity entity) {
        Object[] values = entity.values();
        List<LoadedEntity> neighbours = new ArrayList<>();
        entity.attributes().stream()
                .filter(attribute -> attribute.type().isAssociationType())
                .forEach(attribute -> neighbours.addAll(within(attribute.in(values))));
        return neighbours;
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
