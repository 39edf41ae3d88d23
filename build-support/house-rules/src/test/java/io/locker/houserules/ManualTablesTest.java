package io.locker.houserules;

import static io.locker.houserules.Poms.child;
import static io.locker.houserules.Poms.elements;
import static io.locker.testsupport.manual.ManualTable.code;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.LockerOptions;
import io.locker.api.AcquireOptions;
import io.locker.api.DurationText;
import io.locker.api.MergeOptions;
import io.locker.api.WorkerOptions;
import io.locker.testsupport.manual.ManualTable;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Element;

/** The manual's tables that belong to no single module: options, properties, tested versions and artifacts. */
final class ManualTablesTest {
    private static final Path ROOT = Repository.here().root();
    private static final String SPRING_METADATA =
            "integrations/spring-boot-starter/src/main/resources/META-INF/spring-configuration-metadata.json";
    private static final String QUARKUS_SETTINGS = "integrations/quarkus/src/main/java/io/locker/quarkus/Settings.java";

    /** The servers among the kinds of {@code .ci/provision}. A kind with a number is a further version of one. */
    private static final Map<String, String> SERVERS = Map.ofEntries(
            Map.entry("dynalite", "dynalite, which imitates DynamoDB"),
            Map.entry("etcd", "etcd"),
            Map.entry("firebird", "Firebird"),
            Map.entry("kubernetes", "Kubernetes"),
            Map.entry("mariadb", "MariaDB"),
            Map.entry("mongodb", "MongoDB"),
            Map.entry("mysql", "MySQL"),
            Map.entry("nis", "ypserv"),
            Map.entry("pgbouncer", "PgBouncer"),
            Map.entry("pgpool", "Pgpool-II"),
            Map.entry("postgresql", "PostgreSQL"),
            Map.entry("rabbitmq", "RabbitMQ"),
            Map.entry("redis", "Redis"),
            Map.entry("valkey", "Valkey"));

    private static Stream<MatchResult> find(String pattern, String text) {
        return Pattern.compile(pattern).matcher(text).results();
    }

    private static String read(String file) throws IOException {
        return Files.readString(ROOT.resolve(file));
    }

    private static Element pom(String module) {
        return Poms.read(ROOT.resolve(module).resolve("pom.xml")).getDocumentElement();
    }

    private static String version(String module, String library) {
        return child(elements(pom(module), "properties").get(0), library + ".version");
    }

    @Test
    void theOptionsAreTheMethodsThatReturnAChangedCopy() throws Exception {
        for (Object defaults : List.of(
                LockerOptions.defaults(), AcquireOptions.defaults(), WorkerOptions.defaults(), MergeOptions.text())) {
            Class<?> type = defaults.getClass();
            ManualTable table = ManualTable.inSettings(type.getSimpleName(), "Method", "Default", "Meaning");
            List<String> options = Stream.of(type.getMethods())
                    .filter(method -> method.getReturnType() == type && !Modifier.isStatic(method.getModifiers()))
                    .map(Method::getName)
                    .sorted()
                    .toList();
            for (String option : options) {
                figure(defaults, option)
                        .ifPresentOrElse(figure -> table.row(code(option), figure), () -> table.row(code(option)));
            }
            table.check();
        }
    }

    /** Returns the value of an option if it is a time or a number. The page has words for the other defaults. */
    private static Optional<String> figure(Object options, String option) throws ReflectiveOperationException {
        String accessor = option.replaceFirst("^with", "");
        for (Method method : options.getClass().getMethods()) {
            if (method.getName().equalsIgnoreCase(accessor) && method.getParameterCount() == 0) {
                Object value = method.invoke(options);
                if (value instanceof Duration time) {
                    return Optional.of(DurationText.of(time));
                }
                if (value instanceof Integer number) {
                    return Optional.of(String.format(Locale.ROOT, "%,d", number));
                }
            }
        }
        return Optional.empty();
    }

