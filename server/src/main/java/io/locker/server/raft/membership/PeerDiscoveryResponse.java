package io.locker.server.raft.membership;

import io.locker.server.raft.node.NodeIdentity;
import io.locker.server.raft.node.PeerIds;
import java.util.List;
import java.util.Optional;

/**
 * The status that a node reports to other nodes.
 *
 * @param group the name of its Raft group; empty if it has none
 * @param members for an empty node, the nodes with which it would found a log; otherwise SOFAJRaft's ids of the voting
 *     members
 * @param clusterId the id of its cluster; empty until the node has learned it. It is not part of {@link #text}
 */
public record PeerDiscoveryResponse(
        NodeIdentity identity, Activity part, String group, List<String> members, String clusterId) {
    private static final String MAGIC = "locker-standing 1 ";
    private static final String NONE = "-";
    private static final int IDENTITY_FIELD_COUNT = 4;
    private static final int FIELD_COUNT = 7;

    /** The current role of a node. */
    public enum Activity {
        /** The node has never voted or stored an entry, and is waiting to learn whether a log exists. */
        EMPTY,
        /** The node has joined, and is not the leader. */
        FOLLOWS,
        /** The node is the leader, and a majority follows it. */
        LEADS
    }

    public PeerDiscoveryResponse {
        members = List.copyOf(members);
    }

    public PeerDiscoveryResponse(NodeIdentity identity, Activity part, String group, List<String> members) {
        this(identity, part, group, members, "");
    }

    public PeerDiscoveryResponse withClusterId(String id) {
        return new PeerDiscoveryResponse(identity, part, group, members, id);
    }

    /** Returns this node as an empty one, because a leader would try to add a node that claims to have joined. */
    PeerDiscoveryResponse asOutsider() {
        return new PeerDiscoveryResponse(identity, Activity.EMPTY, "", List.of());
    }

    /** Returns whether a member has the name of this node, with this or an earlier data directory. */
    static boolean isNamed(List<String> members, String node) {
        return members.stream().anyMatch(member -> name(member).equals(node));
    }

    /** Returns the node name in a SOFAJRaft member id. */
    public static String name(String member) {
        return PeerIds.parse(member).getEndpoint().toString();
    }

    String text() {
        return MAGIC + identity.text() + " " + part + " " + (group.isEmpty() ? NONE : group) + " "
                + (members.isEmpty() ? NONE : String.join(",", members));
    }

    /** Parses the result of {@link #text}; returns empty for any other text, including that of a later version. */
    static Optional<PeerDiscoveryResponse> parse(String text) {
        if (!text.startsWith(MAGIC)) {
            return Optional.empty();
        }
        String[] fields = text.substring(MAGIC.length()).split(" ", -1);
        if (fields.length != FIELD_COUNT) {
            return Optional.empty();
        }
        Optional<Activity> part = List.of(Activity.values()).stream()
                .filter(one -> one.name().equals(fields[4]))
                .findFirst();
        return NodeIdentity.parse(String.join(" ", List.of(fields).subList(0, IDENTITY_FIELD_COUNT)))
                .flatMap(identity -> part.map(does -> new PeerDiscoveryResponse(
                        identity,
                        does,
                        fields[5].equals(NONE) ? "" : fields[5],
                        fields[6].equals(NONE) ? List.of() : List.of(fields[6].split(",", -1)))));
    }
}
