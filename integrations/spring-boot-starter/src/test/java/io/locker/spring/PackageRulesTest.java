package io.locker.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Holds the starter's packages to their table in ARCHITECTURE.md. */
class PackageRulesTest {
    private static final Path SOURCES = Path.of("src/main/java/io/locker/spring");
    private static final Set<String> ANNOTATIONS = Set.of("Locked", "LockedJob", "OnBusy", "LockTiming");

    /** The package that declares the beans, and so may import all others. */
    private static final String TOP = "boot";

    private static Map<String, List<String>> table() throws IOException {
        Map<String, List<String>> allowed = new LinkedHashMap<>();
        Files.readAllLines(Path.of("../../ARCHITECTURE.md")).stream()
                .dropWhile(line -> !line.equals("| Package | What | May import |"))
                .skip(2)
                .takeWhile(line -> line.startsWith("|"))
                .map(line -> line.split("\\|", -1))
                .forEach(cells -> allowed.put(find("`(\\w+)`", cells[1]).get(0), find("`(\\w+)`", cells[3])));
        return allowed;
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
                .filter(used -> !used.equals(own) && !allowed.contains(used) && !ANNOTATIONS.contains(used))
                .toList();
    }

    @Test
    void aPackageImportsOnlyWhatTheTableAllows() throws IOException {
        List<String> breaches = new ArrayList<>();
        for (Map.Entry<String, List<String>> row : table().entrySet()) {
            try (Stream<Path> files = Files.walk(SOURCES.resolve(row.getKey()))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    forbiddenIn(Files.readString(file), row.getKey(), row.getValue())
                            .forEach(used -> breaches.add(file + " uses " + used));
                }
            }
        }
        assertThat(breaches).isEmpty();
    }

    @Test
    void theTableListsEveryPackageAfterThoseThatItImports() throws IOException {
        List<String> earlier = new ArrayList<>();
        table().forEach((name, allowed) -> {
            assertThat(earlier).as("the packages before " + name).containsAll(allowed.isEmpty() ? earlier : allowed);
            earlier.add(name);
        });
        earlier.add(TOP);
        try (Stream<Path> entries = Files.list(SOURCES)) {
            assertThat(entries.filter(Files::isDirectory)
                            .map(entry -> entry.getFileName().toString()))
                    .containsExactlyInAnyOrderElementsOf(earlier);
        }
    }

    @Test
    void anImportOfAHigherPackageOrOfTheAdviceIsFound() {
        String source = """
                import io.locker.spring.Locked;
                import io.locker.spring.LockedPostProcessor;
                import io.locker.spring.hold.Body;
                import io.locker.spring.mvc.EarlyHolds;
                """;
        assertThat(forbiddenIn(source, "call", List.of("hold"))).containsExactly("LockedPostProcessor", "mvc");
    }
}
