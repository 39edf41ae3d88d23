package io.locker.cli.faults;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.rabbitmq.client.ConnectionFactory;
import io.locker.testsupport.server.DynaliteLaunchConfig;
import io.locker.testsupport.server.EtcdLaunchConfig;
import io.locker.testsupport.server.H2LaunchConfig;
import io.locker.testsupport.server.KafkaLaunchConfig;
import io.locker.testsupport.server.KubernetesLaunchConfig;
import io.locker.testsupport.server.MariaDbLaunchConfig;
import io.locker.testsupport.server.MongoLaunchConfig;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.RabbitLaunchConfig;
import io.locker.testsupport.server.RedisLaunchConfig;
import io.locker.testsupport.server.ServerLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import io.locker.testsupport.server.ZooKeeperLaunchConfig;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Base64;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.zookeeper.ZooKeeper;

/**
 * An address on a shared server at which Locker has not been used.
 *
 * @param exists asks the server, without Locker's code, whether anything exists at the address
 */
record UnusedPlace(String address, Callable<Boolean> exists) {
    private static final AtomicInteger NUMBERS = new AtomicInteger();
    private static final int TIMEOUT_MILLIS = 60_000;

    static String newName() {
        return "locker_unused_" + ProcessHandle.current().pid() + "_" + NUMBERS.incrementAndGet() + "_x";
    }

    static UnusedPlace on(String backend, Path folder) throws SQLException {
        String name = newName();
        return switch (backend) {
            case "file" -> new UnusedPlace("file:" + folder.resolve(name), () -> Files.exists(folder.resolve(name)));
            case "postgresql" -> postgres(url(PostgresLaunchConfig.PLAIN), name);
            case "mysql" -> mysql(url(new MariaDbLaunchConfig()), name);
            case "mysql-database" -> mysqlDatabase(url(new MariaDbLaunchConfig()), name);
            case "redis" -> redis(url(RedisLaunchConfig.PLAIN), name);
            case "etcd" -> etcd(url(EtcdLaunchConfig.PLAIN), name);
            case "zookeeper" -> zooKeeper(url(ZooKeeperLaunchConfig.PLAIN), name);
            case "kafka" -> kafka(url(KafkaLaunchConfig.PLAIN), name);
            case "rabbitmq" -> rabbit(url(RabbitLaunchConfig.PLAIN), name);
            case "h2" -> h2(url(new H2LaunchConfig()), name);
            case "h2-file" -> new UnusedPlace("jdbc:h2:" + folder.resolve(name), () -> !isEmpty(folder));
            case "mongodb" -> mongo(url(MongoLaunchConfig.PLAIN), name);
            case "kubernetes" -> kubernetes(TestServers.shared(KubernetesLaunchConfig.PLAIN), name.replace('_', '-'));
            case "dynamodb" -> dynamo(TestServers.shared(DynaliteLaunchConfig.PLAIN), name);
            default -> throw new IllegalArgumentException("The backend is unknown. backend=" + backend);
        };
    }

    private static String url(ServerLaunchConfig kind) {
        return TestServers.shared(kind).url();
    }

    private static UnusedPlace postgres(String url, String name) {
        return new UnusedPlace(
                url + "?schema=" + name,
                () -> Sql.run(url, "select 1 from pg_namespace where nspname = '" + name + "'"));
    }

    private static UnusedPlace mysql(String url, String name) {
        return new UnusedPlace(
                url + "?prefix=" + name,
                () -> Sql.run(url, "show tables like '" + name + "%'")
                        || Sql.run(url, "show procedure status like '" + name + "%'"));
    }

    private static UnusedPlace mysqlDatabase(String url, String name) {
        return new UnusedPlace(
                Sql.withDatabase(url, name) + "?createDatabaseIfNotExist=true",
                () -> Sql.run(url, "show databases like '" + name + "'"));
    }

