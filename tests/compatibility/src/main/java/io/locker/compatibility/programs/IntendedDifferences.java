package io.locker.compatibility.programs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The list of differences from the release that are intended. The file's first paragraph describes its format. */
final class IntendedDifferences {
    static final Path FILE = Path.of("tests/compatibility/intended-differences.txt");

    private static final Path CHANGELOG = Path.of("CHANGELOG.md");
    private static final String STEP = "step ";

    private final Set<String> entries = new LinkedHashSet<>();
    private final Set<String> used = new LinkedHashSet<>();

    /** Reads the list, and refuses an entry that no upgrade step excuses. */
    IntendedDifferences() throws IOException {
        List<String> steps = upgradeSteps();
        boolean hasStep = false;
        for (String line : Files.readAllLines(FILE)) {
            if (line.isBlank()) {
                hasStep = false;
            } else if (line.startsWith(STEP)) {
                hasStep = steps.contains(line.substring(STEP.length()).strip());
                require(hasStep, "CHANGELOG.md has no such heading under \"Upgrade steps\".", line);
            } else if (!line.startsWith("#")) {
                require(hasStep, "An intended difference needs an upgrade step above it.", line);
                entries.add(line.strip());
            }
        }
    }

    private static List<String> upgradeSteps() throws IOException {
        return Files.readAllLines(CHANGELOG).stream()
                .dropWhile(line -> !line.equals("## Upgrade steps"))
                .skip(1)
                .takeWhile(line -> !line.startsWith("## "))
                .filter(line -> line.startsWith("### "))
                .map(line -> line.substring("### ".length()))
                .toList();
    }

    private static void require(boolean condition, String message, String line) {
        if (!condition) {
            throw new IllegalStateException(message + " file=" + FILE + " line=" + line);
        }
    }

    /** Returns whether a difference is listed, and notes that its entry is in use. */
    boolean lists(String difference) {
        used.add(difference);
        return entries.contains(difference);
    }

    /** Returns the rest of each entry that starts with the prefix. */
    List<String> withPrefix(String prefix) {
        return entries.stream()
                .filter(entry -> entry.startsWith(prefix))
                .map(entry -> entry.substring(prefix.length()))
                .toList();
    }

    List<String> unused() {
        return entries.stream().filter(entry -> !used.contains(entry)).toList();
    }
}
