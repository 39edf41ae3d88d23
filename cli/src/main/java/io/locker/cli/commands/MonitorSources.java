package io.locker.cli.commands;

import io.locker.api.BackendUnavailableException;
import io.locker.cli.support.CliLockerFactory;
import io.locker.cli.support.Terminal;
import io.locker.remote.ClusterAdminClient;
import io.locker.spi.TimeSource;
import io.locker.ui.model.ClientSource;
import io.locker.ui.model.ClusterMonitor;
import io.locker.ui.model.LockSource;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Connects {@code locker ui} and {@code locker top} with the backend. */
final class MonitorSources {
    private static final Duration NODE_TIMEOUT = Duration.ofSeconds(2);

    private MonitorSources() {}

    /** Returns the source of the locks, which creates nothing. */
    static LockSource locks(CommonOptions where) {
        LockSource source = new ClientSource(where.shown(), where::open);
        return CliLockerFactory.isDefaultStore(where.at) ? new EmptyUntilSetUp(source) : source;
    }

    /** Throws if the address or the login is wrong. An outage is only reported, because the user wants to watch it. */
    static void check(LockSource source) {
        try {
            source.names("", 1);
        } catch (BackendUnavailableException e) {
            if (!e.mayPass()) {
                throw e;
            }
            Terminal.say("The backend is unavailable; retrying: " + e.getMessage());
        }
    }

    /** Returns the monitor of the nodes, or null if the backend is not the lock server. */
    static @Nullable ClusterMonitor cluster(CommonOptions where) {
        return CliLockerFactory.scheme(where.address()).matches("lockers?")
                ? new ClusterMonitor(() -> Cluster.nodes(where), TimeSource.system())
                : null;
    }

    /** A class of its own, because gRPC is on the class path only for the lock server. */
    private static final class Cluster {
        static List<ClusterMonitor.Node> nodes(CommonOptions where) {
            try (ClusterAdminClient cluster = ClusterCommand.open(where, NODE_TIMEOUT)) {
                return cluster.health().nodes().stream().map(Cluster::node).toList();
            }
        }

        private static ClusterMonitor.Node node(ClusterAdminClient.Node node) {
            ClusterAdminClient.NodeStatus status = node.status();
            Long lag = node.lag().isPresent() ? node.lag().getAsLong() : null;
            String detail = status.view()
                    .map(view -> status.failure().isEmpty() ? view.waitsFor() : status.failure())
                    .orElseGet(() -> UnreachableNode.cause(status.failure()));
            return new ClusterMonitor.Node(
                    node.name().isEmpty() ? status.address() : node.name(),
                    node.role().word(),
                    node.isHealthy(),
                    status.view()
                            .map(view -> new ClusterMonitor.Numbers(
                                    view.lead().term(),
                                    lag,
                                    view.table().sessions(),
                                    view.table().locks(),
                                    view.lead().members().size()))
                            .orElse(null),
                    Stream.of(detail, status.dataFault(), status.space().diskFault())
                            .filter(text -> !text.isEmpty())
                            .findFirst()
                            .orElse(null));
        }
    }
}
