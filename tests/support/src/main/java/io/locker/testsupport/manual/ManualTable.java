package io.locker.testsupport.manual;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A table of the manual whose rows come from the code.
 *
 * <p>On its page, the table stands between the lines {@code <!-- generated: NAME -->} and {@code <!-- end -->}. A test
 * adds each row with as many of its first cells as the code knows. The other cells are written by hand on the page,
 * where the row's first cell identifies them. No row may end in an empty cell, so something new in the code fails the
 * test until it has a description. With {@code -Ddocs.update}, the test rewrites the table.
 */
public final class ManualTable {
    private static final String UPDATE = "./mvnw -Dfast test -Dtest=ManualTablesTest -Ddocs.update";
    private static final String END = "<!-- end -->";

    /** A file lock excludes only other processes. */
    private static final Lock REWRITING = new ReentrantLock();

    private final Path page;
    private final String begin;
    private final List<String> columns;
    private final List<List<String>> rows = new ArrayList<>();

    ManualTable(Path page, String name, String... columns) {
        this.page = page;
        this.begin = "<!-- generated: " + name + " -->";
        this.columns = List.of(columns);
    }

    /** Returns a table of {@code docs/reference/settings.md}, still without rows. */
    public static ManualTable inSettings(String name, String... columns) {
        return new ManualTable(root().resolve("docs/reference/settings.md"), name, columns);
    }

    /** Returns a table of {@code docs/reference/versions.md}, still without rows. */
    public static ManualTable inVersions(String name, String... columns) {
        return new ManualTable(root().resolve("docs/reference/versions.md"), name, columns);
    }

    private static Path root() {
        Path at = Path.of("").toAbsolutePath();
        while (at.getParent() != null && !Files.exists(at.resolve("mvnw"))) {
            at = at.getParent();
        }
        return at;
    }

    /** Returns the text as Markdown's code, or nothing if it is empty. */
    public static String code(String text) {
        return text.isEmpty() ? "" : "`" + text + "`";
    }

    /** Adds a row that begins with the given cells, and takes its other cells from the page. */
    public void row(String... cells) {
        rows.add(Stream.of(cells).map(cell -> cell.replace("|", "\\|")).toList());
    }

    /** Fails if the table on the page is outdated, or if a row has no description. */
    public void check() throws IOException {
        check(System.getProperty("docs.update") != null);
    }

    void check(boolean update) throws IOException {
        assertThat(rows).as("the rows that the code gives for %s", begin).isNotEmpty();
        List<String> shown = tableIn(update ? rewrite() : Files.readAllLines(page));
        assertThat(shown)
                .as("A table is outdated. page=%s table=%s run=%s", page, begin, UPDATE)
                .containsExactlyElementsOf(generate(shown));
        assertThat(shown.stream().filter(line -> line.endsWith("| |")))
                .as("These rows need a description in their last cell. page=%s table=%s", page, begin)
                .isEmpty();
    }

    /** Modules are tested in parallel, and several have tables on one page. */
    private List<String> rewrite() throws IOException {
        REWRITING.lock();
        try (FileChannel file = FileChannel.open(page, READ, WRITE)) {
            file.lock();
            String text = new String(Channels.newInputStream(file).readAllBytes(), UTF_8);
            List<String> lines = new ArrayList<>(text.lines().toList());
            List<String> table = tableIn(lines);
            List<String> generated = generate(table);
            table.clear();
            table.addAll(generated);
            Channels.newOutputStream(file.truncate(0)).write((String.join("\n", lines) + "\n").getBytes(UTF_8));
            return lines;
        } finally {
            REWRITING.unlock();
        }
    }

    /** Returns a view of the lines between the marks. */
    private List<String> tableIn(List<String> lines) {
        List<String> rest = lines.subList(lines.indexOf(begin) + 1, lines.size());
        int length = (int) rest.stream().takeWhile(line -> line.startsWith("|")).count();
        assertThat(lines.contains(begin) && rest.indexOf(END) == length)
                .as("The page needs the line %s, then only the table, then the line %s. page=%s", begin, END, page)
                .isTrue();
        return rest.subList(0, length);
    }

    private List<String> generate(List<String> shown) {
        Map<String, List<String>> written = new HashMap<>();
        shown.stream().map(ManualTable::cells).forEach(cells -> written.put(cells.get(0), cells));
        List<String> lines = new ArrayList<>(List.of(line(columns), "|" + "--|".repeat(columns.size())));
        for (List<String> row : rows) {
            List<String> cells = new ArrayList<>(row);
            written.getOrDefault(row.get(0), List.of()).stream()
                    .skip(row.size())
                    .forEach(cells::add);
            cells.addAll(Collections.nCopies(Math.max(0, columns.size() - cells.size()), ""));
            assertThat(cells).as("the cells of a row of %s", begin).hasSameSizeAs(columns);
            lines.add(line(cells));
        }
        return lines;
    }

    private static List<String> cells(String line) {
        return Stream.of(line.substring(1).split("(?<!\\\\)\\|", 0))
                .map(String::strip)
                .toList();
    }

    private static String line(List<String> cells) {
        return cells.stream()
                .map(cell -> cell.isEmpty() ? " " : " " + cell + " ")
                .collect(Collectors.joining("|", "|", "|"));
    }
}
