package io.locker.server.raft.storage;

import io.locker.server.log.LogException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Protects an operator's files in a directory that no node has used yet. A node replaces or deletes whatever has the
 * name of one of its own files, and so do SOFAJRaft and RocksDB in their subdirectories.
 */
final class ForeignFilesCheck {
    private static final String LOST_AND_FOUND = "lost+found";
    private static final List<String> RESERVED = List.of(
            "log",
            "snapshot",
            "vote",
            "lock",
            "format.new",
            "restoring",
            RaftFilesCheck.NO_LOG,
            ClusterIdFile.NAME,
            ClusterIdFile.DRAFT,
            DataDirectory.ALONE);

    private ForeignFilesCheck() {}

    /** Refuses a directory in which a new node would change a file that no node has written. */
    static void requireNoClash(Path root) throws IOException {
        if (Files.exists(root.resolve("identity")) || Files.exists(root.resolve("format"))) {
            return;
        }
        for (String name : RESERVED) {
            Path path = root.resolve(name);
            if (Files.isRegularFile(path) ? Files.size(path) > 0 : hasMoreThan(path, Set.of(LOST_AND_FOUND))) {
                throw clash(path);
            }
        }
        Path draft = root.resolve("identity.new");
        if (Files.exists(draft) && !IdentityFile.isDraft(draft)) {
            throw clash(draft);
        }
    }

    /** Refuses a directory that has more than an empty lock file and what a file system creates itself. */
    static void requireEmpty(Path root) throws IOException {
        Path lock = root.resolve("lock");
        if (hasMoreThan(root, Set.of("lock", LOST_AND_FOUND)) || (Files.exists(lock) && Files.size(lock) > 0)) {
            throw new LogException("The data directory is not empty. directory=" + root, null);
        }
    }

    private static boolean hasMoreThan(Path directory, Set<String> names) throws IOException {
        if (!Files.isDirectory(directory)) {
            return false;
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.anyMatch(file -> !names.contains(String.valueOf(file.getFileName())));
        }
    }

    private static LogException clash(Path path) {
        return new LogException(
                "The data directory has no format file, but has files that the node would overwrite; give the node an"
                        + " empty directory. path=" + path,
                null);
    }
}
