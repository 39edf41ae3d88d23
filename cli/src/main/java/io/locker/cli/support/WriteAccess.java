package io.locker.cli.support;

import static java.nio.file.attribute.PosixFilePermission.GROUP_WRITE;
import static java.nio.file.attribute.PosixFilePermission.OTHERS_WRITE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether other users could replace a jar, and so run their code as the user of the command. That user, root
 * and the owner of the command's own jar are trusted, and so are the directories above that jar.
 *
 * <p>The jar and its directories must belong to one of them. Nobody else may have write access, except a group that has
 * the same name as the file's owner.
 */
final class WriteAccess {
    private static final int STICKY = 0x200;

    private WriteAccess() {}

    /**
     * Returns the file or directory through which others could replace a jar.
     *
     * @param jar the jar, which may be a link
     * @return empty if there is none, or if the file system has no Unix permissions
     */
    static Optional<Path> openToOthers(Path jar, Path command) throws IOException {
        if (!jar.getFileSystem().supportedFileAttributeViews().contains("unix")) {
            return Optional.empty();
        }
        Path installation = command.toRealPath();
        List<String> trusted = List.of(
                "root",
                System.getProperty("user.name", "root"),
                Files.getOwner(installation).getName());
        Path directory = jar.resolve("..").normalize().toRealPath();
        if (isOpen(directory, trusted)) {
            return Optional.of(directory);
        }
        for (Path start : List.of(jar.toRealPath(), directory)) {
            for (Path path = start; path != null && !installation.startsWith(path); path = path.getParent()) {
                if (isOpen(path, trusted) && !protectsEntries(path, trusted)) {
                    return Optional.of(path);
                }
            }
        }
        return Optional.empty();
    }

    /** A group with the owner's name is that user's private group, for which many systems set the umask 002. */
    private static boolean isOpen(Path path, List<String> trusted) throws IOException {
        PosixFileAttributes file = Files.readAttributes(path, PosixFileAttributes.class);
        String owner = file.owner().getName();
        return !trusted.contains(owner)
                || file.permissions().contains(OTHERS_WRITE)
                || (file.permissions().contains(GROUP_WRITE)
                        && !file.group().getName().equals(owner));
    }

    /** In a sticky directory such as {@code /tmp}, others can add entries but not replace any. */
    private static boolean protectsEntries(Path path, List<String> trusted) throws IOException {
        return Files.isDirectory(path)
                && ((Integer) Files.getAttribute(path, "unix:mode") & STICKY) != 0
                && trusted.contains(Files.getOwner(path).getName());
    }
}
