package io.locker.server.raft.storage;

/**
 * A listener that is notified when the log writes entries and forces them to disk. Called by one thread; must not
 * block.
 */
public interface FsyncListener {
    /** Called when a write begins. */
    default void fsyncStarted() {}

    /** Called when the write is on disk, or has failed. */
    default void fsyncEnded() {}
}
