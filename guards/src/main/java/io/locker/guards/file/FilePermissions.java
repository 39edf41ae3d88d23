package io.locker.guards.file;

import static java.nio.file.attribute.PosixFilePermission.GROUP_EXECUTE;
import static java.nio.file.attribute.PosixFilePermission.GROUP_READ;
import static java.nio.file.attribute.PosixFilePermission.GROUP_WRITE;
import static java.nio.file.attribute.PosixFilePermission.OTHERS_EXECUTE;
import static java.nio.file.attribute.PosixFilePermission.OTHERS_READ;
import static java.nio.file.attribute.PosixFilePermission.OTHERS_WRITE;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Passes the POSIX permissions, group and owner of a file on to the file that replaces it.
 *
 * @param atStart empty if there was no such file, or its file system has no POSIX permissions
 */
record FilePermissions(Path file, Optional<PosixFileAttributes> atStart) {
    private static final Map<PosixFilePermission, PosixFilePermission> FOR_OTHERS =
            Map.of(GROUP_READ, OTHERS_READ, GROUP_WRITE, OTHERS_WRITE, GROUP_EXECUTE, OTHERS_EXECUTE);

    static FilePermissions of(Path file) throws IOException {
        return new FilePermissions(file, read(file));
    }

    /** Follows a link, because its target has decided who could read the content. */
    private static Optional<PosixFileAttributes> read(Path file) throws IOException {
        if (!file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            return Optional.empty();
        }
        try {
            return Optional.of(Files.readAttributes(file, PosixFileAttributes.class))
                    .filter(PosixFileAttributes::isRegularFile);
        } catch (FileSystemException e) {
            if (e instanceof NoSuchFileException || Files.isSymbolicLink(file)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Returns the attributes to create the replacement with. Whoever opens a file early can read all of it later. */
    FileAttribute<?>[] whileWriting() {
        return atStart.stream()
                .map(old -> PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")))
                .toArray(FileAttribute<?>[]::new);
    }

    /** Copies what the file has now, or what it had at the start if it is gone. */
    void copyTo(Path replacement) throws IOException {
        Optional<PosixFileAttributes> old = read(file).or(this::atStart);
        if (old.isPresent()) {
            copy(
                    old.get(),
                    Files.getFileAttributeView(replacement, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS));
        }
    }

    /** Sets only what differs, because a file system such as FAT shows these attributes but refuses to change them. */
    void copy(PosixFileAttributes old, PosixFileAttributeView replacement) throws IOException {
        PosixFileAttributes present = replacement.readAttributes();
        Set<PosixFilePermission> permissions = new HashSet<>(old.permissions());
        try {
            if (!present.group().equals(old.group())) {
                replacement.setGroup(old.group());
            }
        } catch (FileSystemException notAMember) {
            // The members of the writer's group have been among the others.
            if (permissions.removeIf(each -> !old.permissions().contains(FOR_OTHERS.getOrDefault(each, each)))) {
                warnOfLostGroup(old);
            }
        }
        if (!present.permissions().equals(permissions)) {
            replacement.setPermissions(permissions);
        }
        try {
            if (!present.owner().equals(old.owner())) {
                replacement.setOwner(old.owner());
            }
        } catch (FileSystemException notPrivileged) {
            // Only root can give a file away, so the writer stays its owner.
        }
    }

    private void warnOfLostGroup(PosixFileAttributes old) {
        System.getLogger(FileGuard.class.getName())
                .log(
                        System.Logger.Level.WARNING,
                        "The writer cannot keep the file's group, whose members lose their access; add the writer to"
                                + " that group, and then restore the file's group and permissions. file=" + file
                                + " group=" + old.group().getName()
                                + " permissions=" + PosixFilePermissions.toString(old.permissions()));
    }
}
