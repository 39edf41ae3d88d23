package io.locker.testsupport.server;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The launch configuration of Redis or Valkey, which uses the same protocol.
 *
 * <p>If the program is not on the PATH, it is taken from {@code com.github.codemonstur:embedded-redis}, if that
 * artifact is on the class path.
 *
 * @param options command-line options other than the port and directory, such as {@code --appendonly yes}; nothing is
 *     written to disk unless they enable it
 */
public record RedisLaunchConfig(List<String> options) implements ServerLaunchConfig {
    /** A server with the default settings. */
    public static final RedisLaunchConfig PLAIN = new RedisLaunchConfig(List.of());

    /** What the artifact has, by the architecture. */
    private static final Map<String, String> PACKED = Map.of(
            "amd64", "/redis-server-6.2.6-v5-linux-amd64",
            "aarch64", "/redis-server-6.2.7-linux-arm64");

    private static final int PATIENCE_MILLIS = 1_000;

    /**
     * Creates a configuration with a copy of the options.
     *
     * @param options command-line options other than the port and directory
     */
    public RedisLaunchConfig {
        options = List.copyOf(options);
    }

    /**
     * Returns a copy with additional options.
     *
     * @param more the command-line arguments to add
     * @return the new configuration
     */
    public RedisLaunchConfig with(String... more) {
        return new RedisLaunchConfig(
                Stream.concat(options.stream(), Stream.of(more)).toList());
    }

    @Override
    public String name() {
        return "redis";
    }

    @Override
    public List<String> programs() {
        return List.of("redis-server", "valkey-server");
    }

    @Override
    public Optional<Path> unpack() throws IOException {
        String resource = PACKED.getOrDefault(System.getProperty("os.arch"), "/none");
        try (InputStream packed = RedisLaunchConfig.class.getResourceAsStream(resource)) {
            if (packed == null || !System.getProperty("os.name").equals("Linux")) {
                return Optional.empty();
            }
            Path program = Files.createTempFile("redis-server", "");
            program.toFile().deleteOnExit();
            Files.write(program, packed.readAllBytes());
            return program.toFile().setExecutable(true) ? Optional.of(program) : Optional.empty();
        }
    }

    @Override
    public List<String> command(ServerInstance instance) {
        List<String> command = new ArrayList<>(List.of(instance.program().toString(), "--port", "" + instance.port()));
        command.addAll(
                List.of("--bind", "127.0.0.1", "--dir", instance.directory().toString(), "--save", ""));
        command.addAll(options);
        return command;
    }

    @Override
    public String url(int port) {
        return "redis://127.0.0.1:" + port;
    }

    /**
     * Returns whether the server accepts commands or asks for a password. A server that is still loading its data is
     * not ready.
     */
    @Override
    public boolean isReady(int port) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), PATIENCE_MILLIS);
            socket.setSoTimeout(PATIENCE_MILLIS);
            socket.getOutputStream().write("PING\r\n".getBytes(StandardCharsets.US_ASCII));
            String answer = new String(socket.getInputStream().readNBytes(5), StandardCharsets.US_ASCII);
            return answer.equals("+PONG") || answer.equals("-NOAU");
        } catch (IOException notYet) {
            return false;
        }
    }

    /**
     * Leaves the record that a long expired session leaves under the default prefix. Each test would otherwise wait 3 s
     * for a server that may have lost its data. A server that refuses the write, such as a replica, stays empty.
     */
    @Override
    public void afterFirstStart(int port) {
        int password = options.indexOf("--requirepass") + 1;
        String login = password == 0 ? "PING" : "AUTH \"" + options.get(password) + "\"";
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(PATIENCE_MILLIS);
            String commands = login + "\r\nHSET {locker}:server 0 \"0 0\"\r\nQUIT\r\n";
            socket.getOutputStream().write(commands.getBytes(StandardCharsets.UTF_8));
            socket.getInputStream().readAllBytes();
        } catch (IOException e) {
            // The first client waits.
        }
    }
}
