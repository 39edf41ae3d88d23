package io.locker.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Holds the starter's packages to their floors and imports in ARCHITECTURE.md. */
class PackageRulesTest {
    private static final Path SOURCES = Path.of("src/main/java/io/locker/spring");

    /** The table's name for {@code io.locker.spring} itself. */
    private static final String ROOT = "spring";

    private record Row(String floor, String name, List<String> allowed) {
        Path directory() {
            return name.equals(ROOT) ? SOURCES : SOURCES.resolve(name);
        }
    }

    private static List<Row> table() throws IOException {
        List<Row> rows = new ArrayList<>();
        Files.readAllLines(Path.of("../../ARCHITECTURE.md")).stream()
                .dropWhile(line -> !line.equals("| Floor | Package | What | May import |"))
                .skip(2)
                .takeWhile(line -> line.startsWith("|"))
                .map(line -> line.split("\\|", -1))
                .forEach(cells -> rows.add(
                        new Row(cells[1].strip(), find("`(\\w+)`", cells[2]).get(0), find("`(\\w+)`", cells[4]))));
        return rows;
    }

    private static List<String> find(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    private static List<String> forbiddenIn(String source, String own, List<String> allowed) {
        return find("io\\.locker\\.spring\\.(\\w+)", source.replaceAll("(?s)/\\*.*?\\*/|\"[^\"\n]*\"", "")).stream()
                .map(used -> Character.isUpperCase(used.charAt(0)) ? ROOT : used)
                .filter(used -> !used.equals(own) && !allowed.contains(used))
                .toList();
    }

    @Test
    void aPackageImportsOnlyWhatTheTableAllows() throws IOException {
        List<String> breaches = new ArrayList<>();
        for (Row row : table()) {
            try (Stream<Path> files = Files.walk(row.directory(), row.name().equals(ROOT) ? 1 : 9)) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    forbiddenIn(Files.readString(file), row.name(), row.allowed())
                            .forEach(used -> breaches.add(file + " uses " + used));
                }
            }
        }
        assertThat(breaches).isEmpty();
    }

    @Test
    void theTableListsEveryPackageAfterThoseThatItImports() throws IOException {
        List<String> earlier = new ArrayList<>();
        for (Row row : table()) {
            assertThat(row.allowed()).as("the imports of " + row.name()).isSubsetOf(earlier);
            earlier.add(row.name());
        }
        earlier.remove(ROOT);
        try (Stream<Path> entries = Files.list(SOURCES)) {
            assertThat(entries.filter(Files::isDirectory)
                            .map(entry -> entry.getFileName().toString()))
                    .containsExactlyInAnyOrderElementsOf(earlier);
        }
    }

    @Test
    void theFiveFloorsFollowEachOther() throws IOException {
        List<String> floors = List.of("annotations", "holds", "the parsed method", "styles of call", "wiring");

        assertThat(table().stream().map(row -> floors.indexOf(row.floor())))
                .isSorted()
                .containsOnly(0, 1, 2, 3, 4);
    }

    @Test
    void theRootPackageHasOnlyTheTypesOfTheApi() throws IOException {
        List<String> api = find("(?m)^public .*?(?:class|enum|interface) (\\w+)", Files.readString(Path.of("api.txt")));
        try (Stream<Path> entries = Files.list(SOURCES)) {
            assertThat(entries.flatMap(
                            entry -> find("^(\\w+)\\.java", entry.toFile().getName()).stream()))
                    .containsExactlyInAnyOrderElementsOf(api);
        }
    }

    @Test
    void anImportOfAPackageThatIsNotAllowedIsFound() {
        String source = """
                import io.locker.spring.Locked;
                import io.locker.spring.hold.Body;
                import io.locker.spring.mvc.EarlyHolds;
                """;
        assertThat(forbiddenIn(source, "call", List.of("hold"))).containsExactly(ROOT, "mvc");
    }
}
