package io.locker.houserules;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The track record and the tests name the same faults. The page describes each fault, and the annotations of the tests
 * generate its last column. That names one class, so that the page stays short.
 */
final class TrackRecordRules {

    private static final Pattern LEFT_OUT = Pattern.compile("@Tag\\(\"(ci|slow)\"\\)");
    private static final Pattern CLASS_LEFT_OUT = Pattern.compile("\n" + LEFT_OUT);
    private static final Pattern NESTED_LEFT_OUT = Pattern.compile(LEFT_OUT + "(\\s+@.*)*\\s+class ");
    private static final String END_OF_NESTED = "\n    }";
    private static final Pattern ANNOTATION = Pattern.compile("@DetectsKnownFault\\(([^)]*)\\)");
    private static final Pattern ID = Pattern.compile("\"([A-Z]\\d+)\"");
    private static final Pattern ROW = Pattern.compile("(\\| ([A-Z]\\d+(?:, [A-Z]\\d+)*) \\|.*\\| )([^|]*) \\|");
    private static final String UNTESTED = "not ";

    private TrackRecordRules() {}

    /** Each row names a test class with its ids, or says why it has none. {@code -Ddocs.update} writes the names. */
    static List<String> namesItsTests(Repository repository) {
        Path record = repository.root().resolve("docs/contribute/track-record.md");
        if (!Files.exists(record)) {
            return List.of();
        }
        Map<String, List<String>> withoutRow = tests(repository);
        List<String> breaches = new ArrayList<>();
        List<String> lines = new ArrayList<>(Repository.lines(record));
        boolean update = System.getProperty("docs.update") != null;
        for (int i = 0; i < lines.size(); i++) {
            Matcher row = ROW.matcher(lines.get(i));
            if (!row.matches()) {
                continue;
            }
            String test = takeMainTest(withoutRow, row.group(2));
            if (test.isEmpty() && !row.group(3).startsWith(UNTESTED)) {
                breaches.add(repository.breach(record, i + 1, row.group(2) + " has no test, and does not say why"));
            } else if (!test.isEmpty() && !test.equals(row.group(3))) {
                lines.set(i, row.group(1) + test + " |");
                if (!update) {
                    breaches.add(repository.breach(
                            record, i + 1, "is outdated; run HouseRulesTest with -Ddocs.update. test=" + test));
                }
            }
        }
        withoutRow.keySet().forEach(id -> breaches.add(repository.breach(record, 1, "has no row for " + id)));
        if (update) {
            write(record, lines);
        }
        return breaches;
    }

    /** Removes the given ids from the map, and returns the class with the most tests for them; empty if none. */
    private static String takeMainTest(Map<String, List<String>> tests, String ids) {
        Map<String, Integer> counts = new TreeMap<>();
        for (String id : ids.split(", ", -1)) {
            tests.getOrDefault(id, List.of()).forEach(name -> counts.merge(name, 1, Integer::sum));
            tests.remove(id);
        }
        return counts.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .orElse("");
    }

    private static void write(Path page, List<String> lines) {
        try {
            Files.writeString(page, String.join("\n", lines) + "\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Each known fault has a test that is not left to CI or to {@code -Pfull}. */
    static List<String> isTestedByEveryBuild(Repository repository) {
        Map<String, Path> onlySlow = new TreeMap<>();
        Set<String> quick = new TreeSet<>();
        for (Path file : repository.javaFiles()) {
            String source = String.join("\n", Repository.lines(file));
            boolean slowClass = CLASS_LEFT_OUT.matcher(source).find();
            boolean slowNested = false;
            for (String paragraph : source.split("\n\n", -1)) {
                slowNested |= NESTED_LEFT_OUT.matcher(paragraph).find();
                if (slowClass || slowNested || LEFT_OUT.matcher(paragraph).find()) {
                    faultsIn(paragraph).forEach(id -> onlySlow.put(id, file));
                } else {
                    quick.addAll(faultsIn(paragraph));
                }
                slowNested &= !paragraph.contains(END_OF_NESTED);
            }
        }
        onlySlow.keySet().removeAll(quick);
        return onlySlow.entrySet().stream()
                .map(fault -> repository.breach(
                        fault.getValue(), 1, "the plain build leaves out all tests of " + fault.getKey()))
                .toList();
    }

    private static List<String> faultsIn(String source) {
        return ANNOTATION
                .matcher(source)
                .results()
                .flatMap(annotation -> ID.matcher(annotation.group(1)).results())
                .map(id -> id.group(1))
                .toList();
    }

    /** For each fault, the class of each of its tests. */
    private static Map<String, List<String>> tests(Repository repository) {
        Map<String, List<String>> tests = new TreeMap<>();
        for (Path file : repository.javaFiles()) {
            String name = file.getFileName().toString().replace(".java", "");
            for (String id : faultsIn(String.join("\n", Repository.lines(file)))) {
                tests.computeIfAbsent(id, absent -> new ArrayList<>()).add(name);
            }
        }
        return tests;
    }
}
