package io.locker.server.raft;

import com.alipay.sofa.jraft.Node;
import io.locker.server.log.ReplicatedLog;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Keeps the leader of nodes in this process while the machine is busy or stands still, by a long election timeout.
 * Nodes that started with such a timeout would wait as long for each election that a test wants.
 *
 * <p>SOFAJRaft reads the timeout from a node's options whenever it judges a silence. Its timers and heartbeats keep the
 * intervals with which they started. A pinned leader can still hand over.
 */
public final class LeaderPin {
    private static final int ELECTION_TIMEOUT_MILLIS = 10_000;

    private final Map<Node, Integer> configuredTimeouts = new ConcurrentHashMap<>();

    /** Pins the leader among the nodes that take part now. If it leads no more, releases all and returns false. */
    public boolean tryPin(ReplicatedLog leader, List<ReplicatedLog> all) {
        all.forEach(log -> node(log).ifPresent(this::lengthenTimeout));
        boolean leads = node(leader).filter(Node::isLeader).isPresent();
        if (!leads) {
            release();
        }
        return leads;
    }

    /** Gives each node its configured election timeout back. */
    public void release() {
        configuredTimeouts.forEach((node, millis) -> node.getOptions().setElectionTimeoutMs(millis));
    }

    private void lengthenTimeout(Node node) {
        configuredTimeouts.putIfAbsent(node, node.getOptions().getElectionTimeoutMs());
        node.getOptions().setElectionTimeoutMs(ELECTION_TIMEOUT_MILLIS);
    }

    private static Optional<Node> node(ReplicatedLog log) {
        try {
            return Optional.of(((RaftReplicatedLog) log).node());
        } catch (IllegalStateException e) {
            return Optional.empty(); // it takes no part yet
        }
    }
}
