package io.locker.server.raft;

import com.alipay.sofa.jraft.Node;
import io.locker.server.log.ReplicatedLog;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Keeps the current leader of in-process nodes while the machine is busy or paused, by raising the election timeout.
 * Nodes that started with such a timeout would wait as long for each election that a test wants.
 *
 * <p>SOFAJRaft reads the timeout from a node's options whenever it checks for a silent node. Its timers and heartbeats
 * keep the intervals with which they started. A pinned leader can still hand over.
 */
public final class LeaderPin {
    private static final int ELECTION_TIMEOUT_MILLIS = 10_000;

    private final Map<Node, Integer> configuredTimeouts = new ConcurrentHashMap<>();

    /** Pins the leader on all nodes that have joined. If it is no longer the leader, unpins them and returns false. */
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
            return Optional.empty(); // the node has not joined yet
        }
    }
}
