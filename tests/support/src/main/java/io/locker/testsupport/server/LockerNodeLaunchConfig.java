package io.locker.testsupport.server;

import io.locker.Locker;
import io.locker.api.LockException;
import io.locker.testkit.ChildJvm;
import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A node of Locker's own server in a process of its own.
 *
 * @param self its address
 * @param nodes all nodes of the cluster; empty for a single node, whose gRPC port is that of its instance
 * @param options additional settings
 * @param launcher the command that starts its JVM, up to the main class
 * @param reachedAt the host at which this process reaches it; empty if it is in another network
 */
public record LockerNodeLaunchConfig(
        Address self, List<Address> nodes, List<String> options, List<String> launcher, Optional<String> reachedAt)
        implements ServerLaunchConfig {
    private static final String MAIN = "io.locker.server.command.ServerMain";
    private static final String LOOPBACK = "127.0.0.1";
    private static final int REACH_MILLIS = 1_000;

    /**
     * The address of a node.
     *
     * @param host its host
     * @param peerPort the port for other nodes
     * @param grpcPort the port for gRPC clients
     * @param httpPort the port for HTTP clients
     */
    public record Address(String host, int peerPort, int grpcPort, int httpPort) {
        @Override
        public String toString() {
            return host + ":" + peerPort + "/" + grpcPort + "/" + httpPort;
        }
    }

    /** Configures a single node. It redirects no client, so a {@link FaultProxy} in front of it sees all traffic. */
    public LockerNodeLaunchConfig() {
        this(new Address(LOOPBACK, Ports.free(), 0, Ports.free()), List.of());
    }

    /**
     * Configures a member of a cluster, with the class path of this process.
     *
     * @param self its address
     * @param nodes all nodes of the cluster
     */
    public LockerNodeLaunchConfig(Address self, List<Address> nodes) {
        this(self, nodes, List.of(), launcherOf(ownClassPath()), Optional.of(self.host()));
    }

    /**
     * Returns a copy with additional settings.
     *
     * @param more the settings
     * @return the copy
     */
    public LockerNodeLaunchConfig with(String... more) {
        return new LockerNodeLaunchConfig(
                self, nodes, Stream.concat(options.stream(), Stream.of(more)).toList(), launcher, reachedAt);
    }

    /**
     * Returns a copy that runs other classes, such as those of a release.
     *
     * @param classPath the class path of the node
     * @return the copy
     */
    public LockerNodeLaunchConfig withClassPath(String classPath) {
        return new LockerNodeLaunchConfig(self, nodes, options, launcherOf(classPath), reachedAt);
    }

    /**
     * Returns a copy that runs where this process cannot probe it, such as in a network of its own.
     *
     * @param prefix the command that runs the JVM there
     * @return the copy
     */
    public LockerNodeLaunchConfig behind(List<String> prefix) {
        return new LockerNodeLaunchConfig(
                self,
                nodes,
                options,
                Stream.concat(prefix.stream(), launcher.stream()).toList(),
                Optional.empty());
    }

    private static List<String> launcherOf(String classPath) {
        return ChildJvm.command("-Xmx256m", "-cp", classPath);
    }

    /** Returns an absolute class path, because the node runs in another working directory. */
    private static String ownClassPath() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .map(entry -> new File(entry).getAbsolutePath())
                .collect(Collectors.joining(File.pathSeparator));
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
        return Optional.ofNullable(ClassLoader.getSystemResource(MAIN.replace('.', '/') + ".class"))
                .map(_ -> Path.of(ChildJvm.java()));
    }

    @Override
    public List<String> version(Path program) {
        return List.of();
    }

    @Override
    public List<String> command(ServerInstance instance) {
        Address own = new Address(self.host(), self.peerPort(), grpcPort(instance.port()), self.httpPort());
        List<Address> all = nodes.isEmpty() ? List.of(own) : nodes;
        List<String> command = new ArrayList<>(launcher);
        command.add(MAIN);
        if (options.stream().noneMatch(option -> option.startsWith("--data="))) {
            command.add("--data=" + instance.directory().resolve("data"));
        }
        command.addAll(List.of(
                "--host=" + own.host(),
                "--peer-port=" + own.peerPort(),
                "--grpc-port=" + own.grpcPort(),
                "--http-port=" + own.httpPort(),
                "--nodes=" + all.stream().map(Address::toString).collect(Collectors.joining(","))));
        command.addAll(options);
        return command;
    }

    private int grpcPort(int portOfInstance) {
        return nodes.isEmpty() ? portOfInstance : self.grpcPort();
    }

    @Override
    public String url(int port) {
        return "locker://" + reachedAt.orElse(self.host()) + ":" + grpcPort(port);
    }

    /** A member of a cluster need only listen, because it cannot serve before the others have started. */
    @Override
    public boolean isReady(int port) {
        return reachedAt.isEmpty() || (listens(reachedAt.get(), grpcPort(port)) && (!nodes.isEmpty() || serves(port)));
    }

    private static boolean listens(String host, int port) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(host, port), REACH_MILLIS);
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    private boolean serves(int port) {
        try (Locker client = Locker.open(url(port))) {
            client.lock("ready").inspect();
            return true;
        } catch (LockException _) {
            return false;
        }
    }
}
