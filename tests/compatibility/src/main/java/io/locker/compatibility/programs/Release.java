package io.locker.compatibility.programs;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;

/** The sources of a release, and the classes that are compiled from them. Types are named by their top-level type. */
final class Release {
    private final Path directory;
    private final List<Path> sourceRoots;
    private final Map<String, Path> mainSources;
    private final Set<String> apiTypes;

    Release(Path directory) throws IOException {
        this.directory = directory;
        sourceRoots = walk(sources()).stream()
                .filter(path -> path.endsWith("src/main/java"))
                .toList();
        mainSources = typesIn(sourceRoots);
        apiTypes = new TreeSet<>(ApiListing.under(sources()).types());
        // An application names an auto-configuration to import or exclude it.
        for (Path file : walk(sources())) {
            if (file.toString().endsWith(".AutoConfiguration.imports")) {
                apiTypes.addAll(Files.readAllLines(file));
            }
        }
        apiTypes.retainAll(mainSources.keySet());
    }

    Path directory() {
        return directory;
    }

    Path sources() {
        return directory.resolve("sources");
    }

    Path classes() {
        return directory.resolve("classes");
    }

    Path jar() {
        return directory.resolve("release.jar");
    }

    Set<String> apiTypes() {
        return apiTypes;
    }

    List<Suite> suites() {
        return Suite.in(sources());
    }

    /** Compiles the API and the suites, with everything that they use, unless that has been done. */
    void compile(Checkout today) throws IOException {
        if (Files.exists(jar())) {
            return;
        }
        // Today's jars supply only the classes that protoc generates: the compiler prefers the release's sources.
        String classPath = Checkout.join(Stream.concat(today.libraries().stream(), today.jars().stream()));
        List<String> arguments = new ArrayList<>(List.of("-encoding", "UTF-8", "--release", "25", "-parameters", "-g"));
        arguments.addAll(List.of("-proc:none", "-nowarn", "-Xlint:none", "-Xprefer:source", "-XDsuppressNotes"));
        arguments.addAll(List.of("-cp", classPath, "-d", classes().toString()));
        arguments.addAll(List.of("-sourcepath", Checkout.join(sourceRoots.stream())));
        apiTypes.forEach(
                type -> arguments.add(requireNonNull(mainSources.get(type)).toString()));
        for (Suite suite : suites()) {
            typesIn(suite.roots("java")).values().forEach(file -> arguments.add(file.toString()));
        }
        runTool("javac", arguments);
        runTool("jar", List.of("-c0f", jar().toString(), "-C", classes().toString(), "."));
    }

    /** Returns the class files of a type and of its nested types. */
    List<Path> classFiles(String type) throws IOException {
        Path topLevel = classes().resolve(type.replace('.', '/'));
        try (Stream<Path> files = Files.list(topLevel.getParent())) {
            return files.filter(file -> file.toString().equals(topLevel + ".class")
                            || file.toString().startsWith(topLevel + "$"))
                    .toList();
        }
    }

    /** Returns the source file of each type. */
    static Map<String, Path> typesIn(List<Path> roots) {
        Map<String, Path> types = new TreeMap<>();
        for (Path root : roots) {
            for (Path file : walk(root)) {
                String path = root.relativize(file).toString();
                if (path.matches("[\\w/]+\\.java")) {
                    types.put(path.substring(0, path.indexOf('.')).replace('/', '.'), file);
                }
            }
        }
        return types;
    }

    static String topLevel(String type) {
        return type.replaceFirst("\\$.*", "");
    }

    static List<Path> walk(Path root) {
        try (Stream<Path> paths = Files.walk(root)) {
            return paths.sorted().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void runTool(String tool, List<String> arguments) {
        if (ToolProvider.findFirst(tool).orElseThrow().run(System.out, System.out, arguments.toArray(String[]::new))
                != 0) {
            throw new IllegalStateException("The release cannot be built. directory=" + directory + " tool=" + tool);
        }
    }
}
