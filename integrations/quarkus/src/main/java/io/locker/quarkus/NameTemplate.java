package io.locker.quarkus;

import io.locker.api.LockName;
import io.locker.internal.framework.NamePart;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The name of a lock, with placeholders for the arguments of a method. */
final class NameTemplate {
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{([^{}]*)}");

    private final String text;
    private final Method method;
    private final @Nullable LockName fixed;
    private final List<Part> parts = new ArrayList<>();

    private interface Part {
        String textFor(@Nullable Object[] arguments);
    }

    private interface Reader {
        @Nullable
        Object read(Object owner) throws ReflectiveOperationException;
    }

    private record Property(Class<?> type, Reader reader) {}

    /** Parses a template, and throws an {@link IllegalArgumentException} if it does not fit the method. */
    NameTemplate(String text, Method method) {
        this(text, method, (template, path) -> template.addPlaceholder(path, method.getParameters()));
    }

    /** Parses a template over the getters of a bean, which {@link #expand} takes as its only argument. */
    static NameTemplate ofJob(String text, Method method) {
        Class<?> bean = method.getDeclaringClass();
        return new NameTemplate(text, method, (template, path) -> {
            // A client proxy forwards methods, but not fields.
            if (getterOf(bean, path.get(0)).isEmpty()) {
                throw new IllegalArgumentException(
                        "The job's name refers to a property that has no public getter. found=" + path.get(0) + " type="
                                + bean.getName());
            }
            template.addProperty(0, bean, path);
        });
    }

    /** Creates the template of a fixed name, whose braces are text. */
    NameTemplate(LockName name, Method method) {
        this.method = method;
        text = name.value();
        fixed = name;
    }

    private NameTemplate(String text, Method method, BiConsumer<NameTemplate, List<String>> placeholders) {
        this.method = method;
        this.text = text;
        fixed = null;
        if (text.isBlank()) {
            throw new IllegalArgumentException("The lock name must not be blank.");
        }
        Matcher placeholder = PLACEHOLDER.matcher(text);
        int end = 0;
        while (placeholder.find()) {
            addLiteral(text.substring(end, placeholder.start()));
            placeholders.accept(this, List.of(placeholder.group(1).split("\\.", -1)));
            end = placeholder.end();
        }
        addLiteral(text.substring(end));
    }

    private void addLiteral(String literal) {
        if (literal.contains("{") || literal.contains("}")) {
            throw new IllegalArgumentException("The lock name has an unmatched brace. template=" + text);
        }
        parts.add(arguments -> literal);
    }

    private void addPlaceholder(List<String> path, Parameter[] parameters) {
        int position = positionOf(path.get(0), parameters);
        addProperty(position, parameters[position].getType(), path.subList(1, path.size()));
    }

    private void addProperty(int position, Class<?> owner, List<String> path) {
        Class<?> type = owner;
        List<Reader> readers = new ArrayList<>();
        for (String name : path) {
            Property property = propertyOf(type, name);
            readers.add(property.reader);
            type = property.type;
        }
        parts.add(arguments -> textOf(follow(arguments[position], readers)));
    }

    private static int positionOf(String argument, Parameter[] parameters) {
        for (int at = 0; at < parameters.length; at++) {
            if (argument.equals(parameters[at].getName()) || argument.equals(Integer.toString(at))) {
                return at;
            }
        }
        throw new IllegalArgumentException(
                "The lock name refers to an unknown argument; write {name} and compile with -parameters, or write {0}."
                        + " found=" + argument + " arguments="
                        + Arrays.stream(parameters).map(Parameter::getName).toList());
    }

    /** Prefers a getter: Quarkus generates one for each field of an entity, and only that loads a lazy value. */
    private static Property propertyOf(Class<?> type, String property) {
        return getterOf(type, property)
                .or(() -> publicField(type, property))
                .orElseThrow(() -> new IllegalArgumentException(
                        "The lock name refers to a property that has no public getter or field. found=" + property
                                + " type=" + type.getName()));
    }

    private static Optional<Property> getterOf(Class<?> type, String property) {
        String capitalized =
                property.isEmpty() ? "" : property.substring(0, 1).toUpperCase(Locale.ROOT) + property.substring(1);
        return Stream.of(property, "get" + capitalized, "is" + capitalized)
                .flatMap(name -> publicMethod(type, name).stream())
                .filter(getter -> getter.getReturnType() != void.class && getter.trySetAccessible())
                .findFirst()
                .map(getter -> new Property(getter.getReturnType(), getter::invoke));
    }

    private static Optional<Method> publicMethod(Class<?> type, String name) {
        try {
            return Optional.of(type.getMethod(name));
        } catch (NoSuchMethodException e) {
            return Optional.empty();
        }
    }

    private static Optional<Property> publicField(Class<?> type, String name) {
        try {
            return Optional.of(type.getField(name))
                    .filter(field -> !Modifier.isStatic(field.getModifiers()) && field.trySetAccessible())
                    .map(field -> new Property(field.getType(), field::get));
        } catch (NoSuchFieldException e) {
            return Optional.empty();
        }
    }

    /** Returns the name for one call. */
    LockName expand(@Nullable Object[] arguments) {
        if (fixed != null) {
            return fixed;
        }
        StringBuilder name = new StringBuilder();
        parts.forEach(part -> name.append(part.textFor(arguments)));
        return LockName.encode(name.toString());
    }

    private @Nullable Object follow(@Nullable Object argument, List<Reader> readers) {
        Object value = argument;
        for (Reader reader : readers) {
            try {
                value = value == null ? null : reader.read(value);
            } catch (ReflectiveOperationException e) {
                throw new IllegalArgumentException("A getter in the lock's name has failed. template=" + text, e);
            }
        }
        return value;
    }

    private String textOf(@Nullable Object value) {
        if (value == null) {
            throw new IllegalArgumentException("A part of the lock's name is null. template=" + text);
        }
        return NamePart.textOf(value, text, method);
    }
}
