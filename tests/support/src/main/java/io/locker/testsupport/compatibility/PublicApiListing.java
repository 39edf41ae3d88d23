package io.locker.testsupport.compatibility;

import java.lang.reflect.AnnotatedType;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists the visible parts of classes: one line for each package, type and member, in a stable order. */
final class PublicApiListing {

    private static final Pattern PACKAGES = Pattern.compile("\\b(?:java|io\\.locker)\\.(?:[a-z]+\\.)*(?=[A-Z])");
    private static final Set<String> OF_EVERY_OBJECT = Set.of("equals", "hashCode", "toString");
    private static final Set<String> OF_EVERY_ENUM = Set.of("values", "valueOf");

    private PublicApiListing() {}

    static List<String> of(Collection<Class<?>> classes) {
        List<String> lines = new ArrayList<>();
        classes.stream()
                .flatMap(PublicApiListing::withNestedTypes)
                .filter(PublicApiListing::isVisible)
                .sorted(Comparator.comparing(Class::getName))
                .forEach(type -> {
                    String where = "package " + type.getPackageName();
                    if (!lines.contains(where)) {
                        lines.add(where);
                    }
                    lines.add(describe(type));
                    members(type).sorted().forEach(member -> lines.add("    " + member));
                });
        return List.copyOf(lines);
    }

    /** Returns the removed and the added lines of two listings. Each member is named together with its type. */
    static List<String> difference(List<String> before, List<String> after) {
        List<String> old = qualified(before);
        List<String> current = qualified(after);
        return Stream.concat(
                        old.stream().filter(line -> !current.contains(line)).map(line -> "- " + line),
                        current.stream().filter(line -> !old.contains(line)).map(line -> "+ " + line))
                .toList();
    }

    private static List<String> qualified(List<String> listing) {
        List<String> lines = new ArrayList<>();
        String type = "";
        for (String line : listing) {
            if (line.startsWith(" ")) {
                lines.add(line.strip() + " in " + type);
            } else {
                type = line.replaceFirst(" (is|permits) .*", "");
                lines.add(line);
            }
        }
        return lines;
    }

    private static Stream<Class<?>> withNestedTypes(Class<?> type) {
        return Stream.concat(
                Stream.of(type), Stream.of(type.getDeclaredClasses()).flatMap(PublicApiListing::withNestedTypes));
    }

    private static boolean isVisible(@Nullable Class<?> type) {
        if (type == null) {
            return true;
        }
        return isVisible(type.getModifiers()) && !type.isAnonymousClass() && isVisible(type.getDeclaringClass());
    }

    private static boolean isVisible(int modifiers) {
        return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
    }

    private static String describe(Class<?> type) {
        Stream<Class<?>> above =
                Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()));
        String supertypes = above.map(Class::getName)
                .filter(name -> !name.equals("java.lang.Object"))
                .collect(Collectors.joining(", "));
        String permitted = type.isSealed()
                ? " permits "
                        + Stream.of(type.getPermittedSubclasses())
                                .map(Class::getName)
                                .sorted()
                                .collect(Collectors.joining(", "))
                : "";
        // Not every Java says "sealed" here, and "permits" says it already; every interface is abstract.
        String head = type.toGenericString().replaceFirst("(non-)?sealed ", "");
        if (type.isInterface()) {
            head = head.replaceFirst("abstract ", "");
        }
        return shorten(head + (supertypes.isEmpty() ? "" : " is " + supertypes) + permitted);
    }

    private static Stream<String> members(Class<?> type) {
        Stream<Field> fields = Arrays.stream(type.getDeclaredFields());
        Stream<Executable> constructors = type.isEnum() ? Stream.of() : Arrays.stream(type.getDeclaredConstructors());
        Stream<Method> methods = Arrays.stream(type.getDeclaredMethods())
                .filter(method -> !OF_EVERY_OBJECT.contains(method.getName()))
                .filter(method -> !type.isEnum() || !OF_EVERY_ENUM.contains(method.getName()));
        return Stream.<Member>concat(fields, Stream.concat(constructors, methods))
                .filter(member -> isVisible(member.getModifiers()) && !member.isSynthetic())
                .map(PublicApiListing::describe);
    }

    private static String describe(Member member) {
        List<String> nullable = new ArrayList<>();
        String text;
        if (member instanceof Field field) {
            text = field.toGenericString();
            note(nullable, field.getAnnotatedType(), "value");
        } else {
            Executable executable = (Executable) member;
            text = executable.toGenericString() + defaultOf(executable);
            note(nullable, executable.getAnnotatedReturnType(), "result");
            for (Parameter parameter : executable.getParameters()) {
                note(nullable, parameter.getAnnotatedType(), parameter.getName());
            }
        }
        String name = member.getDeclaringClass().getTypeName() + ".";
        return shorten(text.replace(name, ""))
                + (nullable.isEmpty() ? "" : " nullable: " + String.join(", ", nullable));
    }

    /** Returns the default of an annotation's element, on which every use without that element depends. */
    private static String defaultOf(Executable executable) {
        Object value = executable instanceof Method method ? method.getDefaultValue() : null;
        return value == null ? "" : " default " + literal(value);
    }

    private static String literal(Object value) {
        if (value instanceof Object[] values) {
            return Stream.of(values).map(PublicApiListing::literal).collect(Collectors.joining(", ", "{", "}"));
        }
        return value instanceof String ? "\"" + value + "\"" : value.toString();
    }

    private static void note(List<String> nullable, AnnotatedType type, String name) {
        if (type.isAnnotationPresent(Nullable.class)) {
            nullable.add(name);
        }
    }

    private static String shorten(String text) {
        return PACKAGES.matcher(text).replaceAll("");
    }
}
