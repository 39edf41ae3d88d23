package io.locker.server.raft;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.Objects;
import org.rocksdb.NativeLibraryLoader;
import org.rocksdb.RocksDB;

/**
 * Loads RocksDB's native library. RocksDB unpacks it into a temporary file, which it deletes only at an orderly exit.
 * So a node that crashes again and again would fill the disk.
 */
final class RocksLibrary {
    /** Where this names a directory, RocksDB unpacks into one file there, which the next start replaces. */
    private static final String OWN_DIRECTORY = "ROCKSDB_SHAREDLIB_DIR";

    private RocksLibrary() {}

    static void load() {
        if (System.getenv(OWN_DIRECTORY) == null) {
            try {
                loadAndDelete(Files.createTempDirectory("locker-rocksdb").toFile());
            } catch (IOException e) {
                throw new UncheckedIOException(
                        "RocksDB cannot be unpacked; set java.io.tmpdir to a directory with free space. directory="
                                + System.getProperty("java.io.tmpdir"),
                        e);
            }
        }
        RocksDB.loadLibrary();
    }

    /** Deletes the file after loading, as it is no longer needed. On Windows the deletion fails, and the file stays. */
    private static void loadAndDelete(File directory) throws IOException {
        try {
            NativeLibraryLoader.getInstance().loadLibrary(directory.getPath());
        } finally {
            for (File file : Objects.requireNonNullElse(directory.listFiles(), new File[0])) {
                boolean unused = file.delete();
            }
            boolean unused = directory.delete();
        }
    }
}
