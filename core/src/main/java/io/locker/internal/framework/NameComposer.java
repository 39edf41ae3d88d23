package io.locker.internal.framework;

import io.locker.api.LockName;
import java.lang.reflect.Method;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Joins the values that a framework has computed for the parts of a template into the names of locks.
 *
 * @param perElement whether the template is in the attribute {@code all}, where each element of a value names a lock
 * @param adviceOnNull what to tell the user whose value is null
 */
public record NameComposer(String template, Method method, boolean perElement, String adviceOnNull) {
    /** Returns one name, or with {@link #perElement} one for each combination of the values' elements. */
    public List<LockName> namesOf(List<@Nullable Object> values) {
        Stream<String> names = Stream.of("");
        for (Object value : values) {
            List<String> texts = perElement
                    ? Elements.of(value).stream().map(this::textOf).distinct().toList()
                    : List.of(textOf(value));
            names = names.flatMap(prefix -> texts.stream().map(prefix::concat));
        }
        return names.map(LockName::encode).toList();
    }

    private String textOf(@Nullable Object value) {
        if (value == null) {
            throw new IllegalArgumentException(
                    "A part of the lock's name is null. " + adviceOnNull + " template=" + template);
        }
        checkType(value.getClass());
        return NamePart.textOf(value, template, method);
    }

    /**
     * Refuses a collection in the name of a single lock. Calls whose collections overlap, or differ only in their
     * order, would not exclude each other.
     */
    public void checkType(Class<?> part) {
        if (!perElement && Collection.class.isAssignableFrom(part)) {
            throw new IllegalArgumentException("A collection cannot be part of the name of a single lock;"
                    + " to lock each element, write the name in the attribute all. template=" + template + " type="
                    + part.getTypeName() + " method="
                    + method.getDeclaringClass().getName() + "." + method.getName());
        }
    }
}
