package io.locker.linkage;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds an application for each style, with only what that needs, and runs all styles that fit it. Quarkus wires its
 * beans in the build, so a jar must be absent from there on. A build takes seconds, so each lacks all the optional
 * libraries that its style can do without, rather than one.
 *
 * <p>The applications with fault tolerance, which also run most other styles, use the oldest supported Quarkus. The
 * others use the newest.
 */
final class QuarkusApplications {
    private static final String OLDEST = System.getProperty("linkage.quarkus.oldest");
    private static final String NEWEST = System.getProperty("linkage.quarkus.newest");
    private static final Library CONTAINER = Library.parse("io.quarkus:quarkus-arc");

    private final Subject subject;
    private final Report report;

    QuarkusApplications(Subject subject, Report report) {
        this.subject = subject;
        this.report = report;
    }

    void run() throws IOException, InterruptedException {
        Map<Boolean, List<Style>> onOldest = subject.styles().stream()
                .collect(Collectors.partitioningBy(
                        style -> style.artifacts().contains("quarkus-smallrye-fault-tolerance")));
        run(NEWEST, requireNonNull(onOldest.get(false)));
        run(OLDEST, requireNonNull(onOldest.get(true)));
    }

    private void run(String version, List<Style> styles) throws IOException, InterruptedException {
        Maven maven = new Maven(Linkage.WORK.resolve("quarkus-" + version));
        Map<Style, Path> projects = new LinkedHashMap<>();
        for (Style style : styles) {
            List<Library> libraries = new ArrayList<>(List.of(subject.product(), CONTAINER));
            subject.libraries().stream()
                    .filter(library -> style.artifacts().contains(library.artifact()))
                    .forEach(libraries::add);
            Path project = maven.add(style.name(), new Library("io.quarkus", "quarkus-bom", version), libraries);
            projects.put(style, project);
            if (style.artifacts().contains("quarkus-agroal")) {
                Files.writeString(
                        Files.createDirectories(project.resolve("target/classes"))
                                .resolve("application.properties"),
                        "quarkus.datasource.jdbc.url=jdbc:h2:mem:stock");
            }
            Path sources = Files.createDirectories(project.resolve("src/main/java/program"));
            Files.copy(Linkage.SOURCES.resolve("common/program/Expect.java"), sources.resolve("Expect.java"));
            for (String name : Stream.concat(Stream.of("Main"), namesFor(style)).toList()) {
                Files.copy(Linkage.SOURCES.resolve("quarkus/" + name + ".java"), sources.resolve(name + ".java"));
            }
        }
        maven.build(
                "-Dmaven.compiler.release=25",
                "-Dmaven.compiler.parameters",
                "-Dquarkus.analytics.disabled=true",
                "org.apache.maven.plugins:maven-compiler-plugin:3.16.0:compile",
                "io.quarkus:quarkus-maven-plugin:" + version + ":build");
        for (Map.Entry<Style, Path> project : projects.entrySet()) {
            run(version, project.getKey(), project.getValue().resolve("target/quarkus-app"));
        }
    }

    private Stream<String> namesFor(Style style) {
        return subject.styles().stream()
                .filter(other -> other.runsWith(style.artifacts()))
                .map(Style::name);
    }

    private void run(String version, Style style, Path application) throws IOException {
        List<String> jars;
        try (Stream<Path> files = Files.walk(application.resolve("lib"))) {
            jars = files.map(file -> file.getFileName().toString()).toList();
        }
        List<String> absent = subject.optional().stream()
                .map(Library::artifact)
                .filter(artifact -> jars.stream().noneMatch(jar -> jar.contains("." + artifact + "-")))
                .toList();
        List<String> names = namesFor(style).toList();
        report.check(
                "Quarkus " + version + " without " + absent + ": " + String.join(", ", names),
                () -> Commands.java(
                        names.contains("OnDataSource") ? "-Dlocker.use=data-source" : "-Dlocker.at=memory:",
                        "-Dlocker.request-timeout=1m",
                        "-Dh2.dataSourceTraceLevel=0",
                        "-jar",
                        application.resolve("quarkus-run.jar").toString(),
                        "" + names.size()));
    }
}
