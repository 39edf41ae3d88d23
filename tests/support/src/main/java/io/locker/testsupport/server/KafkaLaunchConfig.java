package io.locker.testsupport.server;

import io.locker.testkit.ChildJvm;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The launch configuration of a Kafka broker in a separate JVM. The broker comes from
 * {@code org.apache.kafka:kafka_2.13} on the class path, or from the class path in the variable
 * {@code LOCKER_TEST_KAFKA_CLASSPATH}, which may be of another version.
 *
 * <p>The first broker of a cluster is also its controller; others join it.
 *
 * @param options additional options, such as {@code broker.session.timeout.ms=2000}; later ones override earlier ones
 * @param first the directory of the broker to join; empty for the first
 * @param id the broker's number
 */
public record KafkaLaunchConfig(List<String> options, Optional<Path> first, int id) implements ServerLaunchConfig {
    /** One broker that is its own controller. */
    public static final KafkaLaunchConfig PLAIN = new KafkaLaunchConfig(List.of(), Optional.empty(), 1);

    private static final int PATIENCE_MILLIS = 1_000;
    private static final int METADATA = 3;
    private static final String LOOPBACK = "127.0.0.1";
    private static final String PROPERTIES = "server.properties";
    private static final String CLUSTER = "bG9ja2VyLXRlc3RzLS0tLQ";
    private static final String VOTERS = "controller.quorum.voters=";
    private static final String CLASS_PATH = "LOCKER_TEST_KAFKA_CLASSPATH";

    /**
     * Creates a configuration with a copy of the options.
     *
     * @param options additional options
     * @param first the directory of the broker to join; empty for the first
     * @param id the broker's number
     */
    public KafkaLaunchConfig {
        options = List.copyOf(options);
    }

    /**
     * Returns a copy with additional options.
     *
     * @param more the options, such as {@code log.segment.bytes=1048576}
     * @return the new configuration
     */
    public KafkaLaunchConfig with(String... more) {
        return new KafkaLaunchConfig(
                Stream.concat(options.stream(), Stream.of(more)).toList(), first, id);
    }

    /**
     * Returns a copy for a broker that joins an existing cluster.
     *
     * @param controller the first broker, which must be running
     * @param number the number of the new broker, at least 2
     * @return the new configuration
     */
    public KafkaLaunchConfig joining(TestServer controller, int number) {
        return new KafkaLaunchConfig(options, Optional.of(controller.directory()), number);
    }

    @Override
    public String name() {
        return "kafka";
    }

    @Override
    public List<String> programs() {
        return List.of();
    }

    /** Returns the Java launcher, if Kafka's classes are available. */
    @Override
    public Optional<Path> unpack() {
        return !broker().isEmpty()
                ? Optional.of(Path.of(System.getProperty("java.home"), "bin", "java"))
                : Optional.empty();
    }

    private static String classPath() {
        String given = System.getenv(CLASS_PATH);
        return given != null ? given : absolute(System.getProperty("java.class.path"));
    }

    /** The broker runs in a directory of its own. */
    private static String absolute(String classPath) {
        return Stream.of(classPath.split(File.pathSeparator, -1))
                .map(entry -> Path.of(entry).toAbsolutePath().toString())
                .collect(Collectors.joining(File.pathSeparator));
    }

    /** Where the broker's classes are; empty if there are none. */
    private static String broker() {
        URL main = KafkaLaunchConfig.class.getResource("/kafka/Kafka.class");
        return System.getenv(CLASS_PATH) != null ? classPath() : main == null ? "" : main.toString();
    }

    /** Returns a command that prints the version from the file name, which is faster than querying the broker. */
    @Override
    public List<String> version(Path program) {
        return List.of("echo", broker().replaceFirst("(?s).*/kafka_[0-9.]+-([0-9.]+)\\.jar.*", "$1"));
    }

    private static List<String> java(Path program, String main, String... arguments) {
        List<String> command = new ArrayList<>(List.of(program.toString(), "-Xms64m", "-Xmx256m"));
        command.addAll(ChildJvm.QUICK_START);
        command.addAll(List.of("-cp", classPath()));
        command.add(main);
        command.addAll(List.of(arguments));
        return command;
    }

