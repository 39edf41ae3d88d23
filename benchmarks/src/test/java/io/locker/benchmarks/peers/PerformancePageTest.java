package io.locker.benchmarks.peers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.benchmarks.clients.Competitor;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The tests write invented figures into a page of their own. */
class PerformancePageTest {
    private static final Path REAL_PAGE = Path.of("..", "docs", "evidence", "performance.md");
    private static final String PAGE = Stream.of(
                    "summary", "plot", "speedups", "warm", "runs", "speedups-network", "speedups-first-lock")
            .map(name -> "About " + name + ".\n<!-- generated: " + name + " -->\n<!-- end -->\n")
            .collect(Collectors.joining());
    private static final Entrant LOCKER_ETCD = Entrant.of(Competitor.LOCKER_ETCD);
    private static final Entrant JETCD = Entrant.of(Competitor.JETCD);
    private static final Entrant LOCKER_MYSQL = Entrant.of(Competitor.LOCKER_MYSQL);
    private static final Entrant SPRING_MYSQL = Entrant.of(Competitor.SPRING_MYSQL);

    @TempDir
    Path temp;

    private Duration delay = Duration.ZERO;

    private Path page() {
        return temp.resolve("performance.md");
    }

    @BeforeEach
    void writeThePage() throws IOException {
        Files.writeString(page(), PAGE);
    }

    /** Does to the page what one run of the benchmark does, and returns its text. */
    private String run(Consumer<EverydayResults> measurement) throws IOException {
        return run(PerformancePage.open(page(), delay), measurement);
    }

    private String run(PerformancePage page, Consumer<EverydayResults> measurement) throws IOException {
        measurement.accept(page.earlierResults());
        page.write(page.earlierResults());
        return Files.readString(page());
    }

    /** Gives an entrant three rounds, a tenth apart. */
    private static void put(EverydayResults results, Entrant entrant, String run, double rate, double gap) {
        results.begin(entrant, run, "a server");
        for (double factor : new double[] {1.1, 0.9, 1}) {
            Scenario.WARM.forEach(scenario -> results.add(entrant, scenario, Figure.RATE, rate * factor));
            results.add(entrant, Scenario.TURNS, Figure.GAP_MILLIS, gap * factor);
        }
    }

    private static void putEtcd(EverydayResults results) {
        put(results, LOCKER_ETCD, "a run", 3_000, 4);
        put(results, JETCD, "a run", 1_500, 1);
    }

    private static String prose(String page) {
        return page.replaceAll("(?s)<!-- generated: .*?<!-- end -->", "");
    }

    @Test
    void theTablesShowWhereThePeerWinsAndTheProseStays() throws IOException {
        String text = run(PerformancePageTest::putEtcd);

        assertThat(text)
                .contains("| `etcd:` / jetcd | 2.00 | 2.00 | **0.25** |\n")
                .contains("| new names, 1 thread | jetcd | - | - |", "| turns | - | jetcd | - |")
                .contains("| `etcd:` |" + " 3,000 (2,700 to 3,300) |".repeat(3) + " 4.00 (3.60 to 4.40) | - |");
        assertThat(prose(text)).isEqualTo(prose(PAGE));
    }

    @Test
    void thePlotHasABarForEachRatioInTheColourOfTheWinner() throws Exception {
        assertThat(run(PerformancePageTest::putEtcd)).contains("](performance.svg)");

        Path plot = temp.resolve("performance.svg");
        assertThat(DocumentBuilderFactory.newDefaultInstance()
                        .newDocumentBuilder()
                        .parse(plot.toFile())
                        .getDocumentElement()
                        .getTagName())
                .isEqualTo("svg");
        assertThat(Files.readAllLines(plot))
                .filteredOn(line -> line.startsWith("<rect class='peer") && line.contains("width='48'"))
                .hasSize(1);
        assertThat(Files.readAllLines(plot))
                .filteredOn(line -> line.startsWith("<rect class='locker") && line.contains("width='24'"))
                .hasSize(2);
    }

    @Test
    void aRunWithoutNewFiguresChangesNothing() throws IOException {
        String first = run(PerformancePageTest::putEtcd);

        assertThat(run(results -> {})).isEqualTo(first);
    }

    @Test
    void aPageWithoutFiguresSaysSo() throws IOException {
        assertThat(run(results -> {})).contains("Not measured yet.").doesNotContain("performance.svg");
    }

    @Test
    void overlappingRangesHaveNoWinner() throws IOException {
        String text = run(results -> {
            put(results, LOCKER_ETCD, "a run", 1_150, 1.2);
            put(results, JETCD, "a run", 1_000, 1);
        });

        assertThat(text).contains("| `etcd:` / jetcd | (1.15) | (1.15) | (0.83) |", "| turns | - | - | jetcd |");
    }

