package io.locker.cli.commands;

import io.locker.cli.support.ExitCode;
import io.locker.cli.support.Terminal;
import io.locker.remote.ClusterAdminClient;
import io.locker.remote.ClusterAdminClient.Health;
import io.locker.remote.ClusterAdminClient.Node;
import io.locker.remote.ClusterAdminClient.View;
import io.locker.ui.text.JsonObject;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code locker cluster status}: the role and the lag of each node.
 *
 * <p>Followers get half a second to catch up before they are measured, so a healthy one shows no lag even under load.
 * In JSON, the field {@code diskFault} says whether a node's disk hangs or is nearly full.
 *
 * <p>It shows each node's role. A node {@code serves} if it is the leader and serves clients. It {@code follows} if it
 * is a member and hears from the leader; {@code lag} says by how many log entries it is behind. With {@code no-leader},
 * it is cut off, or the cluster has no majority. With {@code waits-to-join}, it waits for the cluster to admit it, and
 * does not vote until then. {@code not-a-member} means that it is not in the leader's list of members,
 * {@code other-cluster} that it has another cluster id, {@code stopped} that it has stopped after a failure, and
 * {@code unreachable} that it did not answer.
 */
@Command(
        name = "status",
        description = "Shows the role and the lag of each node. One node's address is enough.",
        footerHeading = "%nExample:%n",
        footer = {
            "  locker cluster status --at locker://a",
            "  until locker cluster status --check --at locker://a,b,c; do sleep 1; done"
        },
        sortOptions = false)
final class ClusterStatusCommand implements Callable<Integer> {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    @Mixin
    CommonOptions where = new CommonOptions();

    @Option(names = "--json", description = "Print one JSON object per line.")
    boolean json;

    @Option(
            names = "--check",
            description = "Exit with status 69 unless all members are up to date, and no disk is full or hangs.")
    boolean check;

    @Override
    public Integer call() {
        Health health;
        try (ClusterAdminClient cluster = ClusterCommand.open(where, TIMEOUT)) {
            health = cluster.health();
        }
        PrintStream out = Terminal.out();
        health.nodes().forEach(node -> out.println(json ? json(node) : text(node)));
        if (!health.foreign().isEmpty()) {
            out.flush();
            Terminal.say("Some nodes belong to another cluster; check the address, and where the names of the members"
                    + " lead. nodes=" + String.join(",", health.foreign()));
            return ExitCode.UNAVAILABLE;
        }
        if (check) {
            out.flush();
            Terminal.say(verdict(health));
        }
        return (check ? health.isHealthy() : health.serves()) ? ExitCode.OK : ExitCode.UNAVAILABLE;
    }

    private static String verdict(Health health) {
        if (!health.serves()) {
            return "No node is serving requests; do not stop any node.";
        }
        if (!health.isHealthy()) {
            return "Not all members are healthy; do not stop another node. unhealthy="
                    + health.unhealthy().stream().map(Node::name).collect(Collectors.joining(","));
        }
        long members = health.nodes().stream()
                .filter(Node::member)
                .map(Node::name)
                .distinct()
                .count();
        return "All members are healthy. members=" + members + " failuresTolerated=" + (members - 1) / 2;
    }

    private static String text(Node node) {
        String why = node.status().failure().isEmpty()
                ? of(node, View::waitsFor, "")
                : node.status().failure();
        return node.status().address() + "  " + (node.name().isEmpty() ? "" : "node=" + node.name() + " ")
                + node.role().word() + of(node, ClusterStatusCommand::fields, "")
                + (node.lag().isPresent() ? " lag=" + node.lag().getAsLong() : "")
                + (clusterId(node).isEmpty() ? "" : " clusterId=" + clusterId(node))
                + Stream.of(
                                why,
                                node.status().dataFault(),
                                node.status().space().diskFault())
                        .filter(text -> !text.isEmpty())
                        .map(text -> "  " + text)
                        .collect(Collectors.joining());
    }

    private static String fields(View view) {
        return String.format(
                Locale.ROOT,
                " term=%d leader=%s members=%s applied=%d sessions=%d locks=%d",
                view.lead().term(),
                view.lead().leader().isEmpty() ? "?" : view.lead().leader(),
                String.join(",", view.lead().members()),
                view.table().applied(),
                view.table().sessions(),
                view.table().locks());
    }

    private static JsonObject json(Node node) {
        return new JsonObject()
                .put("address", node.status().address())
                .put("failure", node.status().failure())
                .put("node", node.name())
                .put("serves", of(node, View::serves, false))
                .put("term", of(node, view -> view.lead().term(), 0L))
                .put("leader", of(node, view -> view.lead().leader(), ""))
                .put("members", of(node, view -> String.join(",", view.lead().members()), ""))
                .put("applied", of(node, view -> view.table().applied(), 0L))
                .put("sessions", of(node, view -> view.table().sessions(), 0))
                .put("locks", of(node, view -> view.table().locks(), 0))
                .put("role", node.role().word())
                .put("lag", node.lag().isPresent() ? Optional.of(node.lag().getAsLong()) : Optional.empty())
                .put("healthy", node.isHealthy())
                .put("waitsFor", of(node, View::waitsFor, ""))
                .put("dataFault", node.status().dataFault())
                .put("diskFault", node.status().space().diskFault())
                .put("clusterId", clusterId(node));
    }

    private static String clusterId(Node node) {
        return of(node, view -> view.lead().clusterId(), "");
    }

    private static <T> T of(Node node, Function<View, T> part, T none) {
        return node.status().view().map(part).orElse(none);
    }
}
