package io.locker.benchmarks.cluster;

import io.locker.benchmarks.cluster.ComparedService.Ports;
import io.locker.remote.ClusterAdminClient;
import io.locker.remote.ClusterAdminClient.View;
import io.locker.testsupport.server.LockerNodeLaunchConfig;
import io.locker.testsupport.server.LockerNodeLaunchConfig.Address;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Nodes of Locker's own server, with their defaults except for their addresses. */
final class LockerNodes {
    /** What the script {@code locker} gives a node. */
    static final List<String> INLINING =
            List.of("-XX:MaxInlineLevel=4", "-XX:FreqInlineSize=80", "-XX:InlineSmallCode=800");

    private static final Duration PATIENCE = Duration.ofSeconds(2);

    private LockerNodes() {}

    /**
     * Configures a node, which listens on 127.0.0.1 whatever its host's name resolves to.
     *
     * @param ports the ports of all nodes; the third of each is for HTTP
     */
    static LockerNodeLaunchConfig node(String host, Ports ports, int index, List<String> javaOptions) {
        List<Address> all = IntStream.range(0, ports.nodes())
                .mapToObj(i -> new Address(
                        host,
                        ports.peers().get(i),
                        ports.clients().get(i),
                        ports.elections().get(i)))
                .toList();
        List<String> launcher = JavaNodeCommand.launcher(
                Stream.concat(INLINING.stream(), javaOptions.stream()).toList());
        return new LockerNodeLaunchConfig(
                all.get(index), all, List.of("--listen=127.0.0.1"), launcher, Optional.of("127.0.0.1"));
    }

    static boolean leads(Cluster.Node node) {
        try (ClusterAdminClient asking = ClusterAdminClient.open("locker://127.0.0.1:" + node.port(), PATIENCE)) {
            return asking.status().stream()
                    .anyMatch(status -> status.view().filter(View::serves).isPresent());
        }
    }
}
