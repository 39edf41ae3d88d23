package io.locker.benchmarks.peers;

import io.locker.benchmarks.cluster.ComparedService;
import io.locker.benchmarks.lab.Settings;
import io.locker.benchmarks.peers.ComparedLibrary.Store;
import io.locker.testkit.TestProcess;
import io.locker.testkit.server.MariaDbLaunchConfig;
import io.locker.testkit.server.PostgresLaunchConfig;
import io.locker.testkit.server.RedisLaunchConfig;
import io.locker.testkit.server.TestServer;
import io.locker.testkit.server.TestServers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** The servers that all contestants share: given by address, or started for this run on the loopback address. */
final class Servers implements AutoCloseable {
    /** ZooKeeper would delete the nodes that Curator leaves behind during the rounds of other libraries. */
    private static final List<String> NO_CLEAN_UP = List.of("-Dznode.container.checkIntervalMs=" + Integer.MAX_VALUE);

    private static final Pattern VERSION = Pattern.compile("[0-9]+(\\.[0-9]+)+");

    private final Settings settings;
    private final boolean everyWrite;
    private final Map<Store, String> addresses = new EnumMap<>(Store.class);
    private final Map<Store, TestServer> started = new EnumMap<>(Store.class);

    Servers(Settings settings) {
        this.settings = settings;
        everyWrite = settings.text("fsync", "postgresql").equals("both");
        settings.text("redis", "");
        settings.text("postgresql", "");
        settings.text("mysql", "");
    }

    /** Returns the address of a server, which is started if it is needed for the first time. */
    String address(Store store) {
        return addresses.computeIfAbsent(store, this::find);
    }

    private String find(Store store) {
        String given = settings.text(store.title(), "");
        String address = given.isEmpty() ? start(store) : given;
        if (store == Store.POSTGRESQL || store == Store.MYSQL) {
            try {
                SpringJdbcLocks.prepare(address);
            } catch (SQLException e) {
                throw new IllegalStateException("Failed to create a peer's table.", e);
            }
        }
        return address;
    }

    private String start(Store store) {
        TestServer server = switch (store) {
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
            case LOCKER -> ComparedService.LOCKER.start(1, List.of()).leader().server();
        };
        started.put(store, server);
        String address = store == Store.MYSQL ? newDatabase(server.url()) : server.url();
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
    String describe(Store store) {
        if (!started.containsKey(store)) {
            return store.title() + " at a given address";
        }
        String name = store == Store.MYSQL ? "mariadb" : store.title();
        String version = TestServers.table().stream()
                .filter(line -> store != Store.LOCKER && line.strip().startsWith(name))
                .flatMap(line -> VERSION.matcher(line).results())
                .map(found -> " " + found.group())
                .findFirst()
                .orElse("");
        return name + version + (store == Store.REDIS && everyWrite ? " with `--fsync=both`" : "");
    }

    /** Returns the processes of a server, or none if it was given by address. */
    List<Long> pids(Store store) {
        TestServer server = started.get(store);
        return server == null ? List.of() : server.pids();
    }

    /** Counts what a server keeps. */
    long kept(Store store) throws Exception {
        String address = address(store);
        return store != Store.REDIS ? SqlConnections.rows(address) : keys(URI.create(address));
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

    @Override
    public void close() {
        started.values().forEach(TestServer::close);
    }
}