    @Override
    public List<List<String>> prepare(ServerInstance instance) {
        String file = instance.directory().resolve(PROPERTIES).toString();
        try {
            List<String> lines = new ArrayList<>();
            properties(instance).forEach((key, value) -> lines.add(key + '=' + value));
            Files.write(Path.of(file), lines);
            if (first.isPresent()) {
                writeIdentity(Files.createDirectories(instance.directory().resolve("data")));
                return List.of();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return List.of(java(instance.program(), "kafka.tools.StorageTool", "format", "-t", CLUSTER, "-c", file));
    }

    /** What the tool for it would write into the directory of a broker that is no controller, in no time. */
    private void writeIdentity(Path data) throws IOException {
        Files.write(data.resolve("meta.properties"), List.of("version=1", "node.id=" + id, "cluster.id=" + CLUSTER));
    }

    private Map<String, String> properties(ServerInstance instance) throws IOException {
        Map<String, String> set = new LinkedHashMap<>();
        set.put("node.id", Integer.toString(id));
        set.put("log.dirs", instance.directory().resolve("data").toString());
        set.put("listeners", protocol() + "://" + LOOPBACK + ':' + instance.port());
        set.put("listener.security.protocol.map", protocol() + ':' + protocol() + ",CONTROLLER:PLAINTEXT");
        set.put("controller.listener.names", "CONTROLLER");
        set.put("group.initial.rebalance.delay.ms", "0");
        for (String topic : List.of("offsets.topic", "transaction.state.log")) {
            set.put(topic + ".num.partitions", "1");
            set.put(topic + ".replication.factor", "1");
        }
        set.put("transaction.state.log.min.isr", "1");
        set.put("process.roles", first.isEmpty() ? "broker,controller" : "broker");
        if (first.isEmpty()) {
            String controller = LOOPBACK + ':' + TestServers.freePort();
            set.put(VOTERS.substring(0, VOTERS.length() - 1), "1@" + controller);
            set.put("listeners", set.get("listeners") + ",CONTROLLER://" + controller);
        } else {
            set.put(VOTERS.substring(0, VOTERS.length() - 1), voters(first.get()));
        }
        options.forEach(
                option -> set.put(key(option), option.substring(key(option).length() + 1)));
        return set;
    }

    private static String key(String option) {
        return option.substring(0, option.indexOf('='));
    }

    /** How clients and brokers come to a broker: as the setting for brokers says. */
    private String protocol() {
        return options.stream()
                .filter(option -> key(option).equals("security.inter.broker.protocol"))
                .map(option -> option.substring(option.indexOf('=') + 1))
                .reduce("PLAINTEXT", (former, later) -> later);
    }

    private static String voters(Path controller) throws IOException {
        return Files.readAllLines(controller.resolve(PROPERTIES)).stream()
                .filter(line -> line.startsWith(VOTERS))
                .findFirst()
                .orElseThrow()
                .substring(VOTERS.length());
    }

    @Override
    public List<String> command(ServerInstance instance) {
        return java(
                instance.program(),
                "kafka.Kafka",
                instance.directory().resolve(PROPERTIES).toString());
    }

    /**
     * Returns whether the broker reports itself as a member of its cluster. A broker listens long before the controller
     * admits it.
     */
    @Override
    public boolean isReady(int port) {
        if (!protocol().equals("PLAINTEXT")) {
            return ServerLaunchConfig.super.isReady(port);
        }
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), PATIENCE_MILLIS);
            socket.setSoTimeout(PATIENCE_MILLIS);
            DataOutputStream out = new DataOutputStream(socket.getOutputStream());
            out.writeInt(14); // bytes that follow
            out.writeShort(METADATA);
            out.writeShort(1); // version of the request
            out.writeInt(1); // its number
            out.writeShort(-1); // from a client without a name
            out.writeInt(0); // about no topic
            out.flush();
            DataInputStream in = new DataInputStream(socket.getInputStream());
            in.skipNBytes(Integer.BYTES + Integer.BYTES); // length and number of the answer
            return isAmongBrokers(in);
        } catch (IOException notYet) {
            return false;
        }
    }

    private boolean isAmongBrokers(DataInputStream in) throws IOException {
        for (int left = in.readInt(); left > 0; left--) {
            if (in.readInt() == id) {
                return true;
            }
            in.skipNBytes(in.readShort() + Integer.BYTES); // host and port
            in.skipNBytes(Math.max(0, in.readShort())); // rack
        }
        return false;
    }

    @Override
    public Duration startsWithin() {
        return Duration.ofMinutes(3);
    }

    @Override
    public String url(int port) {
        return "kafka://" + LOOPBACK + ':' + port;
    }
}
