package io.locker.compatibility.programs;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import javassist.ClassPool;
import javassist.bytecode.BadBytecode;
import javassist.bytecode.ClassFile;

/**
 * The tests of a suite that use only public API, directly and through their helpers. Helpers are the suite's other
 * classes, and the parts of the release's test kit that wait for conditions and start servers.
 */
final class TestSelection {
    private static final String TEST_KIT_HELPER = "io\\.locker\\.(testkit|testsupport\\.server)\\.\\w+";

    /** Tests only start their own threads with this internal class, which today's core supplies. */
    private static final String THREAD_STARTER = "io.locker.internal.concurrent.DaemonThreads";

    /** Waits for hundreds of ticks in real time. The full tier runs today's version of it. */
    private static final String TOO_SLOW = "io.locker.spring.LockedJobProcessesTest";

    /** Reads the release's sources, and runs no program. */
    private static final String OF_SOURCES = "io.locker.spring.PackageRulesTest";

    private final Release release;
    private final Map<String, Path> sources;
    private final Map<Path, Collection<String>> references = new HashMap<>();
    private final List<String> classes = new ArrayList<>();
    private final Set<String> types = new TreeSet<>();
    private final Map<String, String> leftOut = new TreeMap<>();

    /** Selects the tests of the classes with these simple names, or of all classes if there is no name. */
    TestSelection(Release release, Suite suite, List<String> names) throws IOException, BadBytecode {
        this.release = release;
        sources = Release.typesIn(suite.roots("java"));
        for (String type : sources.keySet()) {
            if (!type.endsWith("Test") || type.equals(TOO_SLOW) || type.equals(OF_SOURCES)) {
                continue;
            }
            boolean isWanted = names.isEmpty() || names.contains(type.substring(type.lastIndexOf('.') + 1));
            if (isWanted && selectMethods(type)) {
                classes.add(type);
                closure(Set.of(type), "").stream().filter(this::isHelper).forEach(types::add);
            }
        }
    }

    /** Returns the classes that have a selected test. */
    List<String> classes() {
        return classes;
    }

    /** Returns those classes together with their helpers. */
    Set<String> types() {
        return types;
    }

    /** Returns each test that is not selected, as {@code Class#method}, with an internal type that it uses. */
    Map<String, String> leftOut() {
        return leftOut;
    }

    /** Leaves out the tests of a class that use an internal type, and returns whether any test remains. */
    private boolean selectMethods(String type) throws IOException, BadBytecode {
        Path file = release.classes().resolve(type.replace('.', '/') + ".class");
        TestMethods methods;
        try (DataInputStream input = new DataInputStream(Files.newInputStream(file))) {
            methods = new TestMethods(new ClassFile(input));
        }
        boolean remains = false;
        for (String method : methods.names()) {
            Set<String> direct = methods.typesUsedBy(method);
            for (Path nested : release.classFiles(type)) {
                direct.addAll(nested.equals(file) ? Set.of() : referencesOf(nested));
            }
            String test = type.substring(type.lastIndexOf('.') + 1) + "#" + method;
            closure(direct, type).stream()
                    .filter(this::isInternal)
                    .findFirst()
                    .ifPresent(internal -> leftOut.put(test, internal));
            remains |= !leftOut.containsKey(test);
        }
        return remains;
    }

    /** Returns the given types and all that the helpers among them use, without looking into one of the helpers. */
    private Set<String> closure(Set<String> start, String opaque) throws IOException {
        Set<String> used = new TreeSet<>(start);
        for (Deque<String> unread = new ArrayDeque<>(start); !unread.isEmpty(); ) {
            String type = unread.remove();
            if (isHelper(type) && !type.equals(opaque)) {
                for (Path file : release.classFiles(type)) {
                    referencesOf(file).stream().filter(used::add).forEach(unread::add);
                }
            }
        }
        return used;
    }

    private boolean isHelper(String type) {
        return sources.containsKey(type) || type.matches(TEST_KIT_HELPER);
    }

    private boolean isInternal(String type) {
        return type.startsWith("io.locker.")
                && !isHelper(type)
                && !type.equals(THREAD_STARTER)
                && !release.apiTypes().contains(type);
    }

    private Collection<String> referencesOf(Path classFile) throws IOException {
        if (!references.containsKey(classFile)) {
            try (InputStream input = Files.newInputStream(classFile)) {
                Collection<String> names = new ClassPool().makeClass(input).getRefClasses();
                references.put(classFile, names.stream().map(Release::topLevel).toList());
            }
        }
        return references.get(classFile);
    }

    @Override
    public String toString() {
        return "%d classes to run, %d tests left out for internal types".formatted(classes.size(), leftOut.size());
    }
}
