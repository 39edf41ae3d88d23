package io.locker.linkage;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The checks of the script tests/linkage/check, which describes them. */
final class Linkage {
    static final Path MODULE = Path.of("tests/linkage");
    static final Path SOURCES = MODULE.resolve("applications");
    static final Path WORK = Path.of(System.getProperty("linkage.work"));

    private static final List<String> CHECKS =
            List.of("references", "starter", "guards", "quarkus", "first-steps", "refusal");
    private static final String BOOT = System.getProperty("linkage.boot");
    private static final String OLDEST = System.getProperty("linkage.oldest");
    private static final String NEWEST = System.getProperty("linkage.newest");
    private static final List<String> REFUSED = List.of("2.6.15", "3.4.13");
    private static final String SPRING_BOOT = "org.springframework.boot";
    private static final String ACTUATOR = "spring-boot-starter-actuator";

    /** What the starter's backends and Spring itself use if it is present, and no style names. */
    private static final List<String> FURTHER = List.of(
            "org.postgresql:postgresql",
            "org.mariadb.jdbc:mariadb-java-client",
            "com.zaxxer:HikariCP",
            "io.netty:netty-buffer");

    private final Report report;
    private final List<String> checks;
    private final Maven maven = new Maven(WORK.resolve("applications"));
    private final Subject starter =
            Subject.read("starter", "integrations/spring-boot-starter", "integrations/micrometer");
    private final Subject guards = Subject.read("guards", "guards");

    private Linkage(List<String> checks, Report report) throws IOException {
        this.checks = checks;
        this.report = report;
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        List<String> checks = arguments.length == 0 ? CHECKS : List.of(arguments);
        if (!CHECKS.containsAll(checks)) {
            System.err.println("The check is unknown. checks=" + checks + " known=" + CHECKS);
            System.exit(64);
        }
        String modules = "guards,integrations/micrometer,integrations/spring-boot-starter,integrations/quarkus";
        Maven.run(Path.of("."), "-Dfast", "-pl", modules, "dependency:tree", "-DoutputFile=" + Subject.TREE);
        Report report = new Report();
        QuarkusApplications quarkus = new QuarkusApplications(Subject.read("quarkus", "integrations/quarkus"), report);
        Thread builder = new Thread(() -> report.supervise("the set-up for Quarkus", quarkus::run));
        if (checks.contains("quarkus")) {
            builder.start();
        }
        if (!checks.equals(List.of("quarkus"))) {
            report.supervise("the set-up", new Linkage(checks, report)::run);
        }
        builder.join();
        // The programs' libraries may leave threads and shutdown hooks.
        Runtime.getRuntime().halt(report.end() ? 0 : 1);
    }

    private void run() throws IOException, InterruptedException {
        Path usual = addStarter("usual", BOOT);
        Path oldest = addStarter("oldest", OLDEST);
        Path newest = addStarter("newest", NEWEST);
        Path guarded = add("guards", BOOT, guards.product(), guards.libraries());
        List<Library> web = ofBoot("spring-boot-starter-web", "spring-boot-starter-data-jpa", "spring-boot-test");
        web.addAll(List.of(Library.parse("com.h2database:h2"), Library.parse("org.springframework:spring-test")));
        Path firstSteps = add("first-steps", OLDEST, starter.product(), web);
        List<Path> refused = new ArrayList<>();
        for (String version : REFUSED) {
            refused.add(add(version, version, starter.product(), ofBoot(ACTUATOR)));
        }
        Library compiler = new Library("org.jetbrains.kotlin", "kotlin-compiler", System.getProperty("linkage.kotlin"));
        Library kotlinBom = new Library(compiler.group(), "kotlin-bom", compiler.version());
        Path kotlin = maven.add("kotlin", kotlinBom, List.of(compiler));
        maven.build(Graph.GOALS);

        if (checks.contains("starter") || checks.contains("references")) {
            Path programs = compileStyles(new Graph(usual), new Graph(kotlin));
            if (checks.contains("references")) {
                checkEnds(new Graph(oldest), new Graph(newest), programs);
            }
            if (checks.contains("starter")) {
                checkRemovals(starter, new Graph(usual), programs);
            }
        }
        if (checks.contains("guards")) {
            Graph graph = new Graph(guarded);
            checkRemovals(guards, graph, Commands.compile("guards", graph.jarsOf(graph.all())));
        }
        if (checks.contains("refusal")) {
            checkRefusals(refused);
        }
        if (checks.contains("first-steps")) {
            Graph graph = new Graph(firstSteps);
            Path programs = Commands.compile("first-steps", graph.jarsOf(graph.all()));
            Launcher launcher = new Launcher(graph, programs, List.of());
            report.checkProgram("the first steps on Boot " + OLDEST, () -> launcher.run(graph.all(), List.of()));
        }
    }

