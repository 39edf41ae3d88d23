package io.locker.server.raft.node;

import com.alipay.sofa.jraft.entity.PeerId;
import io.locker.server.log.LogException;
import java.security.SecureRandom;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The identity of a node among its peers: its name and its data directory. Votes and entries are promises of a node
 * with one particular directory. With another directory, whether empty or old, the node is a different member, which
 * does not yet count toward majorities.
 *
 * <p>A node refuses to start on an incomplete or copied directory. It cannot detect that its whole volume was rolled
 * back, because nodes do not record which peers have confirmed each entry.
 *
 * @param node its name, which is its peer address
 * @param incarnation the nonzero random number that its data directory got when it was created
 * @param number the number by which SOFAJRaft distinguishes members of the same name: 0 for founders, otherwise the
 *     incarnation
 * @param founders the name and incarnation of each founder of the log; empty if unknown
 */
public record NodeIdentity(String node, int incarnation, int number, Map<String, Integer> founders) {
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final String NONE = "-";
    private static final int FIELD_COUNT = 4;

    public NodeIdentity {
        founders = Map.copyOf(founders);
    }

    /** Returns the identity of a node with a newly created data directory. */
    public static NodeIdentity fresh(String node) {
        return new NodeIdentity(node, 1 + RANDOM.nextInt(Integer.MAX_VALUE - 1), 0, Map.of());
    }

    /** Returns this node's identity as a founder of the log, or as a member identified by name alone. */
    public NodeIdentity founder(Map<String, Integer> all) {
        return new NodeIdentity(node, incarnation, 0, all);
    }

    /** Returns this node's identity as a new member, distinct from any earlier member of that name. */
    public NodeIdentity newcomer() {
        return new NodeIdentity(node, incarnation, incarnation, Map.of());
    }

    /** Returns this node's id in SOFAJRaft. */
    public PeerId peer() {
        PeerId plain = PeerIds.parse(node);
        return new PeerId(plain.getEndpoint(), number);
    }

    /** Returns this identity as four space-separated fields. */
    public String text() {
        String all = new TreeMap<>(founders)
                .entrySet().stream()
                        .map(founder -> founder.getKey() + "=" + founder.getValue())
                        .collect(Collectors.joining(","));
        return String.join(
                " ", node, Integer.toString(incarnation), Integer.toString(number), all.isEmpty() ? NONE : all);
    }

    /** Parses the result of {@link #text}; returns empty for any other text. */
    public static Optional<NodeIdentity> parse(String text) {
        String[] fields = text.split(" ", -1);
        if (fields.length != FIELD_COUNT) {
            return Optional.empty();
        }
        try {
            Map<String, Integer> founders = new TreeMap<>();
            for (String founder : fields[3].equals(NONE) ? new String[0] : fields[3].split(",", -1)) {
                int equals = founder.lastIndexOf('=');
                founders.put(
                        founder.substring(0, Math.max(0, equals)), Integer.parseInt(founder.substring(equals + 1)));
            }
            NodeIdentity read =
                    new NodeIdentity(fields[0], Integer.parseInt(fields[1]), Integer.parseInt(fields[2]), founders);
            return read.peer().isEmpty() || read.incarnation < 1 ? Optional.empty() : Optional.of(read);
        } catch (NumberFormatException | LogException e) {
            return Optional.empty();
        }
    }
}
