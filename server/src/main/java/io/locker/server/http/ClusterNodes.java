package io.locker.server.http;

import io.locker.server.engine.NodeAdministration;
import io.locker.server.engine.ServerStatus;
import io.locker.ui.model.ClusterMonitor.Node;
import io.locker.ui.model.ClusterMonitor.Numbers;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Lists the nodes, by asking each member for its {@link NodeReport}. One read may run at a time. */
final class ClusterNodes {
    private static final String NO_REPORT = "The node reports no figures; it is starting, or has ui=off.";
    private static final String NOT_FOLLOWING = "The node does not answer the leader; it may be starting or stopping.";
    private static final Set<String> VOTERS = Set.of("serves", "follows", "no-leader");

    private final NodeAdministration engine;

    /** What this node had applied at the previous read. A follower of a busy leader is always a few entries behind. */
    private long appliedBefore;

    /** Creates the list, and lets this node report to the others. */
    ClusterNodes(NodeAdministration engine) {
        this.engine = engine;
        engine.log().reportWith(() -> NodeReport.of(engine.status()).text());
    }

    /** Blocks for a few seconds if a member does not respond. */
    List<Node> read() {
        ServerStatus status = engine.status();
        String self = status.log().address();
        NodeReport own = NodeReport.of(status);
        Survey survey = new Survey(own, appliedBefore, engine.log().respondingMembers());
        appliedBefore = own.applied();
        List<CompletableFuture<Node>> nodes = Stream.concat(status.log().members().stream(), Stream.of(self))
                .distinct()
                .map(name -> name.equals(self)
                        ? CompletableFuture.completedFuture(survey.node(name, own))
                        : engine.log()
                                .askForReport(name)
                                .thenApply(text -> survey.other(name, text))
                                .exceptionally(failure -> survey.silent(name)))
                .toList();
        return nodes.stream().map(CompletableFuture::join).toList();
    }

    /** What this node knew when it asked the others. Only a leader knows which members respond to it. */
    private record Survey(NodeReport own, long appliedBefore, List<String> responding) {
        Node other(String name, Optional<String> text) {
            return text.flatMap(NodeReport::parse)
                    .map(report -> node(name, report))
                    .orElseGet(() -> withoutReport(name));
        }

        private Node withoutReport(String name) {
            if (responding.contains(name)) {
                return new Node(name, "follows", null, null, NO_REPORT);
            }
            return own.role().equals("serves")
                    ? new Node(name, "unreachable", false, null, NOT_FOLLOWING)
                    : new Node(name, "unknown", null, null, NO_REPORT);
        }

        Node silent(String name) {
            return responding.contains(name)
                    ? new Node(name, "follows", null, null, "The node did not report its figures in time.")
                    : new Node(name, "unreachable", false, null, "The node does not respond to this node.");
        }

        Node node(String name, NodeReport report) {
            Numbers said = report.numbers();
            boolean replicates = own.role().equals("serves")
                    && (report.equals(own) || report.role().equals("follows"))
                    && said.term() == own.numbers().term();
            Long lag = replicates ? Long.valueOf(Math.max(0, own.applied() - report.applied())) : null;
            // Only the leader can judge whether a voter keeps up.
            boolean isUnknown = !own.role().equals("serves") && VOTERS.contains(report.role());
            return new Node(
                    name,
                    report.role(),
                    isUnknown ? null : Boolean.valueOf(replicates && report.applied() >= appliedBefore),
                    new Numbers(said.term(), lag, said.sessions(), said.locks(), said.members()),
                    report.detail().isEmpty() ? null : report.detail());
        }
    }
}
