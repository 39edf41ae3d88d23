package io.locker.benchmarks.peers;

import static io.locker.benchmarks.peers.ComparedLibrary.JETCD;
import static io.locker.benchmarks.peers.ComparedLibrary.LOCKER_ETCD;
import static io.locker.benchmarks.peers.ComparedLibrary.LOCKER_MYSQL;
import static io.locker.benchmarks.peers.ComparedLibrary.SPRING_MYSQL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.benchmarks.peers.EverydayResults.Cell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Consumer;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The tests write invented figures into a copy of the real page. */
class PerformancePageTest {
    private static final Path REAL_PAGE = Path.of("..", "docs", "performance.md");

    @TempDir
    Path temp;

    private Path page() {
        return temp.resolve("performance.md");
    }

    @BeforeEach
    void copyThePage() throws IOException {
        Files.copy(REAL_PAGE, page());
    }

    /** Does to the page what one run of the benchmark does, and returns its text. */
    private String run(Consumer<EverydayResults> measurement) throws IOException {
        PerformancePage page = PerformancePage.open(page());
        measurement.accept(page.earlierResults());
        page.write(page.earlierResults());
        return Files.readString(page());
    }

    private static void put(EverydayResults results, ComparedLibrary library, double rate, double gap) {
        for (Workload workload : Workload.values()) {
            for (Network network : Network.values()) {
                Map<Figure, Double> figures = Map.of(
                        Figure.RATE,
                        rate,
                        Figure.LEAST_RATE,
                        rate / 3,
                        Figure.GREATEST_RATE,
                        rate * 2,
                        Figure.GAP_MILLIS,
                        gap);
                results.put(new Cell(library, workload, network), figures, "a server", "a run");
            }
        }
    }

    private static void putEtcd(EverydayResults results) {
        put(results, LOCKER_ETCD, 3_000, 4);
        put(results, JETCD, 1_500, 1);
    }

    private static String prose(String page) {
        return page.replaceAll("(?s)<!-- generated: .*?<!-- end -->", "");
    }

    @Test
    void theTablesShowWhereThePeerWinsAndTheProseStays() throws IOException {
        String text = run(PerformancePageTest::putEtcd);

        assertThat(text)
                .contains("| `etcd:` / jetcd | 2.00 | 2.00 | **0.25** | 2.00 | 2.00 | **0.25** |")
                .contains("| `etcd:` | 3,000 (1,000 to 6,000) |")
                .contains("| jetcd | 1.00 | - | 1,500 |")
                .containsPattern("`locker-redis`.* not measured");
        assertThat(prose(text)).isEqualTo(prose(Files.readString(REAL_PAGE)));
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
                .hasSize(2);
        assertThat(Files.readAllLines(plot))
                .filteredOn(line -> line.startsWith("<rect class='locker") && line.contains("width='24'"))
                .hasSize(4);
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
    void aFailedRowLosesItsOldFiguresAndCanBeRepeatedAlone() throws IOException {
        run(results -> {
            putEtcd(results);
            put(results, LOCKER_MYSQL, 700, 1);
            put(results, SPRING_MYSQL, 100, 2);
        });
        run(results -> results.putFailure(LOCKER_MYSQL, "a second run"));

        assertThat(run(results -> {}))
                .contains("| `mariadb:` / Spring on MariaDB | failed |", "| `mariadb:` | failed |")
                .contains("| `locker-mysql` (failed) |", "| Spring on MariaDB | 100 (", "| `etcd:` / jetcd | 2.00 |")
                .doesNotContain("| `mariadb:` | 700");
        assertThat(temp.resolve("performance.svg")).content().contains(">failed<");

        assertThat(run(results -> put(results, LOCKER_MYSQL, 300, 1)))
                .contains("| `mariadb:` / Spring on MariaDB | 3.00 | 3.00 | 2.00 |", "| `etcd:` / jetcd | 2.00 |")
                .doesNotContain("| failed |", "a second run");
    }

    @Test
    void aPageWithoutAnEndMarkerIsRefusedBeforeTheRun() throws IOException {
        Files.writeString(page(), Files.readString(page()).replaceFirst("<!-- end -->", ""));

        assertThatThrownBy(() -> PerformancePage.open(page()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("The page lacks a pair of markers.");
    }

    @Test
    void unreadableFiguresAreRefusedBeforeTheRun() throws IOException {
        Files.writeString(temp.resolve("performance.tsv"), "something else");

        assertThatThrownBy(() -> PerformancePage.open(page()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("The page's figures cannot be read.");
    }
}
