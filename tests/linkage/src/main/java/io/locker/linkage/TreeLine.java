package io.locker.linkage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A line that {@code dependency:tree} has written.
 *
 * @param depth 0 for the project, and 1 for what it declares
 * @param isOptional whether the project's users do not get the library, although its product may refer to it
 */
record TreeLine(int depth, Library library, boolean isOptional) {
    private static final Pattern FORM =
            Pattern.compile("([-+|\\\\ ]*)\\(?([^:]+):([^:]+):\\w+(?::[a-z][^:]*)?:(\\d[^: ]*)(?::(\\w+))?(.*)");

    static List<TreeLine> read(Path file) throws IOException {
        return Files.readAllLines(file).stream().map(TreeLine::parse).toList();
    }

    private static TreeLine parse(String line) {
        Matcher parts = FORM.matcher(line);
        if (!parts.matches()) {
            throw new IllegalArgumentException("Maven's tree has a line of an unknown form. line=" + line);
        }
        return new TreeLine(
                parts.group(1).length() / 3,
                new Library(parts.group(2), parts.group(3), parts.group(4)),
                "provided".equals(parts.group(5)) || parts.group(6).contains("(optional)"));
    }
}
