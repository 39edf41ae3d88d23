package io.locker.jdbc;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32;

/**
 * The dump of a release's database, kept as its rows and a schema that releases share.
 *
 * <p>A schema is a dump with a mark in place of each run of rows, and a placeholder for the release. It is named after
 * its checksum, so equal schemas are one file. The file of rows names its schema, and begins each run with the mark.
 *
 * @param directory {@code released/RELEASE/KIND}
 */
record SqlDump(Path directory) {
    private static final String MARK = "-- rows\n";
    private static final String SCHEMA = "-- schema: ";
    private static final String RELEASE = "${release}";

    /** The rows, and what else differs in each dump: the values of sequences, and the random key of psql. */
    private static final Pattern ROWS = Pattern.compile(
            "(?md)^(?:(?:INSERT INTO (?s:.*?)\\);|SELECT pg_catalog\\.setval.*|\\\\(?:un)?restrict .*)\n)+");

    /** Replaces the file {@code dump.sql} in each of the given directories by its parts. */
    public static void main(String[] directories) throws IOException {
        for (String directory : directories) {
            new SqlDump(Path.of(directory).toAbsolutePath().normalize()).split();
        }
    }

    private void split() throws IOException {
        Path whole = directory.resolve("dump.sql");
        String dump = Files.readString(whole);
        String schema = ROWS.matcher(dump).replaceAll(MARK).replace(release(), RELEASE);
        CRC32 checksum = new CRC32();
        checksum.update(schema.getBytes(UTF_8));
        String name = directory.getFileName() + "-" + Long.toHexString(checksum.getValue()) + ".sql";
        StringBuilder rows = new StringBuilder(SCHEMA + name + "\n");
        ROWS.matcher(dump).results().forEach(run -> rows.append(MARK).append(run.group()));

        Files.writeString(Files.createDirectories(schemas()).resolve(name), schema);
        Files.writeString(directory.resolve("rows.sql"), rows);
        if (!text().equals(dump)) {
            throw new IllegalStateException("The parts do not join to the dump. dump=" + whole);
        }
        Files.delete(whole);
    }

    /** Returns the text that the database's tool wrote. */
    String text() throws IOException {
        Iterator<String> parts = List.of(
                        Files.readString(directory.resolve("rows.sql")).split(MARK))
                .iterator();
        Path schema = schemas().resolve(parts.next().substring(SCHEMA.length()).strip());
        return Pattern.compile(MARK)
                .matcher(Files.readString(schema).replace(RELEASE, release()))
                .replaceAll(mark -> Matcher.quoteReplacement(parts.next()));
    }

    private String release() {
        return directory.getName(directory.getNameCount() - 2).toString();
    }

    private Path schemas() {
        return directory.resolve("../../schemas").normalize();
    }
}
