package io.locker.server.process;

import io.locker.server.NodeAddress;
import io.locker.server.command.ServerMain;
import io.locker.testkit.ChildJvm;
import io.locker.testsupport.server.ServerLaunchConfig;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A node of the lock server in a Java process of its own, by default from the class path of the tests.
 *
 * @param self its address
 * @param nodes all nodes of the cluster
 * @param options additional settings
 * @param before a command prefix that runs the node elsewhere, such as in its own network; may be empty
 * @param classPath the class path of the node
 */
record NodeLaunchConfig(
        NodeAddress self, List<NodeAddress> nodes, List<String> options, List<String> before, String classPath)
        implements ServerLaunchConfig {
    private static final int REACH_MILLIS = 1_000;

    NodeLaunchConfig(NodeAddress self, List<NodeAddress> nodes) {
        this(self, nodes, List.of(), List.of());
    }

    NodeLaunchConfig(NodeAddress self, List<NodeAddress> nodes, List<String> options, List<String> before) {
        this(self, nodes, options, before, testClassPath());
    }

    /** Returns a copy with additional settings. */
    NodeLaunchConfig with(String... more) {
        return new NodeLaunchConfig(
                self, nodes, Stream.concat(options.stream(), Stream.of(more)).toList(), before, classPath);
    }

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
        return Optional.of(Path.of(System.getProperty("java.home"), "bin", "java"));
    }

    @Override
    public List<String> command(ServerInstance instance) {
        List<String> command = new ArrayList<>(before);
        command.addAll(ChildJvm.command("-Xmx256m", "-cp", classPath()));
        command.add(ServerMain.class.getName());
        if (options.stream().noneMatch(option -> option.startsWith("--data="))) {
            command.add("--data=" + instance.directory().resolve("data"));
        }
        command.addAll(List.of("--host", self.host(), "--peer-port", Integer.toString(self.peerPort())));
        command.addAll(List.of("--grpc-port", Integer.toString(self.grpcPort())));
        command.addAll(List.of("--http-port", Integer.toString(self.httpPort())));
        command.add("--nodes=" + nodes.stream().map(NodeAddress::toString).collect(Collectors.joining(",")));
        command.addAll(options);
        return command;
    }

    /** Returns an absolute class path, because the server runs in another working directory. */
    private static String testClassPath() {
        return Stream.of(System.getProperty("java.class.path").split(":", -1))
                .map(entry -> Path.of(entry).toAbsolutePath().toString())
                .collect(Collectors.joining(":"));
    }

    @Override
    public Duration startsWithin() {
        return Duration.ofMinutes(1);
    }

    @Override
    public String url(int port) {
        return "locker://" + self.grpc();
    }

    @Override
    public boolean isReady(int port) {
        if (!before.isEmpty()) {
            return true; // The node is in another network, which cannot be probed from here.
        }
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(self.host(), self.grpcPort()), REACH_MILLIS);
            return true;
        } catch (IOException notYet) {
            return false;
        }
    }
}
