package io.locker.server.raft.storage;

import io.locker.server.log.LogException;
import io.locker.server.raft.node.NodeIdentity;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The file that records a node's identity in its data directory, and that distinguishes the directory from a copy. It
 * contains an attribute of the file itself that no copy preserves: its creation time, or its inode number if the file
 * system or Java does not report that time. The inode number alone would be weaker evidence, because it may be reused
 * for a file that is restored in place of the original.
 *
 * <p>The device number is no evidence, because it can change at a remount.
 */
final class IdentityFile {
    private static final String MAGIC = "locker-identity 1 ";
    private static final String UNKNOWN = "-";
    private static final int FIELD_COUNT = 6;

    private final Path file;

    IdentityFile(Path root) {
        file = root.resolve("identity");
    }

    /** Returns the node's identity; empty if the file is missing. */
    Optional<NodeIdentity> read() throws IOException {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        List<String> fields = List.of(text().split(" ", -1));
        String identity = String.join(" ", fields.subList(0, FIELD_COUNT - 2));
        return Optional.of(NodeIdentity.parse(identity).orElseThrow(this::unreadable));
    }

    private String text() throws IOException {
        String text = Files.readString(file).strip();
        if (!text.startsWith(MAGIC) || text.substring(MAGIC.length()).split(" ", -1).length != FIELD_COUNT) {
            throw unreadable();
        }
        return text.substring(MAGIC.length());
    }

    private LogException unreadable() {
        return new LogException(
                "The identity file of the data directory is invalid, or was written by another version. file=" + file,
                null);
    }

    /** Returns whether the file was copied, or put back from a copy, since it was written. */
    boolean isCopy() throws IOException {
        String[] fields = text().split(" ", -1);
        String birth = birth(file);
        String written = fields[FIELD_COUNT - 1];
        if (birth.equals(UNKNOWN) || written.equals(UNKNOWN)) {
            return !fields[FIELD_COUNT - 2].equals(number(file));
        }
        return !written.equals(birth);
    }

    /** Writes the node's identity, and forces the file's contents to disk, but not its directory entry. */
    void write(NodeIdentity identity) throws IOException {
        Path fresh = file.resolveSibling("identity.new");
        Files.deleteIfExists(fresh);
        DataDirectory.writeDurably(fresh, "");
        String text = MAGIC + identity.text() + " " + number(fresh) + " " + birth(fresh) + "\n";
        DataDirectory.writeDurably(fresh, text);
        Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    /** Returns whether a file may be what an interrupted {@link #write} has left: the start of the text, or zeros. */
    static boolean isDraft(Path draft) throws IOException {
        try (InputStream contents = Files.newInputStream(draft)) {
            String start = new String(contents.readNBytes(MAGIC.length()), StandardCharsets.UTF_8);
            return MAGIC.startsWith(start.replace("\0", ""));
        }
    }

    private static String number(Path file) throws IOException {
        return file.getFileSystem().supportedFileAttributeViews().contains("unix")
                ? String.valueOf(Files.getAttribute(file, "unix:ino"))
                : UNKNOWN;
    }

    /** If the creation time is unknown, Java reports the modification time instead, which copies preserve. */
    private static String birth(Path file) throws IOException {
        BasicFileAttributes before = Files.readAttributes(file, BasicFileAttributes.class);
        Files.setLastModifiedTime(file, FileTime.from(1, TimeUnit.DAYS));
        FileTime birth = Files.readAttributes(file, BasicFileAttributes.class).creationTime();
        Files.setLastModifiedTime(file, before.lastModifiedTime());
        long millis = birth.toMillis(); // not every Java version reports a finer resolution
        return millis <= TimeUnit.DAYS.toMillis(1)
                ? UNKNOWN
                : Instant.ofEpochMilli(millis).toString();
    }
}
