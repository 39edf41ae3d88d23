package io.locker.server.log;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A log replicated on one to seven nodes. One node leads for a term, and only the leader appends entries. An entry that
 * a majority has written to disk is never lost, and all nodes apply entries in the same order.
 *
 * <p>Methods may be called from any thread, and do not wait for the disk or the network, except {@link #close()}. A
 * future of a failed operation completes exceptionally with {@link LogException}.
 */
public interface ReplicatedLog extends AutoCloseable {

    /**
     * Appends an entry. Once a majority has it, the {@link LogStateMachine} of each node applies it. Entries of one
     * term are applied in the order in which they were appended.
     *
     * @param term the term in which this node leads; in any other term, nothing is appended
     * @param entry the entry; must not be modified afterwards
     * @param failed called once, on any thread, if the entry was not applied on this node
     */
    void append(long term, byte[] entry, Consumer<AppendFailure> failed);

    /**
     * Confirms with a majority that this node is still the leader.
     *
     * @param done called once, on any thread: with true if this node led after the call began, and has applied every
     *     entry committed by then; with false if that cannot be confirmed
     */
    void confirmLeadership(Consumer<Boolean> done);

    /** Returns the status of the log at this node. */
    LogStatus status();

    /**
     * Returns the members that have responded to the leader within about an election timeout. For monitoring only.
     *
     * @return their addresses, including this node's; empty if this node does not lead, or cannot tell
     */
    default List<String> respondingMembers() {
        return List.of();
    }

    /** Sets the line of text about this node that answers {@link #askForReport}. The supplier may block briefly. */
    default void reportWith(Supplier<String> report) {}

    /**
     * Asks another node for its report, which is for monitoring only. May block for a second to connect.
     *
     * @param address the node's peer address
     * @return a future for the report, which is empty if the node has none, and fails if the node does not respond
     */
    default CompletableFuture<Optional<String>> askForReport(String address) {
        return CompletableFuture.completedFuture(Optional.empty());
    }

    /** Saves a snapshot of the state machine, and discards the earlier entries. Completes when it is saved. */
    CompletableFuture<Void> snapshot();

    /**
     * Adds a node. Only the leader can do so.
     *
     * @param address the node's peer address; the node must be running and waiting to join
     * @return a future that completes when the node counts toward majorities
     */
    CompletableFuture<Void> add(String address);

    /**
     * Removes a node. Only the leader can do so; if it removes itself, it steps down.
     *
     * @param address the node's peer address
     * @return a future that completes when the node no longer counts toward majorities
     */
    CompletableFuture<Void> remove(String address);

    /**
     * Transfers leadership to a node once it has caught up. Only the leader can do so.
     *
     * @param address the node's peer address
     * @return a future that completes when the transfer has been requested; the state machine learns of the result
     */
    CompletableFuture<Void> transferTo(String address);

    /**
     * Transfers leadership to the other node with the longest log. Only the leader can do so.
     *
     * @return a future that completes when the transfer has been requested; the state machine learns of the result
     */
    CompletableFuture<Void> handOver();

    /** Returns what this node knows about the id of its cluster. Never blocks. */
    default ClusterIdStatus clusterId() {
        return ClusterIdStatus.UNKNOWN;
    }

    /**
     * Returns what has happened to this node's data while the node was running. The node keeps working, but a restart
     * would not find its data.
     *
     * @return a sentence; empty if the data is in place
     */
    default Optional<String> dataFault() {
        return Optional.empty();
    }

    /** Stops this node's log. Entries that were appended but not applied fail. Blocks until all threads have ended. */
    @Override
    void close();

    /** The reason why an entry was not applied. */
    enum AppendFailure {
        /** The entry was not appended and never will be, because this node does not lead or is overloaded. */
        NOT_APPENDED,
        /** The entry may be applied later, or never. */
        UNKNOWN
    }
}