    private Path addStarter(String name, String boot) throws IOException {
        List<Library> libraries = new ArrayList<>(starter.libraries());
        FURTHER.stream().map(Library::parse).forEach(libraries::add);
        if (boot.startsWith("3.")) {
            libraries.removeIf(
                    each -> each.group().equals(SPRING_BOOT) && !each.version().startsWith("3."));
        } else {
            libraries.addAll(ofBoot("spring-boot-r2dbc", "spring-boot-sql")); // parts of spring-boot before Boot 4
            libraries.replaceAll(each -> each.group().equals("org.mybatis")
                    ? new Library(each.group(), each.artifact(), System.getProperty("linkage." + each.artifact()))
                    : each);
        }
        return add(name, boot, starter.product(), libraries);
    }

    private Path add(String name, String boot, Library product, List<Library> libraries) throws IOException {
        return maven.add(
                name,
                new Library(SPRING_BOOT, "spring-boot-dependencies", boot),
                Stream.concat(Stream.of(product), libraries.stream()).toList());
    }

    private static List<Library> ofBoot(String... artifacts) {
        return new ArrayList<>(Stream.of(artifacts)
                .map(artifact -> new Library(SPRING_BOOT, artifact, ""))
                .toList());
    }

    private static Path compileStyles(Graph graph, Graph kotlin) throws IOException, InterruptedException {
        List<Path> path = new ArrayList<>(graph.jarsOf(graph.all()));
        Path classes = Commands.compile("starter", path);
        path.add(classes);
        Commands.java(
                "-XX:MetaspaceSize=256m",
                "-cp",
                Commands.path(kotlin.jarsOf(kotlin.all())),
                "org.jetbrains.kotlin.cli.jvm.K2JVMCompiler",
                "-no-stdlib",
                "-no-reflect",
                "-Xdisable-default-scripting-plugin",
                "-jvm-target=17",
                "-api-version=1.9",
                "-classpath=" + Commands.path(path),
                "-d=" + classes,
                SOURCES.resolve("starter/Coroutines.kt").toString());
        return classes;
    }

    private void checkEnds(Graph oldest, Graph newest, Path programs) throws IOException {
        References references = new References(oldest.jarsOf(oldest.all().stream()
                .filter(artifact -> artifact.matches("locker-(?!core$).*"))
                .toList()));
        report.check("the starter's references on Boot " + OLDEST, () -> references.resolve("oldest", oldest));
        report.check("the starter's references on Boot " + NEWEST, () -> references.resolve("newest", newest));
        new Removals(starter, oldest, programs, report).runWithAll("on Boot " + OLDEST);
        new Removals(starter, newest, programs, report).runWithAll("on Boot " + NEWEST);
    }

    private void checkRemovals(Subject subject, Graph graph, Path programs) {
        Removals removals = new Removals(subject, graph, programs, report);
        removals.runEachAlone();
        removals.runWithoutEach();
    }

    private void checkRefusals(List<Path> projects) throws IOException {
        Graph first = new Graph(projects.get(0));
        Path programs = Commands.compile("refusal", first.jarsOf(first.all()));
        for (Path project : projects) {
            Graph graph = new Graph(project);
            Launcher launcher = new Launcher(graph, programs, List.of());
            String version = project.getFileName().toString();
            String title = "the refusal of Boot " + version;
            report.checkProgram(title, () -> launcher.run(graph.without(ACTUATOR), List.of(version, "switched-off")));
            report.checkProgram(title + " with the actuator", () -> launcher.run(graph.all(), List.of(version)));
        }
    }
}
