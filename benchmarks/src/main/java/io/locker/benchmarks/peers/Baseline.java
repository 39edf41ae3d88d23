package io.locker.benchmarks.peers;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Another release of Locker, which competes in the same run.
 *
 * @param libraries the absolute class path of its jars and their dependencies
 */
record Baseline(String libraries) {
    /**
     * Checks a class path, whose entries may end in {@code *}.
     *
     * @throws IllegalArgumentException if an entry does not exist
     */
    static Baseline parse(String classPath) {
        List<String> entries = new ArrayList<>();
        for (String entry : classPath.split(File.pathSeparator, -1)) {
            if (!new File(entry.replaceFirst("\\*$", ".")).exists()) {
                throw new IllegalArgumentException("An entry of the baseline's class path is missing. entry=" + entry);
            }
            entries.add(new File(entry).getAbsolutePath());
        }
        return new Baseline(String.join(File.pathSeparator, entries));
    }

    List<String> serverOptions() {
        return List.of("-cp", libraries);
    }

    /**
     * Returns the benchmarks' classes without any library. Their jar names today's libraries in its manifest, so it is
     * copied to the scratch directory.
     */
    static Path benchmarkClasses(Path scratch) throws IOException {
        Path classes = Path.of(URI.create(Baseline.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toString()));
        if (!Files.isDirectory(classes)) {
            classes = Files.copy(classes, scratch.resolve("benchmarks.jar"));
            try (FileSystem jar = FileSystems.newFileSystem(classes)) {
                Files.delete(jar.getPath("META-INF", "MANIFEST.MF"));
            }
        }
        return classes;
    }

    /** Returns the JVM options of a client process, which sees the benchmarks' classes and none of today's Locker. */
    List<String> clientOptions(Path scratch) throws IOException {
        return List.of("-cp", benchmarkClasses(scratch) + File.pathSeparator + libraries);
    }
}
