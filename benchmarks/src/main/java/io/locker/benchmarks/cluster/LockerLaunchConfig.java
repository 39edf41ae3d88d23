package io.locker.benchmarks.cluster;

import io.locker.benchmarks.cluster.ComparedService.Ports;
import io.locker.remote.ClusterAdminClient;
import io.locker.remote.ClusterAdminClient.View;
import io.locker.server.command.ServerMain;
import io.locker.testsupport.server.ServerLaunchConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A node of Locker's own server, with its defaults but for where it is.
 *
 * @param host the name of all nodes' host. A node listens on 127.0.0.1, whatever the name resolves to
 * @param ports where all nodes are; the third of each is for HTTP
 * @param index which of them this is
 * @param javaOptions options for its JVM
 */
record LockerLaunchConfig(String host, Ports ports, int index, List<String> javaOptions) implements ServerLaunchConfig {
    /** What the script {@code locker} gives a node. */
    static final List<String> INLINING =
            List.of("-XX:MaxInlineLevel=4", "-XX:FreqInlineSize=80", "-XX:InlineSmallCode=800");

    private static final Duration PATIENCE = Duration.ofSeconds(2);

    @Override
    public String name() {
        return "locker";
    }

    @Override
    public List<String> programs() {
        return List.of();
    }

    @Override
    public Optional<Path> unpack() {
        return Optional.of(JavaNodeCommand.program());
    }

    @Override
    public List<String> version(Path program) {
        return JavaNodeCommand.version(ServerMain.class);
    }

    @Override
    public List<String> command(ServerInstance instance) {
        List<String> arguments = List.of(
                "--data=" + instance.directory().resolve("data"),
                "--host=" + host,
                "--listen=127.0.0.1",
                "--peer-port=" + ports.peers().get(index),
                "--grpc-port=" + ports.clients().get(index),
                "--http-port=" + ports.elections().get(index),
                "--nodes="
                        + IntStream.range(0, ports.nodes())
                                .mapToObj(i -> host + ":" + ports.peers().get(i) + "/"
                                        + ports.clients().get(i) + "/"
                                        + ports.elections().get(i))
                                .collect(Collectors.joining(",")));
        List<String> options =
                Stream.concat(INLINING.stream(), javaOptions.stream()).toList();
        return JavaNodeCommand.command(options, ServerMain.class.getName(), arguments);
    }

    @Override
    public String url(int port) {
        return "locker://127.0.0.1:" + ports.clients().get(index);
    }

    String httpUrl() {
        return "http://127.0.0.1:" + ports.elections().get(index);
    }

    @Override
    public boolean isReady(int port) {
        return ServerLaunchConfig.super.isReady(ports.clients().get(index));
    }

    static boolean leads(Cluster.Node node) {
        try (ClusterAdminClient asking = ClusterAdminClient.open("locker://127.0.0.1:" + node.port(), PATIENCE)) {
            return asking.status().stream()
                    .anyMatch(status -> status.view().filter(View::serves).isPresent());
        }
    }
}
