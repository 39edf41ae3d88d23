package io.locker.internal.framework;

import java.lang.reflect.Array;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The elements of an iterable or an array, each of which names one lock. A type that iterates over its own kind, such
 * as {@code Path} or a JSON node, has none, because it names one thing.
 */
public final class Elements {
    private Elements() {}

    /** Reads a property of one element. */
    public interface Reader<X extends Exception> {
        @Nullable
        Object read(Object element) throws X;
    }

    /** Returns the elements of a value, or else the value alone. */
    public static List<@Nullable Object> of(@Nullable Object value) {
        List<@Nullable Object> elements = new ArrayList<>();
        if (value == null || typeIn(value.getClass()).isEmpty()) {
            elements.add(value);
        } else if (value instanceof Iterable<?> many) {
            many.forEach(elements::add);
        } else {
            for (int at = 0; at < Array.getLength(value); at++) {
                elements.add(Array.get(value, at));
            }
        }
        return elements;
    }

    /**
     * Returns a property of each element, or the elements of that property if it has any. The result is no collection,
     * so that it has no properties of its own that could hide those of its elements.
     */
    @SuppressWarnings("UnnecessaryMethodReference") // it hides the list
    public static <X extends Exception> Iterable<@Nullable Object> map(Object many, Reader<X> property) throws X {
        List<@Nullable Object> values = new ArrayList<>();
        for (Object element : of(many)) {
            values.addAll(of(element == null ? null : property.read(element)));
        }
        return values::iterator;
    }

    /** Returns the declared type of the elements, or nothing if a value of the given type has none. */
    public static Optional<Type> typeIn(Type type) {
        Class<?> raw = classOf(type);
        if (raw.isArray()) {
            return Optional.of(
                    type instanceof GenericArrayType array ? array.getGenericComponentType() : raw.getComponentType());
        }
        if (!Iterable.class.isAssignableFrom(raw)) {
            return Optional.empty();
        }
        Type element = argumentOfIterable(type, new HashMap<>());
        boolean isOwnKind = Iterable.class.isAssignableFrom(classOf(element))
                && classOf(element).isAssignableFrom(raw)
                && classOf(argumentOfIterable(raw, new HashMap<>())) == classOf(element);
        return isOwnKind ? Optional.empty() : Optional.of(element);
    }

    private static Type argumentOfIterable(Type type, Map<Type, Type> arguments) {
        Class<?> raw = classOf(type);
        Type[] variables = raw.getTypeParameters();
        if (upperBound(type) instanceof ParameterizedType generic) {
            Type[] given = generic.getActualTypeArguments();
            for (int at = 0; at < given.length; at++) {
                arguments.put(variables[at], arguments.getOrDefault(given[at], given[at]));
            }
        }
        return Stream.concat(Stream.of(raw.getGenericInterfaces()), Stream.ofNullable(raw.getGenericSuperclass()))
                .filter(parent -> Iterable.class.isAssignableFrom(classOf(parent)))
                .findFirst()
                .map(parent -> argumentOfIterable(parent, arguments))
                .orElseGet(() -> arguments.getOrDefault(variables[0], Object.class));
    }

    /** Returns the erasure of a type. */
    public static Class<?> classOf(Type type) {
        Type bound = upperBound(type);
        if (bound instanceof GenericArrayType array) {
            return classOf(array.getGenericComponentType()).arrayType();
        }
        return (Class<?>) (bound instanceof ParameterizedType generic ? generic.getRawType() : bound);
    }

    private static Type upperBound(Type type) {
        if (type instanceof WildcardType wildcard) {
            return upperBound(wildcard.getUpperBounds()[0]);
        }
        return type instanceof TypeVariable<?> variable ? upperBound(variable.getBounds()[0]) : type;
    }
}
