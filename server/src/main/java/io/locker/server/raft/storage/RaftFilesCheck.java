package io.locker.server.raft.storage;

import com.alipay.sofa.jraft.entity.LocalStorageOutter.StablePBMeta;
import com.alipay.sofa.jraft.storage.io.ProtoBufFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * Checks the votes and entries in a data directory. SOFAJRaft stores the term before it votes and before it accepts the
 * first entry, so a directory without a term has neither.
 */
final class RaftFilesCheck {
    /** A marker file that exists until the log of restored data is first opened. */
    static final String NO_LOG = "no-log-yet";

    private final Path root;
    private final boolean voted;
    private final boolean entries;
    private final boolean snapshot;

    RaftFilesCheck(Path root) throws IOException {
        this.root = root;
        voted = term(root) > 0;
        entries = has(root.resolve("log"), file -> file.toString().matches(".*\\.(sst|log)") && Files.size(file) > 0);
        snapshot = has(
                root.resolve("snapshot"), file -> file.getFileName().toString().startsWith("snapshot_"));
    }

    private interface Test {
        boolean of(Path file) throws IOException;
    }

    private static boolean has(Path directory, Test test) throws IOException {
        if (!Files.isDirectory(directory)) {
            return false;
        }
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.toList()) {
                if (test.of(file)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Returns the last term that the node knew; 0 if it knew none. */
    static long term(Path root) throws IOException {
        StablePBMeta meta =
                new ProtoBufFile(root.resolve("vote").resolve("raft_meta").toString()).load();
        return meta == null ? 0 : meta.getTerm();
    }

    boolean isPresent() {
        return voted || entries || snapshot;
    }

    /**
     * Returns whether no file is evidently missing.
     *
     * @param known whether the directory has the format that marks a legitimately absent log
     */
    boolean isComplete(boolean known) {
        boolean log = Files.exists(root.resolve("log").resolve("CURRENT"));
        return voted && (log || !known || Files.exists(root.resolve(NO_LOG)));
    }

    /** Records that the next start will legitimately find no log. */
    static void expectNoLog(Path root) throws IOException {
        DataDirectory.writeDurably(root.resolve(NO_LOG), "");
    }

    /** Records that a log must exist from now on. */
    static void expectLog(Path root) throws IOException {
        Files.deleteIfExists(root.resolve(NO_LOG));
    }
}
