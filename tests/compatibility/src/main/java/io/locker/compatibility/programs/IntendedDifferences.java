package io.locker.compatibility.programs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The list of differences from a release that are intended. The file's first paragraph describes its format. */
final class IntendedDifferences {
    static final Path FILE = Path.of("tests/compatibility/intended-differences.txt");

    private final Set<String> entries = new LinkedHashSet<>();
    private final Set<String> used = new LinkedHashSet<>();

    IntendedDifferences() throws IOException {
        boolean hasReason = false;
        for (String line : Files.readAllLines(FILE)) {
            if (line.isBlank() || line.startsWith("#")) {
                hasReason = !line.isBlank();
            } else if (hasReason) {
                entries.add(line.strip());
            } else {
                throw new IllegalStateException("An intended difference has no reason above it. entry=" + line);
            }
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
