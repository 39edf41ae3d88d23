package io.locker.linkage;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The libraries of an application, by their artifacts' names: which needs which, and where the jars are. */
final class Graph {
    private static final String PLUGIN = "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:";

    /** The arguments with which Maven writes what the constructor reads. */
    static final String[] GOALS = {
        PLUGIN + "tree", "-Dverbose", "-DoutputFile=tree", PLUGIN + "build-classpath", "-Dmdep.outputFile=classpath"
    };

    private final Map<String, List<String>> needs = new HashMap<>();
    private final List<String> declared;
    private final List<Path> jars;

    Graph(Path project) throws IOException {
        List<String> parents = new ArrayList<>();
        for (TreeLine line : TreeLine.read(project.resolve("tree"))) {
            String artifact = line.library().artifact();
            needs.putIfAbsent(artifact, new ArrayList<>());
            if (line.depth() > 0) {
                needsOf(parents.get(line.depth() - 1)).add(artifact);
            }
            parents.add(line.depth(), artifact);
        }
        declared = needsOf(parents.get(0));
        if (declared.contains("tomcat-embed-core")) {
            needsOf("tomcat-embed-core").add("jakarta.servlet-api"); // it contains a copy
        }
        jars = Stream.of(Files.readString(project.resolve("classpath")).split(File.pathSeparator, -1))
                .map(Path::of)
                .toList();
    }

    /** Returns the libraries with all that they need. */
    Set<String> closureOf(Collection<String> artifacts) {
        Set<String> found = new LinkedHashSet<>();
        artifacts.forEach(artifact -> collect(artifact, found));
        return found;
    }

    private void collect(String artifact, Set<String> found) {
        if (found.add(artifact)) {
            needsOf(artifact).forEach(next -> collect(next, found));
        }
    }

    private List<String> needsOf(String artifact) {
        List<String> needed = needs.get(artifact);
        if (needed == null) {
            throw new IllegalArgumentException("No POM names this library. artifact=" + artifact);
        }
        return needed;
    }

    Set<String> all() {
        return closureOf(declared);
    }

    /** Returns what remains of the application without a library, and without those that cannot do without it. */
    Set<String> without(String artifact) {
        return closureOf(declared.stream()
                .filter(each -> !closureOf(List.of(each)).contains(artifact))
                .toList());
    }

    List<Path> jarsOf(Collection<String> artifacts) {
        return jars.stream().filter(jar -> artifacts.contains(artifactOf(jar))).toList();
    }

    /** A jar in a repository lies in the directory of its version, which lies in that of its artifact. */
    private static String artifactOf(Path jar) {
        return jar.getName(jar.getNameCount() - 3).toString();
    }
}
