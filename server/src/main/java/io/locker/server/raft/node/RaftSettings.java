package io.locker.server.raft.node;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * The settings of one node's copy of the log.
 *
 * @param directory the data directory, which only this node may use
 * @param address the peer address, {@code host:port}; it is the node's permanent name
 * @param listen the host name or IP address on which the node listens for peers, at the port of its address
 * @param electionTimeout how long the leader may be silent before the others elect a new one
 */
public record RaftSettings(Path directory, String address, String listen, Group group, Duration electionTimeout) {
    /**
     * The nodes that replicate one log. Nodes of groups with different names ignore each other.
     *
     * @param name the group's name; empty for the name in the data directory or, if that is empty, the name that the
     *     other nodes use
     * @param nodes the peer addresses of all known nodes, including this one
     * @param founds whether these nodes found a new log if none of them has one; otherwise this node waits until a
     *     leader adds it. Ignored once a log exists
     * @param unqualified the peer addresses without their domain, which an existing log may use instead
     */
    public record Group(String name, List<String> nodes, boolean founds, List<String> unqualified) {
        public Group {
            unqualified = List.copyOf(unqualified);
            nodes = List.copyOf(nodes);
        }
    }
}
