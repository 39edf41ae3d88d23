package io.locker.server.raft;

import java.util.List;
import java.util.Optional;

/**
 * What a node says of itself to another one that asks.
 *
 * @param identity who it is
 * @param part what it does
 * @param group the name of those who keep its log together; empty if it has none
 * @param members if it is empty, with whom it would found a log; else who counts for majorities, as the engine names
 *     them
 */
record PeerDiscoveryResponse(NodeIdentity identity, Activity part, String group, List<String> members) {
    private static final String MAGIC = "locker-standing 1 ";
    private static final String NONE = "-";
    private static final int IDENTITY_WORDS = 4;
    private static final int WORDS = 7;

    /** What a node does. */
    enum Activity {
        /** It never voted and has no entry, and waits to learn whether there is a log. */
        EMPTY,
        /** It takes part. */
        FOLLOWS,
        /** It leads: a majority heeds it. */
        LEADS
    }

    PeerDiscoveryResponse {
        members = List.copyOf(members);
    }

    /** Returns whether a member has the name of this node, with this or an earlier data directory. */
    static boolean isNamed(List<String> members, String node) {
        return members.stream().anyMatch(member -> name(member).equals(node));
    }

    /** Returns the name of a node that the engine calls so. */
    static String name(String member) {
        return RaftReplicatedLog.peer(member).getEndpoint().toString();
    }

    String text() {
        return MAGIC + identity.text() + " " + part + " " + (group.isEmpty() ? NONE : group) + " "
                + (members.isEmpty() ? NONE : String.join(",", members));
    }

    /** Reads what {@link #text} wrote; empty if it is something else, or of a later version. */
    static Optional<PeerDiscoveryResponse> parse(String text) {
        if (!text.startsWith(MAGIC)) {
            return Optional.empty();
        }
        String[] words = text.substring(MAGIC.length()).split(" ", -1);
        if (words.length != WORDS) {
            return Optional.empty();
        }
        Optional<Activity> part = List.of(Activity.values()).stream()
                .filter(one -> one.name().equals(words[4]))
                .findFirst();
        return NodeIdentity.parse(String.join(" ", List.of(words).subList(0, IDENTITY_WORDS)))
                .flatMap(identity -> part.map(does -> new PeerDiscoveryResponse(
                        identity,
                        does,
                        words[5].equals(NONE) ? "" : words[5],
                        words[6].equals(NONE) ? List.of() : List.of(words[6].split(",", -1)))));
    }
}
