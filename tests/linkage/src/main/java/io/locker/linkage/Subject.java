package io.locker.linkage;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A library of Locker's, as applications use it.
 *
 * @param name the directory of its programs, and its name in styles.txt
 * @param optional what its POM declares as provided or optional
 */
record Subject(String name, Library product, List<Library> optional, List<Style> styles) {
    /** Where Maven writes a module's dependencies. */
    static final String TREE = "target/linkage.tree";

    /** Reads the first module, and adds the optional libraries of the others, which it brings along. */
    static Subject read(String name, String... modules) throws IOException {
        List<TreeLine> lines = new ArrayList<>();
        for (String module : modules) {
            lines.addAll(TreeLine.read(Path.of(module, TREE)));
        }
        List<Library> optional = lines.stream()
                .filter(line -> line.depth() == 1 && line.isOptional())
                .map(TreeLine::library)
                .distinct()
                .toList();
        if (optional.isEmpty()) {
            throw new IllegalStateException("Found no optional library in the POM. module=" + modules[0]);
        }
        return new Subject(name, lines.get(0).library(), optional, Style.of(name));
    }

    /** Returns the optional libraries, and those that only the styles need. */
    List<Library> libraries() {
        Stream<Library> ofStyles = styles.stream()
                .flatMap(style -> style.needs().stream())
                .filter(need -> !need.group().isEmpty());
        return Stream.concat(optional.stream(), ofStyles).distinct().toList();
    }
}
