package io.locker.linkage;

import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.JarFile;
import java.util.regex.Pattern;

/** Compares what some jars refer to, and a version of Spring Boot lacks, with guarded.txt. */
final class References {
    private final LinkageCheck check;

    References(List<Path> jars) throws IOException {
        List<String> classes = new ArrayList<>();
        for (Path jar : jars) {
            try (JarFile file = new JarFile(jar.toFile())) {
                file.stream()
                        .filter(entry -> entry.getName().matches("[^-]*\\.class"))
                        .forEach(entry -> classes.add("jar:" + jar.toUri() + "!/" + entry.getName()));
            }
        }
        check = new LinkageCheck(classes);
    }

    /** Also fails for a line of the list that is not needed, so that the list stays short. */
    void resolve(String end, Graph graph) throws IOException {
        Set<String> missing;
        try (URLClassLoader loader = Launcher.loaderOf(graph.jarsOf(graph.all()))) {
            missing = check.missingFrom(loader);
        }
        Set<String> problems = new TreeSet<>();
        Set<String> unguarded = new TreeSet<>(missing);
        for (String line : Files.readAllLines(Linkage.MODULE.resolve("guarded.txt"))) {
            String[] words = line.split(" +", 4);
            if (words[0].equals(end)) {
                Pattern use = Pattern.compile(".*/" + words[1] + "(\\$\\S+)? .*/" + words[2] + "([.:].*)?");
                if (!unguarded.removeIf(use.asMatchPredicate())) {
                    problems.add("needless in guarded.txt: " + line);
                }
            }
        }
        unguarded.forEach(use -> problems.add("missing: " + use));
        if (!problems.isEmpty()) {
            throw new AssertionError("Guard each missing use, and list it in tests/linkage/guarded.txt. problems="
                    + problems.size() + "\n" + String.join("\n", problems));
        }
    }
}
