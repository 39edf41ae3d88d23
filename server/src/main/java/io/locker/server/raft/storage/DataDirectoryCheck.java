package io.locker.server.raft.storage;

import io.locker.server.log.LogException;
import io.locker.server.raft.node.RaftSettings;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Runs the checks with which a node opens its data directory, without creating or keeping anything. */
public final class DataDirectoryCheck {
    private DataDirectoryCheck() {}

    /**
     * Returns whether a data directory records a node as its owner.
     *
     * @param directory the directory, which may be missing or in use
     * @param node the node's peer address
     * @return false also if the directory is unreadable, which opening it will report
     */
    public static boolean belongsTo(Path directory, String node) {
        try {
            return DataDirectory.belongsTo(directory, node);
        } catch (IOException | LogException e) {
            return false;
        }
    }

    /**
     * Checks a data directory, which may be missing or in use, and returns whether a node is running on it.
     *
     * @throws LogException if a node with these settings would refuse the directory
     */
    public static boolean verify(RaftSettings settings) {
        try {
            Path existing = settings.directory().toAbsolutePath();
            while (!Files.exists(existing) && existing.getParent() != null) {
                existing = existing.getParent();
            }
            if (!Files.isDirectory(existing) || !Files.isWritable(existing)) {
                throw new AccessDeniedException(
                        existing.toString(), null, "not a directory that this user can write to");
            }
            boolean inUse = DataDirectory.isInUse(settings.directory());
            if (inUse) {
                // The files of the log are changing, but the node's name and cluster are not.
                DataDirectory.verifyOwner(settings);
            } else {
                DataDirectory.verify(settings);
            }
            return inUse;
        } catch (IOException e) {
            throw DataDirectory.unusable(settings.directory(), e);
        }
    }
}
