package io.locker.server.raft;

import io.locker.server.log.LogException;
import java.io.IOException;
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
 * The file that says who a node is with this data directory, and by which a copy of the directory is told from it: it
 * has in it what the file system says of this very file and no copy keeps. That is the moment in which it was made, or
 * its number (inode) where file system or Java do not tell that moment. The number alone would be a weaker sign, since
 * it may be given again to a file that is put back in place of the first.
 */
final class IdentityFile {
    private static final String MAGIC = "locker-identity 1 ";
    private static final String UNKNOWN = "-";
    private static final int WORDS = 6;

    private final Path file;

    IdentityFile(Path root) {
        file = root.resolve("identity");
    }

    /** Returns who the node is; empty if there is no such file, as in directories of earlier versions. */
    Optional<NodeIdentity> read() throws IOException {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        List<String> words = List.of(text().split(" ", -1));
        String identity = String.join(" ", words.subList(0, WORDS - 2));
        return Optional.of(NodeIdentity.parse(identity).orElseThrow(this::unreadable));
    }

    private String text() throws IOException {
        String text = Files.readString(file).strip();
        if (!text.startsWith(MAGIC) || text.substring(MAGIC.length()).split(" ", -1).length != WORDS) {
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
        String[] words = text().split(" ", -1);
        String birth = birth(file);
        String written = words[WORDS - 1];
        if (birth.equals(UNKNOWN) || written.equals(UNKNOWN)) {
            return !words[WORDS - 2].equals(number(file));
        }
        return !written.equals(birth);
    }

    /** Writes who the node is; it is on the disk when this returns, but for the name of the file. */
    void write(NodeIdentity identity) throws IOException {
        Path fresh = file.resolveSibling("identity.new");
        Files.deleteIfExists(fresh);
        DataDirectory.writeDurably(fresh, "");
        String text = MAGIC + identity.text() + " " + number(fresh) + " " + birth(fresh) + "\n";
        DataDirectory.writeDurably(fresh, text);
        Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    private static String number(Path file) throws IOException {
        return file.getFileSystem().supportedFileAttributeViews().contains("unix")
                ? String.valueOf(Files.getAttribute(file, "unix:ino"))
                : UNKNOWN;
    }

    /** Where it is not known, Java says when the file was changed last, which copies keep. */
    private static String birth(Path file) throws IOException {
        BasicFileAttributes before = Files.readAttributes(file, BasicFileAttributes.class);
        Files.setLastModifiedTime(file, FileTime.from(1, TimeUnit.DAYS));
        FileTime birth = Files.readAttributes(file, BasicFileAttributes.class).creationTime();
        Files.setLastModifiedTime(file, before.lastModifiedTime());
        long millis = birth.toMillis(); // finer parts are not told by every version of Java
        return millis <= TimeUnit.DAYS.toMillis(1)
                ? UNKNOWN
                : Instant.ofEpochMilli(millis).toString();
    }
}