    @Test
    void theBaselineHasATableOfItsOwn() throws IOException {
        String text = run(results -> {
            putEtcd(results);
            put(results, new Entrant(Competitor.LOCKER_ETCD, true), "a run", 1_000, 8);
        });

        assertThat(text).contains("| `etcd:` / jetcd | 2.00 |").doesNotContain("baseline");
        assertThat(new EverydayTables(PerformancePage.open(page(), delay).earlierResults())
                        .all()
                        .get("baseline"))
                .contains("| `etcd:` / baseline | 3.00 | 3.00 | 2.00 |");
    }

    @Test
    void aFailedRowLosesItsOldFiguresAndCanBeRepeated() throws IOException {
        run(results -> {
            putEtcd(results);
            put(results, LOCKER_MYSQL, "a run", 700, 1);
            put(results, SPRING_MYSQL, "a run", 100, 2);
        });
        run(results -> results.fail(LOCKER_MYSQL, "a run"));

        assertThat(run(results -> {}))
                .contains("| `mariadb:` / Spring on MariaDB | failed |", "| `mariadb:` | failed |")
                .contains("`locker-mysql` failed", "| Spring on MariaDB | 100 (", "| `etcd:` / jetcd | 2.00 |")
                .doesNotContain("| `mariadb:` | 700");
        assertThat(temp.resolve("performance.svg")).content().contains(">failed<");
        assertThat(run(results -> put(results, LOCKER_MYSQL, "a second run", 300, 1)))
                .as("no winner between two runs")
                .contains("| `mariadb:` / Spring on MariaDB ‡ | (3.00) | (3.00) | (2.00) |");
        assertThat(run(results -> put(results, SPRING_MYSQL, "a second run", 100, 2)))
                .contains("| `mariadb:` / Spring on MariaDB | 3.00 | 3.00 | 2.00 |", "| `etcd:` / jetcd | 2.00 |")
                .doesNotContain("| failed |");
    }

    @Test
    void aRunWithADelayKeepsTheFiguresOfLoopback() throws IOException {
        run(PerformancePageTest::putEtcd);
        delay = Duration.ofMillis(1);
        run(results -> {
            put(results, LOCKER_ETCD, "a distant run", 300, 1);
            put(results, JETCD, "a distant run", 100, 1);
        });
        delay = Duration.ZERO;

        assertThat(run(results -> {})).containsSubsequence("jetcd | 2.00 |", "speedups-network", "jetcd | 3.00 |");
    }

    @Test
    void theRealPageShowsTheFiguresOfItsFiles() throws IOException {
        Files.writeString(page(), Files.readString(REAL_PAGE));
        try (DirectoryStream<Path> files = Files.newDirectoryStream(REAL_PAGE.resolveSibling(""), "performance*.tsv")) {
            for (Path figures : files) {
                Files.copy(figures, temp.resolve(figures.getFileName()));
            }
        }

        delay = Duration.ofMillis(1);
        assertThat(run(results -> {})).isEqualTo(Files.readString(REAL_PAGE));
        assertThat(temp.resolve("performance-network.svg")).exists();
        assertThat(run(PerformancePage.openForFirstLock(page()), results -> {})).isEqualTo(Files.readString(REAL_PAGE));
    }

    @Test
    void theShorterTimeToTheFirstLockWins() throws IOException {
        run(PerformancePageTest::putEtcd);
        Map<Entrant, Integer> millis = Map.of(
                LOCKER_ETCD,
                500,
                JETCD,
                1_000,
                LOCKER_MYSQL,
                800,
                SPRING_MYSQL,
                200,
                Entrant.of(Competitor.LOCKER_KUBERNETES),
                700);

        String text = run(
                PerformancePage.openForFirstLock(page()),
                results -> millis.forEach((entrant, median) -> {
                    results.begin(entrant, "a run", "a server");
                    Stream.of(-10, 0, 10)
                            .forEach(noise ->
                                    results.add(entrant, Scenario.COLD, Figure.FIRST_LOCK_MILLIS, median + noise));
                }));

        assertThat(text)
                .contains("| `etcd:` / jetcd | 500 (490 to 510) | 1,000 (990 to 1,010) | 2.00 |")
                .contains("| 800 (790 to 810) | 200 (190 to 210) | **0.25** |")
                .contains("| `kubernetes:` | 700 (690 to 710) | - | - |")
                .isEqualTo(run(results -> {}));
    }

    @Test
    void aPageWithoutAnEndMarkerIsRefusedBeforeTheRun() throws IOException {
        Files.writeString(page(), Files.readString(page()).replaceFirst("<!-- end -->", ""));

        assertThatThrownBy(() -> PerformancePage.open(page(), delay))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("The page lacks a pair of markers.");
    }

    @Test
    void unreadableFiguresAreRefusedBeforeTheRun() throws IOException {
        Files.writeString(temp.resolve("performance.tsv"), "something else");

        assertThatThrownBy(() -> PerformancePage.open(page(), delay))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("The page's figures cannot be read.");
    }
}