    @Test
    void thePropertiesAreThoseOfSpringAndQuarkus() throws IOException {
        Map<String, String> spring = new TreeMap<>();
        find("\"name\": \"([^\"]+)\",\\s*\"type\"([^}]+)", read(SPRING_METADATA))
                .forEach(property -> spring.put(property.group(1), property.group(2)));
        List<String> quarkus = find("\"(locker\\.[a-z-]+)\"", read(QUARKUS_SETTINGS))
                .map(name -> name.group(1))
                .toList();
        Set<String> names = new TreeSet<>(spring.keySet());
        names.addAll(quarkus);

        ManualTable table = ManualTable.inSettings("properties", "Property", "Only in", "Default", "Meaning");
        for (String name : names) {
            String only = !quarkus.contains(name) ? "Spring" : spring.containsKey(name) ? "" : "Quarkus";
            find("\"defaultValue\": \"?([^\"\\s,]+)", spring.getOrDefault(name, ""))
                    .findFirst()
                    .ifPresentOrElse(
                            value -> table.row(code(name), only, code(value.group(1))),
                            () -> table.row(code(name), only));
        }
        table.check();
    }

    @Test
    void theServersAreThoseThatTheBuildInstalls() throws IOException {
        Map<String, String[]> all = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        Map<String, String[]> further = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        find("(?m)^([a-z]+)(\\d*) +(apt|unpack|conda|npm) +(\\S+)", read(".ci/provision"))
                .forEach(kind -> Optional.ofNullable(SERVERS.get(kind.group(1))).ifPresent(server -> {
                    boolean isFurther = !kind.group(2).isEmpty() || server.equals("Firebird");
                    (isFurther ? further : all).put(server, installed(server, kind.group(3), kind.group(4)));
                }));
        assertThat(Stream.concat(all.keySet().stream(), further.keySet().stream()))
                .containsAll(SERVERS.values());
        Stream.of("SQLite", "H2", "Kafka", "ZooKeeper").forEach(server -> all.put(server, fromMaven(server)));
        Stream.of("HSQLDB", "Derby").forEach(server -> further.put(server, fromMaven(server)));

        checkServers("servers for all tests", all);
        checkServers("servers for the short contract", further);
    }

    /** Debian chooses the version of its packages, so the page has to supply that cell. */
    private static String[] installed(String server, String source, String packages) {
        if (source.equals("apt") || source.equals("unpack")) {
            return new String[] {server, "Debian"};
        }
        return new String[] {server, source.equals("conda") ? "conda-forge" : source, packages.split("[=@]", 2)[1]};
    }

    private static String[] fromMaven(String server) {
        return new String[] {server, "Maven Central", version("", server.toLowerCase(Locale.ROOT))};
    }

    private static void checkServers(String name, Map<String, String[]> rows) throws IOException {
        ManualTable table = ManualTable.inVersions(name, "Server or database", "From", "Version");
        rows.values().forEach(table::row);
        table.check();
    }

    @Test
    void theFrameworksAreThoseOfThePoms() throws IOException {
        ManualTable table = ManualTable.inVersions("frameworks", "Framework or library", "Version");
        table.row("Spring Boot", version("integrations", "newest-boot"));
        table.row("Spring Boot, the oldest", version("integrations", "boot"));
        table.row("Quarkus", version("integrations/quarkus", "newest-quarkus"));
        table.row("Quarkus, the oldest", version("integrations/quarkus", "quarkus"));
        table.row("Kotlin", version("integrations", "kotlin"));
        table.row("Micrometer, the oldest", version("integrations", "micrometer"));
        table.row("ShedLock", version("integrations", "shedlock"));
        table.check();
    }

    @Test
    void theArtifactsAreThoseOfTheBom() throws IOException {
        List<String> published = elements(pom("build-support/bom"), "dependency").stream()
                .map(dependency -> child(dependency, "artifactId"))
                .toList();
        ManualTable table = ManualTable.inVersions("artifacts", "Artifact", "Contents");
        elements(pom(""), "module").stream()
                .map(Element::getTextContent)
                .distinct()
                .map(ManualTablesTest::pom)
                .filter(module -> published.contains(child(module, "artifactId")))
                .sorted(Comparator.comparing(module -> child(module, "artifactId")))
                .forEach(module -> table.row(
                        code(child(module, "artifactId")),
                        child(module, "description").replaceAll("\\s+", " ")));
        table.check();
    }
}
