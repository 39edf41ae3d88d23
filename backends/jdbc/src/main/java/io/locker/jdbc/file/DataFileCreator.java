package io.locker.jdbc.file;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/**
 * Creates the directory and the files of a backend, with suitable permissions.
 *
 * <p>A new directory is private to the user. An existing one keeps its mode, and its files are accessible to the group
 * if and only if the group may write to the directory. Several users can therefore share a directory with mode 2770.
 * Other users never get access.
 */
final class DataFileCreator {
    private static final Set<PosixFilePermission> OWNER_ONLY_DIRECTORY = PosixFilePermissions.fromString("rwx------");
    private static final Set<PosixFilePermission> OWNER_ONLY_FILE = PosixFilePermissions.fromString("rw-------");
    private static final Set<PosixFilePermission> GROUP_FILE = PosixFilePermissions.fromString("rw-rw----");

    private DataFileCreator() {}

    /** Creates the directory unless it exists. */
    static void make(Path directory) throws IOException {
        if (Files.isDirectory(directory)) {
            return;
        }
        if (hasModes(directory.getRoot())) {
            Files.createDirectories(directory, PosixFilePermissions.asFileAttribute(OWNER_ONLY_DIRECTORY));
        } else {
            Files.createDirectories(directory);
        }
    }

    /** Creates an empty file in the directory unless it exists. */
    static void makeFile(Path file) throws IOException {
        if (Files.exists(file)) {
            return;
        }
        try {
            if (!hasModes(file)) {
                Files.createFile(file);
                return;
            }
            Files.createFile(file, PosixFilePermissions.asFileAttribute(OWNER_ONLY_FILE));
            Path directory = file.getParent();
            if (directory != null && groupMayWrite(directory)) {
                // Set the permissions afterwards, because the umask removes some when the file is created.
                Files.setPosixFilePermissions(file, GROUP_FILE);
            }
        } catch (FileAlreadyExistsException e) {
            // Another process created it first, which is fine.
        }
    }

    private static boolean groupMayWrite(Path directory) throws IOException {
        return Files.getPosixFilePermissions(directory).contains(PosixFilePermission.GROUP_WRITE);
    }

    private static boolean hasModes(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }
}
