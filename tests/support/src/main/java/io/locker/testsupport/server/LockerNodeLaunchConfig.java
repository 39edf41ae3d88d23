package io.locker.testsupport.server;

import io.locker.Locker;
import io.locker.api.LockException;
import io.locker.testkit.ChildJvm;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A single node of Locker's own server, started from the class path of this process. A single node redirects no client,
 * so a {@link FaultProxy} in front of it sees all traffic.
 *
 * @param peerPort the port for other nodes
 * @param httpPort the port for HTTP clients
 */
public record LockerNodeLaunchConfig(int peerPort, int httpPort) implements ServerLaunchConfig {
    private static final String MAIN = "io.locker.server.command.ServerMain";

    /** Creates a configuration with free ports. */
    public LockerNodeLaunchConfig() {
        this(Ports.free(), Ports.free());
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
                .map(found -> Path.of(System.getProperty("java.home"), "bin", "java"));
    }

    @Override
    public List<String> version(Path program) {
        return List.of();
    }

    @Override
    public List<String> command(ServerInstance instance) {
        String classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .map(entry -> new File(entry).getAbsolutePath())
                .collect(Collectors.joining(File.pathSeparator));
        return ChildJvm.command(
                "-Xmx256m",
                "-cp",
                classPath,
                MAIN,
                "--data=" + instance.directory().resolve("data"),
                "--peer-port=" + peerPort,
                "--grpc-port=" + instance.port(),
                "--http-port=" + httpPort,
                "--nodes=127.0.0.1:" + peerPort + "/" + instance.port() + "/" + httpPort);
    }

    @Override
    public String url(int port) {
        return "locker://127.0.0.1:" + port;
    }

    @Override
    public boolean isReady(int port) {
        if (!ServerLaunchConfig.super.isReady(port)) {
            return false;
        }
        try (Locker client = Locker.open(url(port))) {
            client.lock("ready").inspect();
            return true;
        } catch (LockException notYet) {
            return false;
        }
    }
}
