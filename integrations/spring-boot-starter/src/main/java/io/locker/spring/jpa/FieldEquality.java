package io.locker.spring.jpa;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ReflectionUtils;

/** Compares values by their fields, for classes without an equals method. What it cannot read counts as different. */
final class FieldEquality {
    /** The pairs under comparison, at which a cycle ends. */
    private final IdentityHashMap<Object, Object> open = new IdentityHashMap<>();

    private FieldEquality() {}

    static boolean test(Object one, Object other) {
        return new FieldEquality().isSame(one, other);
    }

    @SuppressWarnings("ReferenceEquality") // a cycle leads back to the very same object
    private boolean isSame(@Nullable Object one, @Nullable Object other) {
        if (one == null || other == null || one == other) {
            return one == other;
        }
        if (open.putIfAbsent(one, other) != null) {
            return open.get(one) == other;
        }
        boolean same = hasSameContent(one, other);
        open.remove(one);
        return same;
    }

    private boolean hasSameContent(Object one, Object other) {
        if (one instanceof Object[] array && other instanceof Object[] second) {
            return array.length == second.length
                    && IntStream.range(0, array.length).allMatch(at -> isSame(array[at], second[at]));
        }
        if (!isPlatformClass(one.getClass())) {
            return one.getClass() == other.getClass() && hasSameFields(one, other);
        }
        if (one instanceof Map<?, ?> map && other instanceof Map<?, ?> second) {
            return map.keySet().equals(second.keySet())
                    && map.keySet().stream().allMatch(key -> isSame(map.get(key), second.get(key)));
        }
        if (one instanceof Set<?> set && other instanceof Set<?> second) {
            return set.size() == second.size() && containsAll(set, second);
        }
        if (one instanceof Collection<?> elements && other instanceof Collection<?> second) {
            return isSame(elements.toArray(), second.toArray());
        }
        return Objects.deepEquals(one, other);
    }

    private boolean containsAll(Set<?> set, Set<?> wanted) {
        List<@Nullable Object> left = new ArrayList<>(set);
        for (Object each : wanted) {
            var match = IntStream.range(0, left.size())
                    .filter(at -> isSame(left.get(at), each))
                    .findFirst();
            if (match.isEmpty()) {
                return false;
            }
            left.remove(match.getAsInt());
        }
        return true;
    }

    private boolean hasSameFields(Object one, Object other) {
        for (Class<?> type = one.getClass(); type != null; type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers())
                        && !(field.trySetAccessible()
                                && isSame(
                                        ReflectionUtils.getField(field, one),
                                        ReflectionUtils.getField(field, other)))) {
                    return false;
                }
            }
        }
        return true;
    }

    private static boolean isPlatformClass(Class<?> type) {
        return type.isArray()
                || type.getName().startsWith("java.")
                || type.getName().startsWith("javax.");
    }
}
