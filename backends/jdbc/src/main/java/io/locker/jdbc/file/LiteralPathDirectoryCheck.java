package io.locker.jdbc.file;

import io.locker.spi.BackendUri;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * A directory whose name is an address to the letter, with its tilde, blank or quotation marks. Version 0.1 kept locks
 * there; whoever still uses it and whoever goes where the address leads would hold a lock at the same time.
 */
final class LiteralPathDirectoryCheck {
    /** What stood around a path and was taken for a part of it. */
    private static final List<UnaryOperator<String>> FORMS = List.of(
            path -> path,
            path -> path + ' ',
            path -> path + '\r',
            path -> path + " \r",
            path -> path + '\t',
            path -> path + '\u00a0',
            path -> '"' + path + '"',
            path -> '\'' + path + '\'');

    private LiteralPathDirectoryCheck() {}

    /**
     * Refuses an address for which there is such a directory.
     *
     * @param uri the address
     * @param location where it leads
     * @throws IllegalArgumentException if there is one; says which, and what to do
     */
    static void refuse(BackendUri uri, FileAddress location) {
        for (UnaryOperator<String> form : FORMS) {
            Path literal = path(form.apply(FileAddress.decode(uri.rest(), uri)));
            if (!literal.toString().isEmpty()
                    && !literal.toAbsolutePath().normalize().equals(location.directory())
                    && Files.exists(literal.resolve("locker.db"))) {
                throw new IllegalArgumentException(
                        "A directory named after the unexpanded address contains locks, but the address now resolves to"
                                + " a different directory; stop the old directory's clients, then move or remove it."
                                + " directory=file:"
                                + encoded(literal.toAbsolutePath()) + " leadsTo=" + location.directory());
            }
        }
    }

    private static Path path(String text) {
        try {
            return Path.of(text);
        } catch (InvalidPathException e) {
            return Path.of("");
        }
    }

    /** As it can be written into an address, with what cannot be seen. */
    private static String encoded(Path path) {
        return URLEncoder.encode(path.toString(), StandardCharsets.UTF_8)
                .replace("+", "%20")
                .replace("%2F", "/");
    }
}
