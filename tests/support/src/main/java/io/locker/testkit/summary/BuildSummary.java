package io.locker.testkit.summary;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/** Adds up the reports that Surefire wrote during one build, and names the servers that were missing. */
public final class BuildSummary {
    /** The reason with which {@link io.locker.testkit.server.Programs} skips a test. */
    private static final Pattern MISSING = Pattern.compile("There is no ([\\w-]+): ");

    /** The deepest reports are in {@code group/module/target/surefire-reports}. */
    private static final int MAX_DEPTH = 4;

    private static final String ROW = "%-34s %7s %7s %7s";

    private final Map<String, Counts> modules = new TreeMap<>();
    private final Counts total = new Counts();
    private final Set<String> missing = new TreeSet<>();
    private final List<String> rerun = new ArrayList<>();

    private static final class Counts {
        private int passed;
        private int failed;
        private int skipped;

        String row(String name) {
            return String.format(Locale.ROOT, ROW, name, passed, failed, skipped);
        }
    }

    private BuildSummary() {}

    /**
     * Prints the summary, unless the build ran no tests.
     *
     * @param arguments the root directory of the project, and the instant at which the build started
     * @throws IOException if a report cannot be read
     */
    public static void main(String[] arguments) throws IOException {
        Instant started = Instant.parse(arguments[1]);
        List<String> lines = of(Path.of(arguments[0]), started);
        if (!lines.isEmpty()) {
            Duration took = Duration.between(started, Instant.now());
            System.out.printf(Locale.ROOT, "%nThe build took %d:%02d min.%n", took.toMinutes(), took.toSecondsPart());
            lines.forEach(System.out::println);
        }
    }

    /** Returns the lines of the summary of all reports that were written since the given instant. */
    static List<String> of(Path root, Instant since) throws IOException {
        BuildSummary summary = new BuildSummary();
        List<Path> directories;
        try (Stream<Path> paths = Files.walk(root, MAX_DEPTH)) {
            directories = paths.filter(path -> path.endsWith("target/surefire-reports"))
                    .toList();
        }
        for (Path directory : directories) {
            String module =
                    root.relativize(directory.resolve("../..").normalize()).toString();
            try (DirectoryStream<Path> reports = Files.newDirectoryStream(directory, "TEST-*.xml")) {
                for (Path report : reports) {
                    if (!Files.getLastModifiedTime(report).toInstant().isBefore(since)) {
                        summary.read(module, report);
                    }
                }
            }
        }
        return summary.modules.isEmpty() ? List.of() : summary.lines();
    }

    private void read(String module, Path report) throws IOException {
        try (InputStream in = Files.newInputStream(report)) {
            NodeList tests = DocumentBuilderFactory.newDefaultInstance()
                    .newDocumentBuilder()
                    .parse(in)
                    .getElementsByTagName("testcase");
            for (int i = 0; i < tests.getLength(); i++) {
                count(modules.computeIfAbsent(module, absent -> new Counts()), (Element) tests.item(i));
            }
        } catch (ParserConfigurationException | SAXException e) {
            throw new IOException("The test report cannot be parsed. file=" + report, e);
        }
    }

    private void count(Counts module, Element test) {
        if (has(test, "failure") || has(test, "error")) {
            module.failed++;
            total.failed++;
        } else if (test.getElementsByTagName("skipped").item(0) instanceof Element skipped) {
            module.skipped++;
            total.skipped++;
            Matcher server = MISSING.matcher(skipped.getAttribute("message") + skipped.getTextContent());
            if (server.find()) {
                missing.add(server.group(1));
            }
        } else {
            module.passed++;
            total.passed++;
            if (has(test, "flakyFailure") || has(test, "flakyError")) {
                rerun.add(test.getAttribute("classname") + "." + test.getAttribute("name"));
            }
        }
    }

    private static boolean has(Element test, String child) {
        return test.getElementsByTagName(child).getLength() > 0;
    }

    private List<String> lines() {
        List<String> lines = new ArrayList<>();
        lines.add(String.format(Locale.ROOT, ROW, "Tests", "passed", "failed", "skipped"));
        modules.forEach((name, counts) -> lines.add(counts.row(name)));
        lines.add(total.row("Total"));
        rerun.forEach(test -> lines.add("Rerun after a stall of the machine: " + test));
        lines.add(
                missing.isEmpty()
                        ? "No server was missing."
                        : "Missing servers and programs, whose tests were skipped: " + String.join(", ", missing));
        return lines;
    }
}
