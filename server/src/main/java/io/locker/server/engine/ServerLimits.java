package io.locker.server.engine;

import io.locker.service.ServiceCall;
import io.locker.statemachine.StateMachineLimits;
import io.locker.statemachine.StateMachineLimits.TableLimits;

/**
 * The limits of a server. Exceeding one has a defined outcome, so that one client cannot harm others.
 *
 * @param calls the maximum number of pending calls on all connections; further calls are refused at once
 * @param snapshotBytes the bytes of entries after which a snapshot is taken, or twice the size of the last snapshot if
 *     that is more. This bounds both the replay after a restart and the share of time spent on snapshots
 * @param tableBytes the maximum memory of the table; the leader refuses commands that need more before it appends them
 */
public record ServerLimits(
        ConnectionLimits ofConnection, EntryLimits ofEntry, int calls, long snapshotBytes, long tableBytes) {
    /**
     * The limits of the table: 100,000 sessions and 2,000,000 locks, so that a runaway client is refused before memory
     * runs out. They are not configurable, because they affect the result of a command and must be equal on all nodes.
     */
    static final StateMachineLimits TABLE =
            StateMachineLimits.defaults().with(new TableLimits(100_000, 2_000_000, 10_000));

    private static final int MOST_CALLS = 200_000;

    /** The estimated memory of a pending call, including its network buffers. */
    private static final long CALL_BYTES = 4_096;

    /** The memory that a node with an empty table needs. */
    private static final long EMPTY_BYTES = 24L << 20;

    private static final ServerLimits DEFAULTS = of(Runtime.getRuntime().maxMemory());

    /**
     * The limits of one connection.
     *
     * @param calls the maximum number of pending calls; equal to the number of unacknowledged replies that a session
     *     may have
     * @param unsentBytes the maximum number of bytes that the client has not read; beyond it, the connection is closed
     * @param unsentWords the maximum number of messages not yet passed to the network; beyond it, the connection is
     *     closed
     * @param names the maximum number of names in one list, and of claims shown for a queue
     */
    public record ConnectionLimits(int calls, long unsentBytes, int unsentWords, int names) {}

    /**
     * The limits of one log entry.
     *
     * @param commands the maximum number of commands
     * @param characters the number of characters at which an entry is full
     * @param longest the maximum length of a command, in characters
     * @param underWay the maximum number of entries that are appended but not applied; later calls fill the next entry
     */
    public record EntryLimits(int commands, int characters, int longest, int underWay) {}

    /** Returns the default limits, which fit the heap of this process. */
    public static ServerLimits defaults() {
        return DEFAULTS;
    }

    /** Returns the limits for a heap size. Half of the heap is reserved for snapshots, pending calls and garbage. */
    static ServerLimits of(long heap) {
        return new ServerLimits(
                new ConnectionLimits(20_000, 16L << 20, 200_000, ServiceCall.ListNames.MAX_LIMIT),
                new EntryLimits(256, 256 << 10, 1 << 20, 4),
                (int) Math.min(MOST_CALLS, heap / CALL_BYTES),
                64L << 20,
                Math.max(1 << 20, (heap - EMPTY_BYTES) / 2));
    }

    /** Returns the length from which an inspection lists no further claims. */
    int excerptCharacters() {
        return Math.clamp(tableBytes / 20, 256 << 10, 8 << 20);
    }

    /** Returns the bytes of unsent responses, on all connections, at which further reads wait. */
    long responseBytes() {
        return tableBytes / 5;
    }

    /** Returns the maximum size of the response that resumes a session. No client accepts more than 64 MB. */
    long resumeBytes() {
        return Math.min(64L << 20, tableBytes);
    }

    /** Returns the characters of the commands that are not applied yet, at which further long ones are refused. */
    long backlogCharacters() {
        return Math.max(2L * ofEntry.longest(), tableBytes / 10);
    }
}
