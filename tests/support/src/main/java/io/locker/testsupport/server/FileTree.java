package io.locker.testsupport.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Describes the files under a directory, so that a test can show that they have not changed. */
public final class FileTree {
    private FileTree() {}

    /**
     * Describes a directory and everything in it.
     *
     * @param root the directory
     * @return the permissions and a hash of the contents, by relative path
     * @throws IOException if a file cannot be read
     */
    public static Map<String, String> describe(Path root) throws IOException {
        Map<String, String> described = new TreeMap<>();
        try (Stream<Path> paths = Files.walk(root)) {
            for (Path path : paths.toList()) {
                String permissions = PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
                int hash = Files.isDirectory(path) ? 0 : Arrays.hashCode(Files.readAllBytes(path));
                described.put(root.relativize(path).toString(), permissions + " " + hash);
            }
        }
        return described;
    }
}
