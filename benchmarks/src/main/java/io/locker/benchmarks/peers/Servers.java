package io.locker.benchmarks.peers;

import io.locker.benchmarks.clients.Backend;
import io.locker.benchmarks.clients.ShedLockLocks;
import io.locker.benchmarks.clients.SpringJdbcLocks;
import io.locker.benchmarks.clients.SqlConnections;
import io.locker.benchmarks.cluster.Cluster;
import io.locker.benchmarks.cluster.ComparedService;
import io.locker.benchmarks.lab.DelayProxy;
import io.locker.benchmarks.lab.Settings;
import io.locker.testkit.TestProcess;
import io.locker.testsupport.server.DynaliteLaunchConfig;
import io.locker.testsupport.server.H2LaunchConfig;
import io.locker.testsupport.server.KafkaLaunchConfig;
import io.locker.testsupport.server.KubernetesLaunchConfig;
import io.locker.testsupport.server.MariaDbLaunchConfig;
import io.locker.testsupport.server.MongoLaunchConfig;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.RabbitLaunchConfig;
import io.locker.testsupport.server.RedisLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The servers that the competitors share: given by address, or started for this run on the loopback address. */
public final class Servers implements AutoCloseable {
    /** ZooKeeper would delete the nodes that Curator leaves behind during the rounds of other libraries. */
    private static final List<String> NO_CLEAN_UP = List.of("-Dznode.container.checkIntervalMs=" + Integer.MAX_VALUE);

    private static final Pattern VERSION = Pattern.compile("[0-9]+(\\.[0-9]+)+");

    private static final Pattern HOST_AND_PORT = Pattern.compile("([\\w.-]+|\\[[^]]+]):([0-9]+)(?=[/?&]|$)");

    private final Settings settings;
    private final List<String> lockerOptions;
    private final boolean everyWrite;
    private final Map<Backend, String> addresses = new EnumMap<>(Backend.class);
    private final Map<Backend, TestServer> started = new EnumMap<>(Backend.class);
    private String httpUrl = "";

    public Servers(Settings settings) {
        this(settings, List.of());
    }

    /** Takes options for the JVM of Locker's server. */
    Servers(Settings settings, List<String> lockerOptions) {
        this.lockerOptions = lockerOptions;
        this.settings = settings;
        everyWrite = settings.text("fsync", "postgresql").equals("both");
        settings.text("redis", "");
        settings.text("postgresql", "");
        settings.text("mysql", "");
    }

    /** Returns further servers with the same settings. None is started yet. */
    public Servers another() {
        return new Servers(settings, lockerOptions);
    }

    /** Returns the address of a server, which is started if it is needed for the first time. */
    public String address(Backend backend) {
        return addresses.computeIfAbsent(backend, this::find);
    }

    /** A proxy, and the address of a server through it. */
    public record Proxied(DelayProxy proxy, String address) {}

    /** Starts a proxy in front of a server. The caller closes it. */
    public Proxied behindProxy(Backend backend, Duration delay) throws IOException {
        return behindProxy(address(backend), backend, delay);
    }

    /** Starts a proxy in front of the HTTP API of Locker's server. The caller closes it. */
    public Proxied httpBehindProxy(Duration delay) throws IOException {
        String _ = address(Backend.LOCKER);
        return behindProxy(httpUrl, Backend.LOCKER, delay);
    }

    private static Proxied behindProxy(String direct, Backend backend, Duration delay) throws IOException {
        Matcher server = HOST_AND_PORT.matcher(direct);
        if (!server.find()) {
            throw new IllegalArgumentException("A proxy needs an address with a host and a port.");
        }
        DelayProxy proxy = new DelayProxy(
                new InetSocketAddress(server.group(1), Integer.parseInt(server.group(2))), delay, backend.protocol());
        String near = InetAddress.getLoopbackAddress().getHostAddress() + ":" + proxy.port();
        return new Proxied(proxy, direct.replace(server.group(), near));
    }

    private String find(Backend backend) {
        String given = settings.text(backend.title(), "");
        String address = given.isEmpty() ? start(backend) : given;
        if (backend == Backend.POSTGRESQL || backend == Backend.MYSQL || backend == Backend.H2) {
            try {
                SpringJdbcLocks.prepare(address);
            } catch (SQLException e) {
                throw new IllegalStateException("Failed to create a peer's table.", e);
            }
        } else if (backend == Backend.DYNAMODB) {
            ShedLockLocks.OnDynalite.prepare(address);
        }
        return address;
    }

