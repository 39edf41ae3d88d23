package io.locker.server.raft.storage;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * A temporary copy of a stopped node's log, snapshots and vote, which only this user can read. SOFAJRaft and RocksDB
 * rewrite and delete files when they open them, and the original may be the operator's last copy of the data.
 */
final class DataDirectoryCopy implements AutoCloseable {
    private final Path root;

    /** Creates an empty copy. */
    DataDirectoryCopy() throws IOException {
        root = Files.createTempDirectory("locker-restore");
    }

    /** Copies a data directory, which may be read-only. No node can start on it during the call. */
    void fillFrom(Path source) throws IOException {
        DataDirectory.requireKnownFormat(source);
        Path lock = source.resolve("lock");
        try (FileChannel channel = Files.exists(lock) ? FileChannel.open(lock) : null) {
            if (channel != null && channel.tryLock(0, Long.MAX_VALUE, true) == null) {
                throw DataDirectory.inUse(source);
            }
            for (String part : List.of("log", "snapshot", "vote")) {
                copy(source.resolve(part), root.resolve(part));
            }
        } catch (OverlappingFileLockException e) {
            throw DataDirectory.inUse(source);
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        if (!Files.isDirectory(from)) {
            return;
        }
        Files.createDirectory(to);
        try (Stream<Path> files = Files.list(from)) {
            for (Path file : files.filter(file -> !file.endsWith("lost+found")).toList()) {
                Path target = to.resolve(from.relativize(file));
                if (Files.isDirectory(file)) {
                    copy(file, target);
                } else {
                    copyContents(file, target);
                }
            }
        }
    }

    /** Leaves out the permissions, so that the copy of a read-only file is writable. */
    private static void copyContents(Path file, Path target) throws IOException {
        try (var contents = Files.newInputStream(file)) {
            try {
                Files.copy(contents, target);
            } catch (IOException e) {
                throw new IOException(
                        "A temporary copy failed; java.io.tmpdir needs space for the node's data. copy=" + target
                                + " detail=" + e.getMessage(),
                        e);
            }
        }
    }

    Path root() {
        return root;
    }

    @Override
    public void close() throws IOException {
        DataDirectory.deleteAll(root);
    }
}
