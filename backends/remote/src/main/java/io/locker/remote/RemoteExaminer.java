package io.locker.remote;

import io.locker.api.NotPermittedException;
import io.locker.internal.hosts.SeparateServers;
import io.locker.internal.hosts.SilentHosts;
import io.locker.internal.hosts.Voters;
import io.locker.internal.store.FileSystemKind;
import io.locker.internal.tls.CertificateExaminer;
import io.locker.remote.ClusterAdminClient.Health;
import io.locker.remote.ClusterAdminClient.Node;
import io.locker.remote.ClusterAdminClient.Role;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.Check;
import io.locker.spi.Checkup;
import io.locker.spi.Guarantee;
import io.locker.spi.HostPort;
import io.locker.spi.Question;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Examines the nodes of a lock server for {@code locker doctor}.
 *
 * <p>It examines each node's cluster id, data directory and disk. The version, the members and the space need the right
 * {@code administer}. It does not check the clock, or whether a file system such as {@code overlay} is local. Whether a
 * member lags is left to {@code locker cluster status --check}.
 */
final class RemoteExaminer {
    private RemoteExaminer() {}

    static void examine(OpenRequest request, Checkup checkup) {
        checkup.claim(Question.RESTART, Question.MEMBER_LOSS, Question.SPACE);
        checkup.notExamined(
                Question.SPACE, "The nodes' limits on connections, open files, sessions and claims were not examined.");
        RemoteAddress address = RemoteAddress.of(request.uri());
        List<HostPort> members = List.of();
        List<String> foreign = List.of();
        try (ClusterAdminClient cluster = new ClusterAdminClient(address, request.requestTimeout())) {
            Health health = cluster.health();
            foreign = health.foreign();
            members = responding(health.nodes().stream());
            // If no node responds, opening a client will give the reason.
            if (!members.isEmpty()) {
                examineMembers(health, cluster::addressedNodes, checkup);
                responding(health.nodes().stream().filter(node -> node.role() == Role.SERVES))
                        .forEach(leader -> checkup.version("Locker", cluster.version(leader), ""));
                examineData(health, checkup);
                health.nodes().forEach(node -> examineSpace(node, checkup));
            }
        } catch (NotPermittedException e) {
            checkup.membersDown(SilentHosts.among(address.nodes(), request.requestTimeout()));
            List.of(Check.VERSION, Check.DURABILITY, Check.REPLICATION, Check.CAPACITY)
                    .forEach(check -> checkup.notChecked(check, "Only an administrator may see the nodes' status."));
        }
        examineClusterId(address, request.requestTimeout(), foreign, checkup);
        checkup.notChecked(Check.CLOCK, "A lock server does not reveal its wall clock; leases do not depend on it.");
        List<HostPort> nodes = Stream.concat(address.nodes().stream(), members.stream())
                .distinct()
                .toList();
        CertificateExaminer.examine(request, address.security() != null, nodes, checkup);
    }

    private static void examineClusterId(
            RemoteAddress address, Duration timeout, List<String> foreign, Checkup checkup) {
        ClusterIdSurvey survey;
        try (ClusterAdminClient cluster = new ClusterAdminClient(address, timeout)) {
            survey = cluster.clusterIds();
        }
        Optional<String> conflict = survey.conflict();
        String field = "clusterId=" + String.join(",", survey.ids());
        if (conflict.isPresent()) {
            checkup.finding(Check.EXCLUSION, conflict.get(), Guarantee.LINEARIZABLE, SeparateServers.FIX);
        } else if (!foreign.isEmpty()) {
            checkup.finding(
                    Check.EXCLUSION,
                    "On this machine, the names of some members lead to another cluster. " + field + " nodes="
                            + foreign,
                    Guarantee.LINEARIZABLE,
                    "List all nodes in the address, by names that are unambiguous here.");
        } else {
            if (!survey.ids().isEmpty()) {
                checkup.sound(Check.EXCLUSION, "The nodes that report a cluster id agree on it. " + field);
            }
            clusters(address, timeout).examine(checkup);
        }
    }

    private static List<HostPort> responding(Stream<Node> nodes) {
        return nodes.filter(node -> node.status().view().isPresent())
                .flatMap(node -> HostPort.parse(node.status().address(), RemoteAddress.PORT).stream())
                .toList();
    }

    static void examineData(Health health, Checkup checkup) {
        List<String> faults = health.nodes().stream()
                .filter(node -> !node.status().dataFault().isEmpty())
                .map(node -> node.status().dataFault() + " node=" + node.name())
                .distinct()
                .toList();
        if (faults.isEmpty()) {
            members(health).forEach(node -> examineFileSystem(node, checkup));
            checkup.notExamined(Question.RESTART, "The devices below the file systems were not examined.");
        }
        for (String fault : faults) {
            checkup.finding(
                    Check.DURABILITY,
                    fault,
                    Guarantee.DURABLE,
                    "Run locker cluster backup before you stop the node. Restart it with an empty directory if a"
                            + " majority of the nodes have their data; otherwise restore the backup.");
        }
    }

