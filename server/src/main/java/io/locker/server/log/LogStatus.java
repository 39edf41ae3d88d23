package io.locker.server.log;

import java.util.List;
import java.util.Optional;

/**
 * The status of a log at one node.
 *
 * @param address this node's peer address
 * @param latest the latest term that this node knows
 * @param members the peer addresses of all nodes; exact at the leader, and taken from the settings elsewhere
 * @param waitsFor a sentence that describes what this node needs before it joins the cluster; empty if it has joined
 */
public record LogStatus(
        String address, Term latest, List<String> members, Progress progress, Optional<String> waitsFor) {
    /** A period in which at most one node leads. The leader is a peer address, maybe this node's; empty if unknown. */
    public record Term(long number, Optional<String> leader) {}

    /**
     * How far a node has applied the log.
     *
     * @param applied the index of the last applied entry
     * @param caughtUp whether the node is an admitted member, and leads or keeps up with the leader
     */
    public record Progress(long applied, boolean caughtUp) {}

    public LogStatus {
        members = List.copyOf(members);
    }

    /** Returns the index of the last applied entry. */
    public long applied() {
        return progress.applied();
    }

    /** Returns the number of the term, as far as this node knows. */
    public long term() {
        return latest.number();
    }

    /** Returns the leader's peer address, which may be this node's; empty if unknown. */
    public Optional<String> leader() {
        return latest.leader();
    }

    /** Returns whether this node believes that it leads. */
    public boolean leads() {
        return leader().filter(address::equals).isPresent();
    }
}
