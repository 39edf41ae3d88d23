package io.locker.linkage;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Runs the styles of a subject with all libraries, without each optional one, and with only what each style needs. */
final class Removals {
    /** A layer must contain each library that its own classes link with when they, or others, find it present. */
    private static final String CORE =
            "spring-context kotlinx-coroutines-reactor kotlin-reflect context-propagation netty-buffer";

    /** The layers of libraries that take seconds to load, and find the application through the thread's loader. */
    private static final List<String> LAYERS = List.of(
            "h2",
            "hibernate-core",
            "jackson-databind",
            "kotlin-reflect",
            "tomcat-embed-core",
            CORE,
            CORE + " spring-orm hibernate-core spring-r2dbc r2dbc-h2",
            CORE + " spring-webmvc spring-webflux tomcat-embed-core jackson-databind");

    private final Subject subject;
    private final Graph graph;
    private final Launcher launcher;
    private final Report report;

    Removals(Subject subject, Graph graph, Path programs, Report report) {
        this.subject = subject;
        this.graph = graph;
        this.launcher = new Launcher(graph, programs, LAYERS);
        this.report = report;
    }

    void runWithAll(String title) {
        run(title, graph.all(), subject.styles());
    }

    void runWithoutEach() {
        // Two libraries that only occur together leave the same jars.
        Map<Set<String>, List<String>> cases = new LinkedHashMap<>();
        for (Library library : subject.optional()) {
            cases.computeIfAbsent(graph.without(library.artifact()), same -> new ArrayList<>())
                    .add(library.artifact());
        }
        cases.forEach((remaining, removed) -> run(
                "without " + String.join(" and ", removed),
                remaining,
                subject.styles().stream()
                        .filter(style -> !style.runsOnlyAlone() && style.runsWith(remaining))
                        .toList()));
    }

    void runEachAlone() {
        Map<List<String>, List<Style>> cases = new LinkedHashMap<>();
        for (Style style : subject.styles()) {
            cases.computeIfAbsent(style.artifacts(), same -> new ArrayList<>()).add(style);
        }
        cases.forEach((needs, styles) -> {
            List<String> declared = new ArrayList<>(needs);
            declared.add(subject.product().artifact());
            run("with only " + needs, graph.closureOf(declared), styles);
        });
    }

    private void run(String title, Set<String> artifacts, List<Style> styles) {
        List<String> names = styles.stream().map(Style::name).toList();
        String what = names.size() > 3 ? names.size() + " styles" : String.join(", ", names);
        report.checkProgram(subject.name() + " " + title + ": " + what, () -> launcher.run(artifacts, names));
    }
}
