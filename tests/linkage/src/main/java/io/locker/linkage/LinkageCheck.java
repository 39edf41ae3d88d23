package io.locker.linkage;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;

/**
 * Resolves every class, method and field that some classes refer to. So it finds what a library lacks also where only a
 * password, TLS or a failure would lead. As a program, it checks the backends on its class path.
 */
final class LinkageCheck {
    /** An entry of a constant pool, as {@code javap -v} prints it. */
    private static final Pattern ENTRY =
            Pattern.compile("= (Class|Fieldref|Methodref|InterfaceMethodref) +\\S+ +// (\\w\\S+)");

    /** A class in a descriptor or a signature, which is the only trace of an annotation or a parameter's type. */
    private static final Pattern MENTION = Pattern.compile("L([a-z]\\w*(?:/[\\w$]+)+)[;<]");

    private static final Pattern ANNOTATION = Pattern.compile("(?m)^( +)([\\w.$]+)\\(\n((?:\\1 .*\n)+)");
    private static final Pattern OWN_NAME = Pattern.compile("this_class: \\S+ +// (\\S+)");

    /** Only compilers read the annotations in these packages. */
    private static final Pattern FOR_COMPILERS =
            Pattern.compile("(org/(jspecify|jetbrains)|com/google/errorprone)/annotations/.*");

    /** The backends work without these classes. */
    private static final List<String> OPTIONAL = List.of("com/zaxxer/hikari/HikariCredentialsProvider");

    /** What each class refers to. */
    private final Map<String, Set<Reference>> uses = new TreeMap<>();

    /** The target is {@code owner}, {@code owner.member:descriptor}, or {@code annotation.element}. */
    private record Reference(String kind, String target) {}

    /** Reads classes from their paths or URLs. */
    LinkageCheck(List<String> classes) throws IOException {
        StringWriter text = new StringWriter();
        ToolProvider javap = ToolProvider.findFirst("javap").orElseThrow();
        for (String file : classes) {
            text.getBuffer().setLength(0);
            if (javap.run(new PrintWriter(text), new PrintWriter(System.err, true, UTF_8), "-v", "-p", file) != 0) {
                throw new IOException("javap could not read a class. file=" + file);
            }
            read(text.toString());
        }
        if (uses.isEmpty()) {
            throw new IOException("Found no classes to check.");
        }
    }

    public static void main(String[] arguments) throws IOException {
        List<String> classes = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            if (entry.matches(".*/backends/[^/]+/target/classes")) {
                try (Stream<Path> files = Files.walk(Path.of(entry))) {
                    files.map(Path::toString)
                            .filter(file -> file.matches(".*/[^-/]+\\.class"))
                            .forEach(classes::add);
                }
            }
        }
        Set<String> missing = new LinkageCheck(classes).missingFrom(LinkageCheck.class.getClassLoader());
        missing.removeIf(use -> OPTIONAL.stream().anyMatch(use::contains));
        missing.forEach(use -> System.out.println("missing " + use));
        System.out.println((missing.isEmpty() ? "passed" : "FAILED") + " linkage of " + classes.size() + " classes");
        System.exit(missing.isEmpty() ? 0 : 1);
    }

    private void read(String text) {
        Set<Reference> found = new HashSet<>();
        ENTRY.matcher(text).results().forEach(entry -> found.add(new Reference(entry.group(1), entry.group(2))));
        MENTION.matcher(text).results().forEach(type -> found.add(new Reference("Class", type.group(1))));
        for (Matcher annotation = ANNOTATION.matcher(text); annotation.find(); ) {
            String type = annotation.group(2).replace('.', '/');
            Pattern.compile("(?m)^" + annotation.group(1) + "  (\\w+)=")
                    .matcher(annotation.group(3))
                    .results()
                    .forEach(element -> found.add(new Reference("Element", type + "." + element.group(1))));
        }
        String user = OWN_NAME.matcher(text).results().findFirst().orElseThrow().group(1);
        found.removeIf(reference -> FOR_COMPILERS.matcher(reference.target()).matches()
                || reference.target().startsWith(user + ".lambda$"));
        uses.put(user, found);
    }

    /** Returns {@code user target} for each reference that fails, and for each method that a class must implement. */
    Set<String> missingFrom(ClassLoader loader) {
        Set<String> missing = new TreeSet<>();
        Map<Reference, Boolean> known = new HashMap<>();
        uses.forEach((user, references) -> {
            references.stream()
                    .filter(reference -> !known.computeIfAbsent(reference, same -> exists(reference, loader)))
                    .forEach(reference -> missing.add(user + " " + reference.target()));
            unimplemented(user, loader).forEach(method -> missing.add(user + " " + method));
        });
        return missing;
    }

    private static List<String> unimplemented(String user, ClassLoader loader) {
        try {
            Class<?> type = Class.forName(user.replace('/', '.'), false, loader);
            return Stream.of(type.getMethods())
                    .filter(method -> Modifier.isAbstract(method.getModifiers() & ~type.getModifiers()))
                    .map(method -> method.getDeclaringClass().getName().replace('.', '/') + "." + method.getName())
                    .toList();
        } catch (ClassNotFoundException | LinkageError reportedAsReference) {
            return List.of();
        }
    }

    private static boolean exists(Reference reference, ClassLoader loader) {
        String[] parts = reference.target().split("[.:]", -1);
        try {
            Class<?> owner = Class.forName(parts[0].replace('/', '.'), false, loader);
            if (parts.length == 1 || owner.getModule().isNamed()) {
                return true;
            }
            if (reference.kind().equals("Element")) {
                owner.getMethod(parts[1]);
                return true;
            }
            if (reference.kind().equals(owner.isInterface() ? "Methodref" : "InterfaceMethodref")) {
                return false;
            }
            resolve(owner, parts[1], parts[2], loader);
            return true;
        } catch (IllegalAccessException e) {
            // The member is static or hidden, unless its class could not be verified.
            return !(e.getCause() instanceof NoClassDefFoundError);
        } catch (ReflectiveOperationException | TypeNotPresentException | LinkageError e) {
            return false;
        }
    }

    private static void resolve(Class<?> owner, String member, String descriptor, ClassLoader loader)
            throws ReflectiveOperationException {
        MethodHandles.Lookup lookup = MethodHandles.privateLookupIn(owner, MethodHandles.lookup());
        boolean isField = !descriptor.startsWith("(");
        MethodType type = MethodType.fromMethodDescriptorString(isField ? "()" + descriptor : descriptor, loader);
        if (isField) {
            lookup.findGetter(owner, member, type.returnType());
        } else if (member.equals("\"<init>\"")) {
            lookup.findConstructor(owner, type);
        } else {
            lookup.findVirtual(owner, member, type);
        }
    }
}
