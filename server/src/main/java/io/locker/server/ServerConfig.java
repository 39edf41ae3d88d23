package io.locker.server;

import io.locker.server.engine.ServerLimits;
import io.locker.server.raft.storage.DataDirectoryCheck;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The start-up configuration of a node.
 *
 * @param data the directory for this node's copy of the log; must not be shared with another node
 * @param self the node's addresses. The peer address identifies the node and must not change while its data is kept
 * @param listen the host name or IP address on which to listen for clients
 */
public record ServerConfig(Path data, NodeAddress self, String listen, Cluster cluster, ServerLimits limits) {
    /**
     * The nodes of a cluster.
     *
     * @param nodes the known nodes; an unlisted node is reported to clients with this node's ports until this node has
     *     applied an entry that it wrote
     * @param founded true if these nodes form a new cluster, false if this node waits for a leader to add it; ignored
     *     once a log exists
     * @param electionTimeout how long the leader may be silent before an election starts; equal on all nodes
     * @param name the name of a restored cluster; empty for the name in the data directory, or else the default
     * @param unqualified the nodes that {@link ServerConfig#qualified} has renamed, without the domain
     */
    public record Cluster(
            List<NodeAddress> nodes,
            boolean founded,
            Duration electionTimeout,
            String name,
            List<NodeAddress> unqualified) {
        private static final Pattern NAME = Pattern.compile("[a-zA-Z][a-zA-Z0-9_-]{0,63}");

        /**
         * Copies the list of nodes and validates the cluster name.
         *
         * @throws IllegalArgumentException if the name is invalid
         */
        public Cluster {
            nodes = List.copyOf(nodes);
            unqualified = List.copyOf(unqualified);
            if (!name.isEmpty() && !NAME.matcher(name).matches()) {
                throw new IllegalArgumentException(
                        "A cluster name must begin with a letter and consist of letters, digits, - and _. cluster="
                                + name);
            }
        }

        /** Creates a cluster whose nodes have only the given names. Its own name is empty unless it was restored. */
        public Cluster(List<NodeAddress> nodes, boolean founded, Duration electionTimeout, String name) {
            this(nodes, founded, electionTimeout, name, List.of());
        }

        /** Returns the names of the nodes. */
        List<String> names() {
            return nodes.stream().map(NodeAddress::peer).toList();
        }
    }

    /**
     * Appends a DNS domain to the host names of all nodes. A member cannot be renamed, so this method reads the data
     * directory, and changes nothing if that belongs to the node without the domain.
     *
     * @param domain the domain, without a dot at either end
     */
    public ServerConfig qualified(String domain) {
        NodeAddress renamed = self.qualified(domain);
        if (!renamed.equals(self) && DataDirectoryCheck.belongsTo(data, self.peer())) {
            return this;
        }
        List<NodeAddress> nodes =
                cluster.nodes().stream().map(node -> node.qualified(domain)).toList();
        List<NodeAddress> unqualified =
                cluster.nodes().stream().filter(node -> !nodes.contains(node)).toList();
        Cluster named = new Cluster(nodes, cluster.founded(), cluster.electionTimeout(), cluster.name(), unqualified);
        return new ServerConfig(data, renamed, listen.equals(self.host()) ? renamed.host() : listen, named, limits);
    }

    /** Returns the addresses of the node with the given name. */
    NodeAddress node(String peer) {
        return cluster.nodes().stream()
                .filter(node -> node.peer().equals(peer))
                .findFirst()
                .orElseGet(() -> self.like(peer));
    }
}
