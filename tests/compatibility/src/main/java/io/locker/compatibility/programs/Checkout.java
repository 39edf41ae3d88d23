package io.locker.compatibility.programs;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Today's build, in the current directory. The modules are those that have an API. */
record Checkout(List<String> modules) {
    static final Path ROOT = Path.of("").toAbsolutePath();

    List<Path> jars() throws IOException {
        List<Path> jars = new ArrayList<>();
        for (String module : modules) {
            jars.add(jar(module));
        }
        return jars;
    }

    /** Returns the class path of a module's tests, without today's test kit: a release's tests bring their own. */
    List<Path> testClassPath(String module) throws IOException {
        List<Path> path = new ArrayList<>(dependencies(module));
        path.removeIf(jar -> jar.startsWith(ROOT.resolve("testkit")) || jar.startsWith(ROOT.resolve("tests")));
        if (modules.contains(module)) {
            path.add(0, jar(module));
        }
        return path;
    }

    /** Returns the third-party libraries of all modules. If versions differ, the starter's come first. */
    List<Path> libraries() throws IOException {
        Set<Path> libraries = new LinkedHashSet<>(dependencies(Suite.STARTER));
        // The examples need a newer Jedis than Spring Data Redis supports, and no released starter uses it.
        libraries.removeIf(jar -> jar.getFileName().toString().startsWith("jedis-"));
        libraries.addAll(dependencies("examples"));
        for (String module : modules) {
            libraries.addAll(dependencies(module));
        }
        libraries.removeIf(jar -> jar.getFileName().toString().startsWith("locker-"));
        return List.copyOf(libraries);
    }

    static String join(Stream<Path> paths) {
        return paths.map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }

    private static List<Path> dependencies(String module) throws IOException {
        String path = Files.readString(ROOT.resolve(module + "/target/released.classpath"));
        return Stream.of(path.strip().split(File.pathSeparator))
                .filter(file -> file.endsWith(".jar"))
                .map(Path::of)
                .toList();
    }

    private static Path jar(String module) throws IOException {
        try (Stream<Path> files = Files.list(ROOT.resolve(module + "/target"))) {
            List<Path> jars = files.filter(
                            file -> file.getFileName().toString().matches("locker-.*(?<!-sources|-javadoc)\\.jar"))
                    .toList();
            if (jars.size() != 1) {
                throw new IllegalStateException("A module must have one jar; run ./mvnw clean. module=" + module);
            }
            return jars.get(0);
        }
    }
}
