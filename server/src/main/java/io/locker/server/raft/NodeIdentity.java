package io.locker.server.raft;

import com.alipay.sofa.jraft.entity.PeerId;
import io.locker.server.log.LogException;
import java.security.SecureRandom;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Who a node is for the other nodes: its name, and which of its data directories it has. A vote and an entry are
 * promised by a node with one directory; with another one, empty or old, it is another member, whose number nobody
 * counts yet.
 *
 * @param node its name: where other nodes reach it
 * @param incarnation the number of its data directory, drawn at random when that was made; not 0
 * @param number how the engine tells members of one name apart: 0 for those who founded the log, else the incarnation
 * @param founders the names of those who founded the log, with the incarnation of each; empty if it is not known
 */
record NodeIdentity(String node, int incarnation, int number, Map<String, Integer> founders) {
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final String NONE = "-";
    private static final int WORDS = 4;

    NodeIdentity {
        founders = Map.copyOf(founders);
    }

    /** Returns who a node is whose data directory was made just now. */
    static NodeIdentity fresh(String node) {
        return new NodeIdentity(node, 1 + RANDOM.nextInt(Integer.MAX_VALUE - 1), 0, Map.of());
    }

    /** Returns the same node as one of those who founded the log, or as a member by its name alone. */
    NodeIdentity founder(Map<String, Integer> all) {
        return new NodeIdentity(node, incarnation, 0, all);
    }

    /** Returns the same node as a new member, whatever member had its name before. */
    NodeIdentity newcomer() {
        return new NodeIdentity(node, incarnation, incarnation, Map.of());
    }

    /** Returns its name in the engine. */
    PeerId peer() {
        PeerId plain = RaftReplicatedLog.peer(node);
        return new PeerId(plain.getEndpoint(), number);
    }

    /** Returns it as four words. */
    String text() {
        String all = new TreeMap<>(founders)
                .entrySet().stream()
                        .map(founder -> founder.getKey() + "=" + founder.getValue())
                        .collect(Collectors.joining(","));
        return String.join(
                " ", node, Integer.toString(incarnation), Integer.toString(number), all.isEmpty() ? NONE : all);
    }

    /** Reads what {@link #text} wrote; empty if it is something else. */
    static Optional<NodeIdentity> parse(String text) {
        String[] words = text.split(" ", -1);
        if (words.length != WORDS) {
            return Optional.empty();
        }
        try {
            Map<String, Integer> founders = new TreeMap<>();
            for (String founder : words[3].equals(NONE) ? new String[0] : words[3].split(",", -1)) {
                int equals = founder.lastIndexOf('=');
                founders.put(
                        founder.substring(0, Math.max(0, equals)), Integer.parseInt(founder.substring(equals + 1)));
            }
            NodeIdentity read =
                    new NodeIdentity(words[0], Integer.parseInt(words[1]), Integer.parseInt(words[2]), founders);
            return read.peer().isEmpty() || read.incarnation < 1 ? Optional.empty() : Optional.of(read);
        } catch (NumberFormatException | LogException e) {
            return Optional.empty();
        }
    }
}
