package io.locker.server.http;

import io.locker.server.engine.NodeAdministration;
import io.locker.server.engine.ServerStatus;
import io.locker.server.log.LogStatus;
import io.locker.ui.model.ClusterMonitor.Node;
import io.locker.ui.model.ClusterMonitor.Numbers;
import java.util.List;
import java.util.stream.Stream;

/** Lists the nodes as this node knows them. Only a leader knows which members respond, and no node knows their lag. */
final class ClusterNodes {
    private ClusterNodes() {}

    static List<Node> of(NodeAdministration engine) {
        ServerStatus status = engine.status();
        LogStatus log = status.log();
        List<String> responding = engine.log().respondingMembers();
        return Stream.concat(log.members().stream(), Stream.of(log.address()))
                .distinct()
                .map(name -> name.equals(log.address()) ? self(status) : other(name, responding))
                .toList();
    }

    private static Node self(ServerStatus status) {
        LogStatus log = status.log();
        Numbers numbers = new Numbers(
                log.term(),
                status.serves() ? Long.valueOf(0) : null,
                status.table().sessions(),
                status.table().locks());
        return new Node(
                log.address(),
                role(status),
                status.isReady(),
                numbers,
                status.failure().or(log::waitsFor).orElse(null));
    }

    private static String role(ServerStatus status) {
        if (status.failure().isPresent()) {
            return "stopped";
        }
        if (status.serves()) {
            return "serves";
        }
        if (status.log().waitsFor().isPresent()) {
            return "waits-to-join";
        }
        return status.leader().isPresent() ? "follows" : "no-leader";
    }

    private static Node other(String name, List<String> responding) {
        if (responding.isEmpty()) {
            return new Node(name, "unknown", null, null, null);
        }
        return responding.contains(name)
                ? new Node(name, "follows", null, null, null)
                : new Node(name, "unreachable", false, null, "The node is not responding to the leader.");
    }
}
