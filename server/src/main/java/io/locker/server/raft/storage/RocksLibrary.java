package io.locker.server.raft.storage;

import io.locker.server.log.LogException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.rocksdb.NativeLibraryLoader;
import org.rocksdb.RocksDB;

/**
 * Loads RocksDB's native library. RocksDB unpacks it into a temporary file, which it deletes only at an orderly exit.
 * So a node that crashes again and again would fill the disk.
 *
 * <p>One of these directories must be writable, and not mounted {@code noexec}: {@code java.io.tmpdir}, the data
 * directory, or the user's cache directory.
 */
final class RocksLibrary {
    /** Where this names a directory, RocksDB unpacks into one file there, which the next start replaces. */
    private static final String OWN_DIRECTORY = "ROCKSDB_SHAREDLIB_DIR";

    private RocksLibrary() {}

    /**
     * Loads the library from the first directory that is writable and not mounted {@code noexec}.
     *
     * @throws LogException if there is none
     */
    static void load(Path data) {
        if (System.getenv(OWN_DIRECTORY) != null) {
            RocksDB.loadLibrary();
            return;
        }
        List<String> failures = new ArrayList<>();
        for (Path directory : candidates(data)) {
            try {
                loadAndDelete(
                        Files.createTempDirectory(directory, "locker-rocksdb").toFile());
                RocksDB.loadLibrary();
                return;
            } catch (IOException | UnsatisfiedLinkError e) {
                failures.add(e.toString());
            }
        }
        throw new LogException(
                "RocksDB's native library cannot be loaded; set java.io.tmpdir to a directory that has free space and"
                        + " is not mounted noexec. why=\"" + String.join("; ", failures) + '"',
                null);
    }

    /** Returns the temporary directory, the data directory and the user's cache. */
    private static List<Path> candidates(Path data) {
        String variable = System.getenv().getOrDefault("XDG_CACHE_HOME", "");
        Path cache = variable.isEmpty() ? Path.of(System.getProperty("user.home"), ".cache") : Path.of(variable);
        return List.of(Path.of(System.getProperty("java.io.tmpdir")), nearestExisting(data), nearestExisting(cache));
    }

    private static Path nearestExisting(Path directory) {
        Path parent = directory.toAbsolutePath().getParent();
        return parent == null || Files.exists(directory) ? directory : nearestExisting(parent);
    }

    /** Deletes the file after loading, as it is no longer needed. On Windows the deletion fails, and the file stays. */
    private static void loadAndDelete(File directory) throws IOException {
        try {
            NativeLibraryLoader.getInstance().loadLibrary(directory.getPath());
        } finally {
            for (File file : Objects.requireNonNullElse(directory.listFiles(), new File[0])) {
                file.delete();
            }
            directory.delete();
        }
    }
}
