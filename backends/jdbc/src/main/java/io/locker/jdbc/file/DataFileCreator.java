package io.locker.jdbc.file;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Creates the directory and the files of a backend, with suitable permissions.
 *
 * <p>A new directory is private to the user. An existing one keeps its mode, and its files are accessible to the group
 * if and only if the group may write to the directory. Several users can therefore share a directory with mode 2770.
 * Other users never get access. What root creates gets the owner and the group of the directory that contains it, so
 * that one run as root does not lock that owner out.
 */
final class DataFileCreator {
    private static final Set<PosixFilePermission> OWNER_ONLY_DIRECTORY = PosixFilePermissions.fromString("rwx------");
    private static final Set<PosixFilePermission> OWNER_ONLY_FILE = PosixFilePermissions.fromString("rw-------");
    private static final Set<PosixFilePermission> GROUP_FILE = PosixFilePermissions.fromString("rw-rw----");
    private static final Integer ROOT = 0;

    /**
     * Keeps other threads from using a file until it is complete. Setting its mode opens and closes it, which would
     * drop the locks that this process has on it.
     */
    private static final ReentrantLock CREATING = new ReentrantLock();

    private DataFileCreator() {}

    /** Returns whether this user may write to a directory, or may create it if it is missing. */
    static boolean mayCreateFilesIn(Path directory) {
        Path existing = directory;
        while (existing != null && !Files.exists(existing, NOFOLLOW_LINKS)) {
            existing = existing.getParent();
        }
        return existing != null
                && Files.isDirectory(existing)
                && Files.isWritable(existing)
                && Files.isExecutable(existing);
    }

    /** Creates the directory and its parents, unless they exist. */
    static void make(Path directory) throws IOException {
        if (Files.isDirectory(directory)) {
            return;
        }
        Path parent = directory.getParent();
        if (parent == null || !hasModes(directory)) {
            Files.createDirectories(directory);
            return;
        }
        make(parent);
        try {
            Files.createDirectory(directory, PosixFilePermissions.asFileAttribute(OWNER_ONLY_DIRECTORY));
            giveToOwnerOf(parent, directory);
        } catch (FileAlreadyExistsException e) {
            if (!Files.isDirectory(directory)) {
                throw e;
            }
        }
    }

    /** Creates an empty file in the directory unless it exists. */
    static void makeFile(Path file) throws IOException {
        CREATING.lock();
        try {
            if (!Files.exists(file)) {
                create(file);
            }
        } catch (FileAlreadyExistsException e) {
            // Another process created it first, which is fine.
        } finally {
            CREATING.unlock();
        }
    }

    private static void create(Path file) throws IOException {
        Path directory = file.getParent();
        if (directory == null || !hasModes(file)) {
            Files.createFile(file);
            return;
        }
        Files.createFile(file, PosixFilePermissions.asFileAttribute(OWNER_ONLY_FILE));
        if (groupMayWrite(directory)) {
            // Set the permissions afterwards, because the umask removes some when the file is created.
            Files.setAttribute(file, "posix:permissions", GROUP_FILE, NOFOLLOW_LINKS);
        }
        giveToOwnerOf(directory, file);
    }

    /** Follows no link, because the directory's owner could have replaced the new entry with one. */
    private static void giveToOwnerOf(Path directory, Path created) {
        try {
            if (Files.getAttribute(created, "unix:uid", NOFOLLOW_LINKS).equals(ROOT)) {
                Map<String, Object> owner = Files.readAttributes(directory, "unix:uid,gid");
                Files.setAttribute(created, "unix:gid", owner.get("gid"), NOFOLLOW_LINKS);
                Files.setAttribute(created, "unix:uid", owner.get("uid"), NOFOLLOW_LINKS);
                if (!Files.isWritable(created)) {
                    // A container's root may be allowed to give a file away, but not to use another user's.
                    Files.setAttribute(created, "unix:uid", ROOT, NOFOLLOW_LINKS);
                }
            }
        } catch (IOException | UnsupportedOperationException e) {
            // In some containers and file systems root cannot give a file away, but can still use it.
        }
    }

    private static boolean groupMayWrite(Path directory) throws IOException {
        return Files.getPosixFilePermissions(directory).contains(PosixFilePermission.GROUP_WRITE);
    }

    private static boolean hasModes(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }
}
