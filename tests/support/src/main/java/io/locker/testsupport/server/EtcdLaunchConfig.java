package io.locker.testsupport.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The launch configuration of an etcd member, with default settings except for its location.
 *
 * @param peerPorts the ports on which the members of a cluster reach each other; empty for a single server
 * @param index the index of this member
 * @param flags additional flags; with {@code --cert-file=}, clients connect over TLS
 */
public record EtcdLaunchConfig(List<Integer> peerPorts, int index, List<String> flags) implements ServerLaunchConfig {
    /** A single server that does not wait for the disk. */
    public static final EtcdLaunchConfig PLAIN = new EtcdLaunchConfig(List.of(), 0, List.of("--unsafe-no-fsync"));

    private static final int PATIENCE_MILLIS = 1_000;
    private static final Pattern LEADS = Pattern.compile("\"member_id\":\\s*\"([0-9]+)\".*\"leader\":\\s*\"\\1\"");

    /**
     * Returns the configurations of the members of a cluster.
     *
     * @param size the number of members
     * @return one configuration for each member
     */
    public static List<ServerLaunchConfig> cluster(int size) {
        List<Integer> ports = Stream.generate(Ports::free).limit(size).toList();
        return IntStream.range(0, size)
                .<ServerLaunchConfig>mapToObj(i -> new EtcdLaunchConfig(ports, i, List.of()))
                .toList();
    }

    /**
     * Returns a copy with additional flags.
     *
     * @param more the flags, as on etcd's command line
     * @return the new configuration
     */
    public EtcdLaunchConfig with(String... more) {
        return new EtcdLaunchConfig(
                peerPorts, index, Stream.concat(flags.stream(), Stream.of(more)).toList());
    }

    @Override
    public String name() {
        return "etcd";
    }

    @Override
    public List<String> programs() {
        return List.of("etcd", "/usr/bin/etcd", "/usr/local/bin/etcd");
    }

    @Override
    public List<String> command(ServerInstance instance) {
        String client = (hasTls() ? "https" : "http") + "://127.0.0.1:" + instance.port();
        List<String> peers = (peerPorts.isEmpty() ? List.of(Ports.free()) : peerPorts)
                .stream().map(port -> "http://127.0.0.1:" + port).toList();
        List<String> command = new ArrayList<>(List.of(
                instance.program().toString(),
                "--name=node-" + index,
                "--data-dir=" + instance.directory().resolve("data"),
                "--listen-client-urls=" + client,
                "--advertise-client-urls=" + client,
                "--listen-peer-urls=" + peers.get(index),
                "--initial-advertise-peer-urls=" + peers.get(index),
                "--initial-cluster="
                        + IntStream.range(0, peers.size())
                                .mapToObj(i -> "node-" + i + "=" + peers.get(i))
                                .collect(Collectors.joining(","))));
        command.addAll(flags);
        return command;
    }

    private boolean hasTls() {
        return flags.stream().anyMatch(flag -> flag.startsWith("--cert-file="));
    }

    @Override
    public String url(int port) {
        return (hasTls() ? "etcds" : "etcd") + "://127.0.0.1:" + port;
    }

    /**
     * Returns whether the member is ready; a cluster member only needs to listen, because it cannot serve until the
     * others have started.
     */
    @Override
    public boolean isReady(int port) {
        return (peerPorts.size() > 1 || hasTls()) ? ServerLaunchConfig.super.isReady(port) : leads(port);
    }

    /**
     * Returns whether the member at the given port is the leader.
     *
     * @param port the server's client port, without TLS
     * @return true if so; false if not, or if the server does not respond
     */
    public static boolean leads(int port) {
        try {
            URI status = URI.create("http://127.0.0.1:" + port + "/v3/maintenance/status");
            HttpURLConnection asking = (HttpURLConnection) status.toURL().openConnection();
            asking.setConnectTimeout(PATIENCE_MILLIS);
            asking.setReadTimeout(PATIENCE_MILLIS);
            asking.setDoOutput(true);
            asking.getOutputStream().write("{}".getBytes(UTF_8));
            return LEADS.matcher(new String(asking.getInputStream().readAllBytes(), UTF_8))
                    .find();
        } catch (IOException notYet) {
            return false;
        }
    }
}
