package io.locker.server.log;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Optional;

/**
 * The state machine that a {@link ReplicatedLog} drives on each node. It is called by one thread at a time, in log
 * order, and not after the log is closed. It must not block. Any exception that it throws stops the node's log.
 */
public interface LogStateMachine {

    /** Applies an entry. */
    void apply(long index, byte[] entry);

    /**
     * Called when this node becomes the leader. All entries of earlier terms have been applied.
     *
     * @param term the number of the term, greater than all earlier ones
     */
    void becameLeader(long term);

    /**
     * Called when this node stops being the leader. Entries that were appended but not applied may be applied later, or
     * never.
     */
    void lostLeadership();

    /** Called when another node becomes the leader, with its peer address; empty if the leader becomes unknown. */
    void leaderChanged(Optional<String> leader);

    /**
     * Captures the current state. Unlike the other methods, this one may be called by any thread at any time.
     *
     * @return an image that another thread can write while further entries are applied
     */
    Image save();

    /**
     * Replaces the state with an image, which another node may have written.
     *
     * @throws IOException if the image cannot be read
     */
    void load(InputStream in) throws IOException;

    /**
     * Called when a failure stops this node's log: a full or damaged disk, or an exception from {@link #apply} or
     * {@link #load}.
     */
    void stopped(LogException why);

    /** The state at one moment. */
    interface Image {

        /**
         * Writes the image. The caller flushes and closes the stream.
         *
         * @throws IOException if the image cannot be written
         */
        void writeTo(OutputStream out) throws IOException;
    }
}
