package io.locker.testsupport.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.locker.testkit.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;

/** A page of {@code docs/migrate}, and the idioms that put its tables to the test. */
public record MigrationPage(Path file, List<Idiom> idioms) {
    private static final Duration LONGEST_CASE = Duration.ofMinutes(3);

    /** Starts all idioms in all situations at once, because they mostly wait, and returns a test for each pair. */
    public List<DynamicTest> compareOutcomes() {
        List<DynamicTest> tests = new ArrayList<>();
        for (Idiom idiom : idioms) {
            for (Situation situation : Situation.values()) {
                Future<Map<String, String>> old = start(idiom.peer, situation);
                Future<Map<String, String>> translated = start(idiom.translation, situation);
                tests.add(dynamicTest(
                        idiom.title + ", " + situation,
                        () -> idiom.assertOnlyAdmittedDifferences(
                                situation, Await.get(old, LONGEST_CASE), Await.get(translated, LONGEST_CASE))));
            }
        }
        return tests;
    }

    private static Future<Map<String, String>> start(Form form, Situation situation) {
        String name = "case-" + UUID.randomUUID();
        FutureTask<Map<String, String>> outcome = new FutureTask<>(() -> new Observation(form, name).in(situation));
        Thread thread = new Thread(outcome, name);
        thread.setDaemon(true);
        thread.start();
        return outcome;
    }

    /**
     * Checks that the rows under "What behaves differently" are the differences of the idioms.
     *
     * @param others the rows that none of the situations can show
     */
    public void assertListsTheDifferences(String... others) throws IOException {
        Stream<String> shown =
                idioms.stream().flatMap(idiom -> idiom.differences.stream()).map(Idiom.Difference::row);
        assertThat(rowsUnder("What behaves differently"))
                .hasSameElementsAs(Stream.concat(shown, Stream.of(others)).toList());
    }

    /**
     * Checks that an idiom follows each row under "What maps to what", and only such rows.
     *
     * @param others a part of each row that is no idiom
     */
    public void assertEachMappingIsTried(String... others) throws IOException {
        List<String> rows = rowsUnder("What maps to what");
        List<String> tried = Stream.concat(idioms.stream().flatMap(idiom -> idiom.mappings.stream()), Stream.of(others))
                .toList();
        assertThat(rows).allMatch(row -> tried.stream().anyMatch(row::contains), "is tried");
        assertThat(tried).allMatch(part -> rows.stream().anyMatch(row -> row.contains(part)), "is in the table");
    }

    /** Returns the first cells of a section's table, without its head. */
    private List<String> rowsUnder(String heading) throws IOException {
        return Files.readAllLines(file).stream()
                .dropWhile(line -> !line.equals("## " + heading))
                .dropWhile(line -> !line.startsWith("|--"))
                .skip(1)
                .takeWhile(line -> line.startsWith("|"))
                .map(line -> line.substring(1, line.indexOf('|', 1)).strip())
                .toList();
    }
}
