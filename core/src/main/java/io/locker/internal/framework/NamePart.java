package io.locker.internal.framework;

import java.lang.reflect.Method;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Turns a value into a part of a lock's name, which must be the same for equal values. */
public final class NamePart {
    private static final String NAME_CHARACTER = "[\\p{javaJavaIdentifierPart}.]";
    private static final String HASH = "@\\p{XDigit}{1,8}+(?!\\p{Alnum})";

    /** What {@link Object#toString()} prints for an array or a lambda, whose classes have no file. */
    private static final Pattern ARRAY_OR_LAMBDA =
            Pattern.compile("(\\[(?:[BCDFIJSZ]|L" + NAME_CHARACTER + "++;)|\\$\\$Lambda[$/]\\w++(?:/\\w++)?+)" + HASH);

    /** What it prints for any other object. An e-mail address can look the same. */
    private static final Pattern OBJECT =
            Pattern.compile("(?<!" + NAME_CHARACTER + ")(" + NAME_CHARACTER + "++)" + HASH);

    private NamePart() {}

    /**
     * Returns the text of a value. A string is always accepted.
     *
     * @throws IllegalArgumentException if the value, or anything that it prints, has no {@code toString()} of its own
     */
    public static String textOf(Object value, String template, Method method) {
        String text = value.toString();
        if (!(value instanceof String) && text.indexOf('@') >= 0) {
            typeWithoutText(value, text).ifPresent(type -> {
                throw new IllegalArgumentException(
                        "A part of the lock's name has no toString(), so each caller would take a different lock. Use"
                                + " an id or another property of it in the name. template=" + template + " type="
                                + type + " method=" + method.getDeclaringClass().getName() + "." + method.getName());
            });
        }
        return text;
    }

    /** Reads the text rather than the value, because only that shows what a proxy or a container prints. */
    private static Optional<String> typeWithoutText(Object value, String text) {
        Stream<String> ownTypes = Stream.<Class<?>>iterate(value.getClass(), Objects::nonNull, Class::getSuperclass)
                .map(Class::getName)
                .filter(type -> text.startsWith(type + "@"));
        Stream<String> printedTypes = Stream.concat(
                ARRAY_OR_LAMBDA.matcher(text).results().map(NamePart::typeIn),
                OBJECT.matcher(text).results().map(NamePart::typeIn).filter(name -> isClass(name, value)));
        return Stream.concat(ownTypes, printedTypes).findFirst();
    }

    private static String typeIn(MatchResult found) {
        return found.group(1);
    }

    /** Looks for the file, because a class loader remembers each name that it has been asked to load. */
    private static boolean isClass(String name, Object value) {
        String file = name.replace('.', '/') + ".class";
        return Stream.of(
                        value.getClass().getClassLoader(),
                        Thread.currentThread().getContextClassLoader(),
                        NamePart.class.getClassLoader())
                .filter(Objects::nonNull)
                .distinct()
                .anyMatch(loader -> loader.getResource(file) != null);
    }
}
