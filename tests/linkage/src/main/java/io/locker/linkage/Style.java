package io.locker.linkage;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Collection;
import java.util.List;

/**
 * A way to use Locker, as a line of styles.txt describes it.
 *
 * @param runsOnlyAlone whether it is left out of the runs that lack one library
 */
record Style(String name, boolean runsOnlyAlone, List<Library> needs) {

    static List<Style> of(String subject) throws IOException {
        return Files.readAllLines(Linkage.MODULE.resolve("styles.txt")).stream()
                .map(line -> List.of(line.split(" +", -1)))
                .filter(words -> words.get(0).equals(subject))
                .map(words -> new Style(
                        words.get(2),
                        words.get(1).equals("alone"),
                        words.stream().skip(3).map(Library::parse).toList()))
                .toList();
    }

    List<String> artifacts() {
        return needs.stream().map(Library::artifact).toList();
    }

    boolean runsWith(Collection<String> artifacts) {
        return artifacts.containsAll(artifacts());
    }
}