    private static boolean isEmpty(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.findAny().isEmpty();
        }
    }

    private static UnusedPlace h2(String url, String name) throws SQLException {
        DriverManager.getConnection(url).close(); // Creates the database.
        return new UnusedPlace(url + ";locker.prefix=" + name, () -> {
            try (Connection connection = DriverManager.getConnection(url);
                    ResultSet tables =
                            connection.getMetaData().getTables(null, null, name.toUpperCase(Locale.ROOT) + "%", null)) {
                return tables.next();
            }
        });
    }

    private static UnusedPlace mongo(String url, String name) {
        return new UnusedPlace(url + "/" + name, () -> {
            try (MongoClient client = MongoClients.create(url)) {
                return client.getDatabase(name).listCollectionNames().first() != null;
            }
        });
    }

    private static UnusedPlace kubernetes(TestServer server, String name) {
        String leases = "/apis/coordination.k8s.io/v1/namespaces/" + KubernetesLaunchConfig.NAMESPACE + "/leases";
        return new UnusedPlace(
                server.url() + "&prefix=" + name,
                () -> KubernetesLaunchConfig.administer(server.port(), "GET", leases, "")
                        .body()
                        .contains(name));
    }

    private static UnusedPlace dynamo(TestServer server, String name) {
        return new UnusedPlace(
                DynaliteLaunchConfig.address(server.port(), DynaliteLaunchConfig.TABLE + "/" + name),
                () -> DynaliteLaunchConfig.scan(server.port()).contains(name));
    }

    private static UnusedPlace redis(String url, String name) {
        return new UnusedPlace(url + "?prefix=" + name, () -> {
            try (Socket socket =
                    new Socket(URI.create(url).getHost(), URI.create(url).getPort())) {
                socket.getOutputStream().write(("KEYS *" + name + "*\r\n").getBytes(UTF_8));
                return !new String(socket.getInputStream().readNBytes(2), UTF_8).equals("*0");
            }
        });
    }

    private static UnusedPlace etcd(String url, String name) {
        Base64.Encoder base64 = Base64.getEncoder();
        String range = "{\"key\":\"" + base64.encodeToString(("/" + name).getBytes(UTF_8)) + "\",\"range_end\":\""
                + base64.encodeToString(("/" + name + "~").getBytes(UTF_8)) + "\"}";
        return new UnusedPlace(
                url + "/" + name, () -> askEtcd(url, "kv/range", range).contains("kvs"));
    }

    /** Sends a request to etcd's JSON gateway, and returns the response. */
    static String askEtcd(String url, String path, String json) {
        try {
            URLConnection request = URI.create(url.replace("etcd:", "http:") + "/v3/" + path)
                    .toURL()
                    .openConnection();
            request.setDoOutput(true);
            request.getOutputStream().write(json.getBytes(UTF_8));
            try (InputStream response = request.getInputStream()) {
                return new String(response.readAllBytes(), UTF_8);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static UnusedPlace zooKeeper(String url, String name) {
        return new UnusedPlace(url + "/" + name, () -> {
            ZooKeeper client = new ZooKeeper(URI.create(url).getAuthority(), TIMEOUT_MILLIS, event -> {});
            try {
                return client.exists("/" + name, false) != null;
            } finally {
                client.close();
            }
        });
    }

    private static UnusedPlace kafka(String url, String name) {
        return new UnusedPlace(url + "/" + name + "?replication=1&partitions=1", () -> {
            try (Admin admin =
                    Admin.create(Map.of("bootstrap.servers", URI.create(url).getAuthority()))) {
                return admin.listTopics().names().get().stream().anyMatch(topic -> topic.startsWith(name));
            }
        });
    }

    private static UnusedPlace rabbit(String url, String name) {
        return new UnusedPlace(url + "?stream=" + name, () -> {
            ConnectionFactory factory = new ConnectionFactory();
            factory.setHost(URI.create(url).getHost());
            factory.setPort(URI.create(url).getPort());
            try (var connection = factory.newConnection()) {
                try {
                    connection.createChannel().queueDeclarePassive(name);
                    return true;
                } catch (IOException notFound) {
                    return false;
                }
            }
        });
    }
}
