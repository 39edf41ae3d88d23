package io.locker.benchmarks.peers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/**
 * A Markdown page whose tables the everyday benchmark writes, with the plot and the figures in files beside it.
 *
 * <p>A table goes between {@code <!-- generated: NAME -->} and {@code <!-- end -->}. All other text stays as it is.
 * Runs with a delay have tables and files of their own, whose names end in {@code -network}. Those of the first lock
 * end in {@code -first-lock}, and have no plot.
 */
final class PerformancePage {
    private static final String END = "<!-- end -->";
    private static final String BEGIN = "<!-- generated: ";
    private static final String FIRST_LOCK = "-first-lock";

    private final Path page;
    private final String suffix;
    private final EverydayResults earlierResults;

    private PerformancePage(Path page, String suffix) throws IOException {
        this.suffix = suffix;
        this.page = page;
        Path figures = sibling(".tsv");
        try {
            earlierResults =
                    Files.exists(figures) ? EverydayResults.parse(Files.readAllLines(figures)) : new EverydayResults();
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "The page's figures cannot be read. Delete the file, and measure all rows. file=" + figures
                            + " why=" + e.getMessage(),
                    e);
        }
    }

    /**
     * Reads and checks a page, so that a mistake shows before anything is measured.
     *
     * @throws IllegalArgumentException if the page or its figures cannot be read, or the ratios have no place
     */
    static PerformancePage open(Path file, Duration delay) {
        return open(file, delay.isZero() ? "" : "-network");
    }

    private static PerformancePage open(Path file, String suffix) {
        try {
            PerformancePage page = new PerformancePage(file, suffix);
            String _ = page.textWith(page.earlierResults);
            return page;
        } catch (IOException e) {
            throw new IllegalArgumentException("The page cannot be read. page=" + file + " why=" + e, e);
        }
    }

    /** Reads and checks a page for the figures of {@link FirstLockTrial}. */
    static PerformancePage openForFirstLock(Path file) {
        return open(file, FIRST_LOCK);
    }

    /** Returns the figures that the page had when it was opened. */
    EverydayResults earlierResults() {
        return earlierResults;
    }

    /** Replaces the tables, the plot and the file of figures. */
    void write(EverydayResults results) throws IOException {
        Files.write(sibling(".tsv"), results.toLines());
        if (!suffix.equals(FIRST_LOCK)) {
            Files.writeString(sibling(".svg"), SpeedupPlot.svg(results));
        }
        Files.writeString(page, textWith(results));
    }

    private Map<String, String> parts(EverydayResults results) {
        if (suffix.equals(FIRST_LOCK)) {
            return new EverydayTables(results).ofFirstLock();
        }
        Map<String, String> parts = new EverydayTables(results).all();
        parts.put(
                "plot",
                Comparison.measured(Comparison.WITH_PEERS, results).isEmpty()
                        ? EverydayTables.NOT_MEASURED
                        : "![Bars for the ratios in the next table.]("
                                + sibling(".svg").getFileName() + ")");
        return parts;
    }

    private String textWith(EverydayResults results) throws IOException {
        StringBuilder text = new StringBuilder(Files.readString(page));
        parts(results).forEach((name, part) -> {
            String marker = BEGIN + name + suffix + " -->";
            int begin = text.indexOf(marker);
            if (begin < 0 && !name.equals("speedups")) {
                return;
            }
            int end = text.indexOf(END, begin);
            if (begin < 0 || end < 0 || text.lastIndexOf(BEGIN, end) != begin) {
                throw new IllegalArgumentException(
                        "The page lacks a pair of markers. page=" + page + " begin=" + marker + " end=" + END);
            }
            text.replace(begin + marker.length(), end, "\n\n" + part + "\n\n");
        });
        return text.toString();
    }

    private Path sibling(String extension) {
        return page.resolveSibling(String.valueOf(page.getFileName()).replaceFirst("\\.md$", "") + suffix + extension);
    }
}
