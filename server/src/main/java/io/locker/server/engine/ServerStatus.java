package io.locker.server.engine;

import io.locker.server.log.LogStatus;
import java.util.Optional;

/**
 * The status of a node.
 *
 * @param leader the name of the leader, if it is known and is another node
 * @param table the counts of the table, as far as this node has applied the log
 * @param failure why the node has stopped; empty while it runs
 */
public record ServerStatus(
        boolean serves, Optional<String> leader, LogStatus log, Counts table, Optional<String> failure) {
    /**
     * Returns whether clients and the other nodes can rely on this node. Without a majority, no node is ready.
     *
     * @return true if a leader is available, and this node is an admitted member that has caught up
     */
    public boolean isReady() {
        return hasLeader() && log.progress().caughtUp();
    }

    /** Returns whether this node serves clients, or knows another node that leads and can direct them there. */
    public boolean hasLeader() {
        return failure.isEmpty() && (serves || (log.leader().isPresent() && !log.leads()));
    }

    /**
     * The numbers of connections, sessions, locks and grants in a lock table.
     *
     * @param lines the number of client connections
     * @param locks the number of locks that are not idle
     * @param grants the grant counter, from which tokens are derived
     */
    public record Counts(int lines, int sessions, int locks, long grants) {}
}