    private String start(Backend backend) {
        TestServer server = switch (backend) {
            case REDIS ->
                TestServers.own(
                        everyWrite
                                ? RedisLaunchConfig.PLAIN.with("--appendonly", "yes", "--appendfsync", "always")
                                : RedisLaunchConfig.PLAIN);
            case POSTGRESQL -> TestServers.own(PostgresLaunchConfig.PLAIN.with("fsync=on"));
            case MYSQL ->
                TestServers.own(new MariaDbLaunchConfig("--innodb-flush-log-at-trx-commit=1", "--max-connections=500"));
            case ETCD -> ComparedService.ETCD.start(1, List.of()).leader().server();
            case ZOOKEEPER ->
                ComparedService.ZOOKEEPER.start(1, NO_CLEAN_UP).leader().server();
            case LOCKER -> {
                Cluster cluster = ComparedService.LOCKER.start(1, lockerOptions);
                httpUrl = cluster.httpUrls().get(0);
                yield cluster.leader().server();
            }
            case KAFKA -> TestServers.own(KafkaLaunchConfig.PLAIN);
            case RABBITMQ -> TestServers.own(RabbitLaunchConfig.PLAIN);
            case H2 -> TestServers.own(new H2LaunchConfig());
            case KUBERNETES -> TestServers.own(KubernetesLaunchConfig.PLAIN);
            case MONGODB -> TestServers.own(MongoLaunchConfig.PLAIN);
            case DYNAMODB -> TestServers.own(DynaliteLaunchConfig.PLAIN);
            case FILE -> throw new IllegalArgumentException("This backend has no server. backend=file");
        };
        started.put(backend, server);
        String address = switch (backend) {
            case MYSQL -> newDatabase(server.url());
            case KAFKA -> server.url() + "/locker?replication=1&partitions=1";
            // A driver that discovers the replica set would bypass a proxy.
            case MONGODB -> server.url() + "/locker?directConnection=true";
            default -> server.url();
        };
        awaitDisk();
        return address;
    }

    /** The server's own database has rows that would count as leftovers. */
    private static String newDatabase(String address) {
        try (Connection connection = SqlConnections.connect(address);
                Statement statement = connection.createStatement()) {
            statement.execute("create database peers");
            return address.substring(0, address.lastIndexOf('/')) + "/peers";
        } catch (SQLException e) {
            throw new IllegalStateException("Failed to create the database.", e);
        }
    }

    /** The files of a new server are still on their way to the disk, and would hold up whoever commits first. */
    private static void awaitDisk() {
        TestProcess.command("sync").run().requireSuccess();
    }

    /** Says what the servers are. */
    String describe() {
        String redis = everyWrite ? "forces every write to its disk" : "writes nothing to a disk";
        return "Servers started here: a database forces every commit to its disk, Redis " + redis + ". "
                + TestServers.table().stream()
                        .map(line -> line.replaceAll(" +", " "))
                        .toList();
    }

    /** Returns the name and version of one server. */
    String describe(Backend backend) {
        if (!started.containsKey(backend)) {
            return backend.title() + " at a given address";
        }
        String name = backend == Backend.MYSQL ? "mariadb" : backend == Backend.DYNAMODB ? "dynalite" : backend.title();
        String version = TestServers.table().stream()
                .filter(line -> backend != Backend.LOCKER && line.strip().startsWith(name))
                .flatMap(line -> VERSION.matcher(line).results())
                .map(found -> " " + found.group())
                .findFirst()
                .orElse("");
        return name + version + (backend == Backend.REDIS && everyWrite ? " with `--fsync=both`" : "");
    }

    /** Returns the processes of a server, or none if it was given by address. */
    List<Long> pids(Backend backend) {
        TestServer server = started.get(backend);
        return server == null ? List.of() : server.pids();
    }

    /** Counts what a server keeps. */
    long kept(Backend backend) throws Exception {
        String address = address(backend);
        return backend != Backend.REDIS ? SqlConnections.rows(address) : keys(URI.create(address));
    }

    private static long keys(URI redis) {
        try (Socket socket = new Socket(redis.getHost(), redis.getPort())) {
            socket.getOutputStream().write("DBSIZE\r\nQUIT\r\n".getBytes(StandardCharsets.US_ASCII));
            String answer = new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
            return Long.parseLong(answer.substring(1, answer.indexOf('\r')));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Stops the servers. The next call of {@link #address} starts a new one. */
    @Override
    public void close() {
        started.values().forEach(TestServer::close);
        started.clear();
        addresses.clear();
    }
}
