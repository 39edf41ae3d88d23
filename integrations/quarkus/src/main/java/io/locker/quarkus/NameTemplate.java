package io.locker.quarkus;

import io.locker.api.LockName;
import io.locker.internal.framework.Elements;
import io.locker.internal.framework.NameComposer;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.lang.reflect.Type;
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
    private static final String ADVICE_ON_NULL = "Use an argument that is always set.";

    private final String text;
    private final NameComposer composer;
    private final @Nullable LockName fixed;
    private final List<Part> parts = new ArrayList<>();

    private interface Part {
        @Nullable
        Object valueFor(@Nullable Object[] arguments);
    }

    private interface Reader extends Elements.Reader<ReflectiveOperationException> {}

    private record Property(Type type, Reader reader) {}

    /**
     * Parses a template, and throws an {@link IllegalArgumentException} if it does not fit the method.
     *
     * @param perElement whether each element of an iterable or an array names a lock
     */
    NameTemplate(String text, Method method, boolean perElement) {
        this(text, method, perElement, (template, path) -> template.addPlaceholder(path, method.getParameters()));
    }

    /** Parses a template over the getters of a bean, which {@link #expand} takes as its only argument. */
    static NameTemplate ofJob(String text, Method method) {
        Class<?> bean = method.getDeclaringClass();
        return new NameTemplate(text, method, false, (template, path) -> {
            // A client proxy forwards methods, but not fields.
            if (getterOf(bean, path.getFirst()).isEmpty()) {
                throw new IllegalArgumentException(
                        "The job's name refers to a property that has no public getter. found=" + path.getFirst()
                                + " type=" + bean.getName());
            }
            template.addProperty(0, bean, path);
        });
    }

    /** Creates the template of a fixed name, whose braces are text. */
    NameTemplate(LockName name, Method method) {
        text = name.value();
        composer = new NameComposer(text, method, false, ADVICE_ON_NULL);
        fixed = name;
    }

    private NameTemplate(
            String text, Method method, boolean perElement, BiConsumer<NameTemplate, List<String>> placeholders) {
        composer = new NameComposer(text, method, perElement, ADVICE_ON_NULL);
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
        int position = positionOf(path.getFirst(), parameters);
        addProperty(position, parameters[position].getParameterizedType(), path.subList(1, path.size()));
    }

    private void addProperty(int position, Type owner, List<String> path) {
        Type type = owner;
        boolean ofEach = false;
        List<Reader> readers = new ArrayList<>();
        for (String name : path) {
            if (ofEach || readsElements(type, name)) {
                ofEach = true;
                type = Elements.typeIn(type).orElse(type);
            }
            Property property = propertyOf(Elements.classOf(type), name);
            readers.add(ofEach ? many -> Elements.map(many, property.reader) : property.reader);
            type = property.type;
        }
        composer.checkType(Elements.classOf(type));
        parts.add(arguments -> follow(arguments[position], readers));
    }

    /** Returns whether a property is that of a collection's elements rather than its own. */
    private boolean readsElements(Type owner, String property) {
        Optional<Type> element = Elements.typeIn(owner).filter(any -> composer.perElement());
        if (element.isEmpty() || find(Elements.classOf(owner), property).isEmpty()) {
            return element.isPresent();
        }
        if (find(Elements.classOf(element.get()), property).isPresent()) {
            throw new IllegalArgumentException(
                    "Both a collection and its elements have a property in the lock's name; pass a list of the values"
                            + " instead. found=" + property + " template=" + text);
        }
        return false;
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
    private static Optional<Property> find(Class<?> type, String property) {
        return getterOf(type, property).or(() -> publicField(type, property));
    }

    private static Property propertyOf(Class<?> type, String property) {
        return find(type, property)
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
                .map(getter -> new Property(getter.getGenericReturnType(), getter::invoke));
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
                    .map(field -> new Property(field.getGenericType(), field::get));
        } catch (NoSuchFieldException e) {
            return Optional.empty();
        }
    }

    /** Returns the names for one call: exactly one, unless each element names a lock. */
    List<LockName> expand(@Nullable Object[] arguments) {
        if (fixed != null) {
            return List.of(fixed);
        }
        List<@Nullable Object> values = new ArrayList<>();
        parts.forEach(part -> values.add(part.valueFor(arguments)));
        return composer.namesOf(values);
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
}
