package io.locker.jdbc.file;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.sqlite.SQLiteJDBCLoader;
import org.sqlite.util.LibraryLoaderUtil;

/**
 * Loads SQLite's native library from the driver's jar.
 *
 * <p>By default, the driver leaves a copy in the temporary directory for each process that is killed. It also verifies
 * its copy byte by byte, which takes longer than everything else together, and fails if that directory forbids
 * executables. Here the copy is private, is deleted as soon as it is loaded, and goes to the user's cache directory if
 * the temporary one is unusable. If one of the driver's own properties is set, the driver's default behaviour applies.
 */
final class SqliteLibraryLoader {
    private static final String PATH = "org.sqlite.lib.path";
    private static final String SCRATCH = "org.sqlite.tmpdir";

    private static final Object LOADING = new Object();

    @GuardedBy("LOADING")
    private static boolean loaded;

    private SqliteLibraryLoader() {}

    /**
     * Loads the library, once in a process.
     *
     * @throws Exception whatever the driver throws if it cannot be loaded
     */
    static void load() throws Exception {
        synchronized (LOADING) {
            loaded = loaded || loadCopy() || SQLiteJDBCLoader.initialize();
        }
    }

    private static boolean loadCopy() throws Exception {
        if (System.getProperty(PATH) != null || System.getProperty(SCRATCH) != null) {
            return false;
        }
        for (Path place : places()) {
            if (loadCopyIn(place)) {
                return true;
            }
        }
        return false;
    }

    private static List<Path> places() {
        List<Path> places = new ArrayList<>();
        places.add(Path.of(System.getProperty("java.io.tmpdir")));
        String cache = System.getenv().getOrDefault("XDG_CACHE_HOME", "");
        Path second = cache.startsWith("/") ? Path.of(cache) : Path.of(System.getProperty("user.home"), ".cache");
        if (second.isAbsolute()) { // the home is not absolute for a user unknown to the system
            places.add(second);
        }
        return places;
    }

    /** Loads the library from a copy below a directory, and returns whether that succeeded. */
    private static boolean loadCopyIn(Path place) throws Exception {
        Path directory;
        try {
            Files.createDirectories(place);
            directory = Files.createTempDirectory(place, "locker-sqlite");
        } catch (IOException e) {
            return false;
        }
        Path copy = directory.resolve(LibraryLoaderUtil.getNativeLibName());
        try {
            // On a file system that forbids executables, no file is reported as executable.
            return write(copy) && copy.toFile().setExecutable(true) && Files.isExecutable(copy) && loadFrom(copy);
        } finally {
            remove(copy);
            remove(directory);
        }
    }

    private static boolean write(Path copy) {
        String resource = LibraryLoaderUtil.getNativeLibResourcePath() + "/" + LibraryLoaderUtil.getNativeLibName();
        try (InputStream library = SQLiteJDBCLoader.class.getResourceAsStream(resource)) {
            return library != null && Files.copy(library, copy) > 0;
        } catch (IOException e) {
            return false;
        }
    }

    private static boolean loadFrom(Path copy) throws Exception {
        Path directory = copy.getParent();
        System.setProperty(PATH, String.valueOf(directory));
        System.setProperty(SCRATCH, String.valueOf(directory));
        try {
            return SQLiteJDBCLoader.initialize();
        } finally {
            System.clearProperty(PATH);
            System.clearProperty(SCRATCH);
        }
    }

    private static void remove(Path file) {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            // Some systems cannot delete a library that is in use, so delete it when the process exits.
            file.toFile().deleteOnExit();
        }
    }
}
