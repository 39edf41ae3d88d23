package io.locker.cli.support;

import java.io.File;

/** The copy of SQLite's native library that the launcher keeps, so that no start has to unpack it. */
public final class CachedSqlite {
    private CachedSqlite() {}

    /**
     * Points the driver to the copy, unless its file system is mounted {@code noexec}. The launcher cannot find that
     * out, because the {@code test -x} of BusyBox looks only at a file's mode.
     */
    public static void useIfExecutable() {
        String path = System.getProperty("locker.sqlite");
        if (path == null) {
            return;
        }
        File library = new File(path);
        String directory = library.getParent();
        if (directory != null && library.canExecute()) {
            System.setProperty("org.sqlite.lib.path", directory);
            System.setProperty("org.sqlite.tmpdir", directory);
        }
    }
}
