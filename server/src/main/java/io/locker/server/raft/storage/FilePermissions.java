package io.locker.server.raft.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Denies other local users access to a node's files, if the file system supports permissions, because the names of
 * locks and holders are confidential.
 *
 * <p>The data directory gets mode 700 at each start. If it also contains unrelated files, its mode is left alone, and
 * the operator must protect the data.
 */
final class FilePermissions {
    private static final System.Logger LOG = System.getLogger(FilePermissions.class.getName());
    private static final Set<PosixFilePermission> DIRECTORY = PosixFilePermissions.fromString("rwx------");
    private static final Set<PosixFilePermission> FILE = PosixFilePermissions.fromString("rw-------");
    private static final Pattern OURS =
            Pattern.compile("lost\\+found|log|vote|snapshot|lock|(format|identity)(\\.new)?|restoring|"
                    + String.join("|", RaftFilesCheck.NO_LOG, DataDirectory.ALONE, DataDirectory.SECOND_CLUSTER));
    private static final List<String> PARTS = List.of("log", "vote", "snapshot");

    private FilePermissions() {}

    private static boolean isPossible(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }

    /** Creates a directory that only its owner can access. Missing parents get the default permissions. */
    static void createDirectories(Path directory) throws IOException {
        if (Files.isDirectory(directory)) {
            return;
        }
        Path parent = directory.toAbsolutePath().getParent();
        if (parent != null) {
            Files.createDirectories(parent);
        }
        if (isPossible(directory)) {
            Files.createDirectory(directory, PosixFilePermissions.asFileAttribute(DIRECTORY));
        } else {
            Files.createDirectory(directory);
        }
    }

    /**
     * Restricts a data directory, its subdirectories and their files to the owner. SOFAJRaft creates world-readable
     * files, so the subdirectories are created and restricted before it starts. A file of another owner, such as the
     * root of a volume, cannot be restricted, and this is logged. A directory that also contains unrelated files is
     * left unchanged.
     */
    static void tighten(Path root) throws IOException {
        for (String part : PARTS) {
            createDirectories(root.resolve(part));
        }
        if (!isPossible(root)) {
            return;
        }
        List<Path> all = new ArrayList<>();
        boolean shared = false;
        try (Stream<Path> files = Files.list(root)) {
            for (Path file : files.toList()) {
                boolean ours = OURS.matcher(String.valueOf(file.getFileName())).matches();
                shared |= !ours;
                if (ours && Files.isRegularFile(file)) {
                    all.add(file);
                }
            }
        }
        if (!shared) {
            all.add(root); // other users may need the unrelated files in a shared directory
        }
        for (String part : PARTS) {
            try (Stream<Path> found = Files.walk(root.resolve(part))) {
                found.forEach(all::add);
            }
        }
        List<Path> open = new ArrayList<>();
        for (Path each : all) {
            try {
                close(each);
            } catch (IOException e) {
                open.add(each);
            }
        }
        if (open.equals(List.of(root))) {
            LOG.log(
                    System.Logger.Level.INFO,
                    "Another user owns the data directory, so only the permissions of its contents were restricted."
                            + " directory=" + root);
        } else if (!open.isEmpty()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Other users may be able to read the data, because this process cannot restrict the permissions."
                            + " first=" + open.getFirst() + " count=" + open.size());
        }
    }

    /** Removes the permissions of other users from a file or directory. */
    static void close(Path path) throws IOException {
        if (!isPossible(path)) {
            return;
        }
        Set<PosixFilePermission> present = Files.getPosixFilePermissions(path);
        Set<PosixFilePermission> left = EnumSet.noneOf(PosixFilePermission.class);
        left.addAll(Files.isDirectory(path) ? DIRECTORY : FILE);
        if (!left.containsAll(present)) {
            Files.setPosixFilePermissions(path, left);
        }
    }
}
