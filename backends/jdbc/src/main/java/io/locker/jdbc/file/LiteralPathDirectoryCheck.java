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
 * Detects a directory that is named after the literal address, with its tilde, spaces or quotation marks. Version 0.1
 * kept locks there. A client that still uses it and one that uses the expanded address could hold the same lock at
 * once.
 */
final class LiteralPathDirectoryCheck {
    /** The characters around a path that earlier versions treated as part of it. */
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
     * Refuses an address for which such a directory exists.
     *
     * @throws IllegalArgumentException if such a directory exists; the message names it and the remedy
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

    /** Percent-encodes a path for use in an address, which also reveals invisible characters. */
    private static String encoded(Path path) {
        return URLEncoder.encode(path.toString(), StandardCharsets.UTF_8)
                .replace("+", "%20")
                .replace("%2F", "/");
    }
}