    private static void examineFileSystem(Node node, Checkup checkup) {
        String type = node.status().space().disk().fileSystem();
        String fields = " node=" + name(node) + (type.isEmpty() ? "" : " fileSystem=" + type);
        switch (FileSystemKind.of(type)) {
            case LOCAL -> checkup.sound(Check.DURABILITY, "The node syncs each write to a local file system." + fields);
            case IN_MEMORY ->
                checkup.finding(
                        Check.DURABILITY,
                        "The node keeps its data in memory, and loses it when the machine restarts." + fields,
                        Guarantee.DURABLE,
                        "Run locker cluster backup. Restore a single node on a local disk; in a larger cluster, restart"
                                + " one node at a time with an empty directory on a local disk.");
            case SHARED, UNKNOWN ->
                checkup.notChecked(
                        Check.DURABILITY,
                        (type.isEmpty()
                                        ? "The node did not report its file system; it may be down."
                                        : "Locker cannot determine whether this file system keeps a synced write.")
                                + fields);
        }
    }

    /** Returns each member once, or all nodes if no leader has named the members. */
    private static List<Node> members(Health health) {
        Map<String, Node> members = new LinkedHashMap<>();
        health.nodes().stream()
                .filter(node -> node.member() || !health.serves())
                .forEach(node -> members.putIfAbsent(name(node), node));
        return List.copyOf(members.values());
    }

    private static String name(Node node) {
        return node.name().isEmpty() ? node.status().address() : node.name();
    }

    static void examineSpace(Node node, Checkup checkup) {
        ClusterAdminClient.Space space = node.status().space();
        String field = "node=" + name(node);
        if (node.role() == Role.SERVES && space.tableLimit() > 0) {
            checkup.quota(
                    "quota=tableBytes " + field,
                    space.table(),
                    space.tableLimit(),
                    "Give each node a larger heap, or hold fewer locks.");
        }
        checkup.disk(field, space.diskFree(), space.diskSize());
    }

    static void examineMembers(Health health, Supplier<Set<String>> addressed, Checkup checkup) {
        List<Node> members = members(health);
        members.forEach(node -> examineWrites(node, checkup));
        List<String> failed = health.nodes().stream()
                .filter(node -> node.member() || !health.serves())
                .filter(node -> node.role() != Role.SERVES && node.role() != Role.FOLLOWS)
                .map(node -> name(node) + " " + node.role().word())
                .toList();
        if (!health.serves() || !failed.isEmpty()) {
            checkup.finding(
                    Check.REPLICATION,
                    "Some members are neither serving nor following the leader, as seen from this machine. members="
                            + failed,
                    Guarantee.PROGRESS,
                    "Start or replace these nodes; locker cluster status shows the details.");
        } else if (members.size() == 2) {
            checkup.finding(
                    Check.REPLICATION,
                    "A cluster of two members becomes unavailable if either member fails.",
                    Guarantee.PROGRESS,
                    "Add a third node with locker cluster add.");
        } else if (members.stream()
                .noneMatch(node -> node.status().space().disk().hangs())) {
            long named = members.stream()
                    .map(Node::name)
                    .filter(addressed.get()::contains)
                    .count();
            new Voters(members.size(), List.of(), List.of(), (int) named).examine(checkup);
        }
    }

    /** Lag is no finding: under load, a healthy follower can be a few entries behind. */
    private static void examineWrites(Node node, Checkup checkup) {
        ClusterAdminClient.Space space = node.status().space();
        String field = " node=" + name(node);
        if (space.disk().hangs()) {
            checkup.finding(
                    Check.REPLICATION,
                    space.diskFault() + field,
                    Guarantee.PROGRESS,
                    "Repair the disk, or replace the node, before you stop another.");
        } else if (node.lag().orElse(0) > 0) {
            checkup.leaveOpen(
                    Question.MEMBER_LOSS,
                    "A member is behind the leader, and may not confirm writes." + field + " lag="
                            + node.lag().orElse(0));
        }
    }

    /** Identifies each node that has a leader by the members of its cluster, which it knows even before the id. */
    static SeparateServers<HostPort> clusters(RemoteAddress address, Duration timeout) {
        return new SeparateServers<>(address.nodes(), node -> {
            try (ClusterAdminClient cluster = new ClusterAdminClient(address, timeout)) {
                return cluster.status(node)
                        .view()
                        .filter(view -> !view.lead().leader().isEmpty()
                                && view.lead().members().contains(view.node()))
                        .map(view -> new TreeSet<>(view.lead().members()).toString());
            }
        });
    }
}
