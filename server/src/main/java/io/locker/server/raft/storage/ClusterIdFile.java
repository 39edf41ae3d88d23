package io.locker.server.raft.storage;

import io.locker.server.log.LogException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.regex.Pattern;

/** The file in which a node that is not a founder keeps the id of its cluster. */
public final class ClusterIdFile {
    static final String NAME = "cluster-id";
    static final String DRAFT = "cluster-id.new";

    private static final Pattern FORM = Pattern.compile("(restored-)?[0-9a-f]{16}");

    private ClusterIdFile() {}

    /** Returns whether a text has the form of a cluster id. */
    public static boolean isValid(String id) {
        return FORM.matcher(id).matches();
    }

    /** Returns the id in a data directory; empty if it has none. Throws LogException if the file is damaged. */
    public static String read(Path root) throws IOException {
        Path file = root.resolve(NAME);
        if (!Files.exists(file)) {
            return "";
        }
        String id = Files.readString(file, StandardCharsets.ISO_8859_1).strip();
        if (!isValid(id)) {
            throw new LogException(
                    "The cluster id is damaged; delete the file, and the node asks the other members. file=" + file,
                    null);
        }
        return id;
    }

    /** Stores the id, and returns when it is on the disk. */
    public static void write(Path root, String id) throws IOException {
        DataDirectory.writeDurably(root.resolve(DRAFT), id + "\n");
        Files.move(root.resolve(DRAFT), root.resolve(NAME), StandardCopyOption.ATOMIC_MOVE);
        DataDirectory.syncDirectory(root);
    }
}
