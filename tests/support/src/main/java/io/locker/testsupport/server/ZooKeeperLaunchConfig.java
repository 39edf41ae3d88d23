package io.locker.testsupport.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The launch configuration of a ZooKeeper server that runs in a separate process, from the class path of this process.
 * It uses the default settings, except for its location and an unlimited number of connections.
 *
 * @param settings more lines for {@code zoo.cfg}
 * @param id its number in the ensemble, from 1
 * @param javaOptions options for its JVM
 */
public record ZooKeeperLaunchConfig(List<String> settings, int id, List<String> javaOptions)
        implements ServerLaunchConfig {
    /** A single server that starts quickly and does not wait for the disk. */
    public static final ZooKeeperLaunchConfig PLAIN = new ZooKeeperLaunchConfig(
            List.of("forceSync=no"),
            1,
            List.of("-Xmx512m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Dzookeeper.jmx.log4j.disable=true"));

    private static final int PATIENCE_MILLIS = 1_000;
    private static final String MAIN = "org.apache.zookeeper.server.quorum.QuorumPeerMain";

    /**
     * Returns the configurations of the servers of an ensemble.
     *
     * @param size the number of servers
     * @param javaOptions options for their JVMs
     * @return one configuration for each server
     */
    public static List<ServerLaunchConfig> ensemble(int size, List<String> javaOptions) {
        List<String> servers = IntStream.rangeClosed(1, size == 1 ? 0 : size)
                .mapToObj(id -> "server." + id + "=127.0.0.1:" + Ports.free() + ":" + Ports.free())
                .toList();
        return IntStream.rangeClosed(1, size)
                .<ServerLaunchConfig>mapToObj(id -> new ZooKeeperLaunchConfig(servers, id, javaOptions))
                .toList();
    }

    /**
     * Returns a copy with additional settings.
     *
     * @param more lines for {@code zoo.cfg}
     * @return the new configuration
     */
    public ZooKeeperLaunchConfig with(String... more) {
        return new ZooKeeperLaunchConfig(
                Stream.concat(settings.stream(), Stream.of(more)).toList(), id, javaOptions);
    }

    @Override
    public String name() {
        return "zookeeper";
    }

    @Override
    public List<String> programs() {
        return List.of();
    }

    @Override
    public Optional<Path> unpack() {
        return jar().map(found -> Path.of(System.getProperty("java.home"), "bin", "java"));
    }

    private static Optional<String> jar() {
        return Optional.ofNullable(ClassLoader.getSystemResource(MAIN.replace('.', '/') + ".class"))
                .map(url -> url.getPath().replaceFirst("!.*", "").replaceFirst(".*/", ""));
    }

    @Override
    public List<String> version(Path program) {
        return List.of("echo", jar().orElse(""));
    }

    @Override
    public List<List<String>> prepare(ServerInstance instance) {
        Path data = instance.directory().resolve("data");
        List<String> lines = new ArrayList<>(List.of(
                "tickTime=2000",
                "initLimit=10",
                "syncLimit=5",
                "dataDir=" + data,
                "clientPort=" + instance.port(),
                "clientPortAddress=127.0.0.1",
                "maxClientCnxns=0",
                "admin.enableServer=false"));
        lines.addAll(settings);
        try {
            Files.writeString(Files.createDirectories(data).resolve("myid"), Integer.toString(id));
            Files.write(instance.directory().resolve("zoo.cfg"), lines);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return List.of();
    }

    @Override
    public List<String> command(ServerInstance instance) {
        String classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .map(entry -> new File(entry).getAbsolutePath())
                .collect(Collectors.joining(File.pathSeparator));
        List<String> command = new ArrayList<>(List.of(instance.program().toString()));
        command.addAll(javaOptions);
        command.addAll(List.of(
                "-cp", classPath, MAIN, instance.directory().resolve("zoo.cfg").toString()));
        return command;
    }

    @Override
    public String url(int port) {
        return "zookeeper://127.0.0.1:" + port;
    }

    /**
     * Returns whether the server is ready; an ensemble member only needs to listen, because it cannot serve until the
     * others have started.
     */
    @Override
    public boolean isReady(int port) {
        return settings.stream().anyMatch(line -> line.startsWith("server."))
                ? ServerLaunchConfig.super.isReady(port)
                : leads(port);
    }

    /**
     * Returns whether the server at the given port is the leader or a standalone server.
     *
     * @param port the server's client port, without TLS
     * @return true if so; false if not, or if the server does not respond
     */
    public static boolean leads(int port) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), PATIENCE_MILLIS);
            socket.setSoTimeout(PATIENCE_MILLIS);
            socket.getOutputStream().write("srvr".getBytes(UTF_8));
            String answer = new String(socket.getInputStream().readAllBytes(), UTF_8);
            return answer.contains("Mode: leader") || answer.contains("Mode: standalone");
        } catch (IOException notYet) {
            return false;
        }
    }
}
