package io.locker.ui.model;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A monitor of the nodes of a lock server, shared by any number of viewers. It is independent of the {@link Monitor},
 * because a dead node must not delay the locks, and the nodes matter most when the locks cannot be read. Thread-safe.
 *
 * <p>Every viewer sees how many nodes are unhealthy. For that alarm, the user of {@code locker ui} needs the right
 * {@code administer}. Without it, the link to the nodes says "unknown", and the server audits a refusal every 20 s
 * while the page is open.
 */
public final class ClusterMonitor {
    private static final long INTERVAL_NANOS = Duration.ofSeconds(2).toNanos();

    /** The usual error is a user without the right to see the nodes, and the server audits each refusal. */
    private static final long RETRY_NANOS = Duration.ofSeconds(20).toNanos();

    private static final long TOO_OLD_NANOS = Duration.ofSeconds(30).toNanos();

    private final Supplier<List<Node>> source;
    private final TimeSource time;

    @GuardedBy("this")
    private @Nullable Nodes latest;

    @GuardedBy("this")
    private boolean reading;

    /** A node. Its health and its numbers are null if they are unknown; the detail explains a fault. */
    public record Node(
            String name,
            String role,
            @Nullable Boolean healthy,
            @Nullable Numbers numbers,
            @Nullable String detail) {

        /** Returns the role for people. The role itself is the word that the nodes report. */
        public String label() {
            return switch (role) {
                case "serves" -> "leader";
                case "follows" -> "follower";
                default -> role;
            };
        }

        /** Health is measured against a leader. Without one, it is unknown for a voter that reports no fault. */
        private Node withoutLeader() {
            boolean votes = role.equals("follows") || role.equals("no-leader");
            return votes && detail == null ? new Node(name, role, null, numbers, null) : this;
        }
    }

    /**
     * The statistics that a node reports. The lag is the number of entries that it is behind the leader, or null if
     * unknown. The members are the size of the cluster, as this node knows it.
     */
    public record Numbers(long term, @Nullable Long lag, int sessions, int locks, int members) {}

    /** The result of a read: the nodes, or the reason why there are none. */
    public record Nodes(List<Node> items, @Nullable String error, long readAt) {
        private static final Set<String> ABSENT =
                Set.of("unreachable", "stopped", "waits-to-join", "not-a-member", "other-cluster");
        private static final Set<String> DOWN = Set.of("unreachable", "stopped");

        /** Returns the number of nodes that are known to be unhealthy. Any viewer may see it. */
        public long unhealthy() {
            return items.stream()
                    .filter(node -> Boolean.FALSE.equals(node.healthy()))
                    .count();
        }

        /** Returns the number of nodes that do not respond or have stopped. Any viewer may see it. */
        public long down() {
            return items.stream().filter(node -> DOWN.contains(node.role())).count();
        }

        /** Returns whether no node serves clients, while enough of them respond to elect one. */
        public boolean isElecting() {
            return lacksLeader() && voters() > members() / 2;
        }

        /**
         * Returns why no node serves clients. Empty if one does, or if no node has responded, which says nothing about
         * the cluster. It names no node, so that any viewer may see it.
         */
        public Optional<String> outage() {
            if (!lacksLeader()) {
                return Optional.empty();
            }
            String why = isElecting()
                    ? "No leader serves clients, although a majority of the nodes responds; an election may be running."
                    : "The cluster has no majority, so it cannot elect a leader; start or reconnect the missing nodes.";
            return Optional.of(why + " responding=" + voters() + " members=" + members());
        }

        private boolean lacksLeader() {
            return members() > 0 && !hasLeader(items);
        }

        private int members() {
            return items.stream()
                    .flatMap(node -> Stream.ofNullable(node.numbers()))
                    .mapToInt(Numbers::members)
                    .max()
                    .orElse(0);
        }

        private long voters() {
            return items.stream()
                    .filter(node -> !ABSENT.contains(node.role()))
                    .map(Node::name)
                    .distinct()
                    .count();
        }
    }

    /** Creates a monitor. The source may block, and throws an unchecked exception if it fails. No I/O. */
    public ClusterMonitor(Supplier<List<Node>> source, TimeSource time) {
        this.source = source;
        this.time = time;
    }

    /** Returns the last result if it is recent, and starts a read in the background at most every two seconds. */
    public synchronized Optional<Nodes> look() {
        long now = time.nanos();
        if (!reading
                && (latest == null
                        || now - latest.readAt() >= (latest.error() == null ? INTERVAL_NANOS : RETRY_NANOS))) {
            reading = true;
            DaemonThreads.start("locker-node-monitor", () -> publish(read()));
        }
        return Optional.ofNullable(latest).filter(nodes -> now - nodes.readAt() < TOO_OLD_NANOS);
    }

    /** Reads the nodes on the calling thread. */
    public Nodes read() {
        try {
            List<Node> nodes = source.get();
            return new Nodes(
                    hasLeader(nodes)
                            ? nodes
                            : nodes.stream().map(Node::withoutLeader).toList(),
                    null,
                    time.nanos());
        } catch (RuntimeException e) {
            return new Nodes(List.of(), String.valueOf(e.getMessage()), time.nanos());
        }
    }

    private static boolean hasLeader(List<Node> nodes) {
        return nodes.stream().anyMatch(node -> node.role().equals("serves"));
    }

    private synchronized void publish(Nodes nodes) {
        latest = nodes;
        reading = false;
    }
}
