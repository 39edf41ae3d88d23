package io.locker.cli.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.cli.faults.CloudIsolation;
import io.locker.internal.tls.TlsOptions;
import io.locker.testkit.TestProcess;
import io.locker.testsupport.coldstart.ColdStartContract;
import io.locker.testsupport.server.DynaliteLaunchConfig;
import io.locker.testsupport.server.EtcdLaunchConfig;
import io.locker.testsupport.server.FaultProxy;
import io.locker.testsupport.server.H2LaunchConfig;
import io.locker.testsupport.server.KafkaLaunchConfig;
import io.locker.testsupport.server.KubernetesLaunchConfig;
import io.locker.testsupport.server.MariaDbLaunchConfig;
import io.locker.testsupport.server.MongoLaunchConfig;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.RabbitLaunchConfig;
import io.locker.testsupport.server.RedisLaunchConfig;
import io.locker.testsupport.server.TestCertificate;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import io.locker.testsupport.server.ZooKeeperLaunchConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The cold start of the library and of the command, in the one module that has all drivers. */
@Tag("slow")
final class SmallContainerTest {
    private static Path certificate;
    private static Path key;
    private static Path keyAndCertificate;

    @BeforeAll
    static void certify(@TempDir Path folder) throws IOException {
        TestCertificate made = TestCertificate.make(folder, "san=ip:127.0.0.1");
        certificate = made.certificate();
        key = made.key();
        keyAndCertificate =
                Files.writeString(folder.resolve("both.pem"), Files.readString(key) + Files.readString(certificate));
    }

    private static String trusting(String address) {
        return address + (address.contains("?") ? "&" : "?") + "ca=" + certificate;
    }

    abstract static class WithCommand extends ColdStartContract {
        /** Runs without the launcher's class cache, as in a container without a home directory. */
        @ParameterizedTest
        @MethodSource("addresses")
        final void theCommandGetsItsLockWithoutWaiting(String address) throws InterruptedException {
            assertSucceedsThrottled(run(address, ""));
        }

        /** The cache shortens the loading of Locker's own code, but not the first TLS handshake. */
        @ParameterizedTest
        @MethodSource("addresses")
        final void theCommandGetsItsLockWithItsCache(String address, @TempDir Path cache) throws InterruptedException {
            run(address, cache.toString()).run().requireSuccess();

            assertSucceedsThrottled(run(address, cache.toString()));
        }

        static TestProcess.Builder run(String address, String cache) {
            List<String> words = new ArrayList<>(Installation.shared().command());
            words.addAll(List.of(
                    "run", "--at", address, "--no-wait", UUID.randomUUID().toString(), "--", "true"));
            return TestProcess.command(words)
                    .environment(CloudIsolation::apply)
                    .environment("HOME", "")
                    .environment("XDG_CACHE_HOME", cache);
        }
    }

    @Nested
    final class OnFile extends WithCommand {
        @Override
        protected List<String> startServers(Path folder) {
            return List.of("file:" + folder);
        }
    }

    @Nested
    final class OnH2 extends WithCommand {
        @Override
        protected List<String> startServers(Path folder) {
            return List.of(start(new H2LaunchConfig()).url());
        }
    }

    @Nested
    final class OnPostgres extends WithCommand {
        @Override
        protected List<String> startServers(Path folder) throws IOException {
            TestServer server = start(PostgresLaunchConfig.PLAIN);
            Path data = server.directory().resolve("data");
            for (Path file : List.of(certificate, key)) {
                Path copy = Files.copy(file, data.resolve(file.getFileName()));
                Files.setPosixFilePermissions(copy, PosixFilePermissions.fromString("rw-------"));
                Files.setOwner(copy, Files.getOwner(data));
            }
            Files.writeString(data.resolve("postgresql.conf"), "ssl = on\n", StandardOpenOption.APPEND);
            server.kill();
            server.restart();
            return List.of(server.url() + "?sslmode=disable", trusting(server.url()));
        }
    }

    @Nested
    final class OnMariaDb extends WithCommand {
        @Override
        protected List<String> startServers(Path folder) {
            String url = start(new MariaDbLaunchConfig("--ssl-cert=" + certificate, "--ssl-key=" + key))
                    .url();
            return List.of(url + "?ssl-mode=DISABLED", trusting(url));
        }
    }

    @Nested
    final class OnRedis extends WithCommand {
        @Override
        protected List<String> startServers(Path folder) {
            String port = Integer.toString(TestServers.freePort());
            TestServer server = start(RedisLaunchConfig.PLAIN
                    .with("--tls-port", port, "--tls-auth-clients", "no")
                    .with("--tls-cert-file", certificate.toString(), "--tls-key-file", key.toString()));
            return List.of(server.url(), trusting("rediss://127.0.0.1:" + port));
        }

        @Test
        void theUsersLimitEndsTheAttemptsAtASilentServer() throws InterruptedException {
            TestServer server = start(RedisLaunchConfig.PLAIN);
            server.freeze();

            TestProcess.Result result =
                    runThrottled(run(server.url(), "").environment("LOCKER_SLOW_START_LIMIT", "3s"));

            assertThat(result.exitCode()).isNotZero();
            assertThat(result.output())
                    .containsOnlyOnce("This JVM starts slowly")
                    .contains("extraTime=3 s");
        }
    }

    @Nested
    final class OnEtcd extends WithCommand {
        @Override
        protected List<String> startServers(Path folder) {
            TestServer secure = start(EtcdLaunchConfig.PLAIN.with("--cert-file=" + certificate, "--key-file=" + key));
            return List.of(start(EtcdLaunchConfig.PLAIN).url(), trusting(secure.url()));
        }
    }

    @Nested
    final class OnZooKeeper extends WithCommand {
        @Override
        protected List<String> startServers(Path folder) {
            int port = TestServers.freePort();
            TestServer server = start(ZooKeeperLaunchConfig.PLAIN.with(
                    "secureClientPort=" + port,
                    "secureClientPortAddress=127.0.0.1",
                    "serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory",
                    "ssl.keyStore.location=" + keyAndCertificate,
                    "ssl.trustStore.location=" + keyAndCertificate));
            return List.of(server.url(), trusting("zookeepers://127.0.0.1:" + port + "?keyStore=" + keyAndCertificate));
        }
    }

    @Nested
    final class OnMongo extends WithCommand {
        @Override
        protected List<String> startServers(Path folder) {
            TestServer server = start(MongoLaunchConfig.PLAIN.with(
                    "--tlsMode=allowTLS",
                    "--tlsCertificateKeyFile=" + keyAndCertificate,
                    "--tlsCAFile=" + certificate,
                    "--tlsAllowConnectionsWithoutCertificates"));
            return List.of(server.url(), trusting(server.url()));
        }
    }

    @Nested
    final class OnDynamoDb extends WithCommand {
        @Override
        protected List<String> startServers(Path folder) {
            TestServer server = start(DynaliteLaunchConfig.PLAIN);
            FaultProxy secure = closeLater(FaultProxy.terminatingTls(
                    new TlsOptions(null, certificate, key).load().context(), server.port()));
            return List.of(
                    server.url(),
                    trusting(DynaliteLaunchConfig.PLAIN.url(secure.port()).replace("http:", "https:")));
        }
    }

    @Nested
    final class OnKubernetes extends WithCommand {
        @Override
        protected List<String> startServers(Path folder) {
            return List.of(start(KubernetesLaunchConfig.PLAIN).url());
        }
    }

    @Nested
    final class OnKafka extends WithCommand {
        @Override
        protected List<String> startServers(Path folder) {
            TestServer secure = start(KafkaLaunchConfig.PLAIN.with(
                    "security.inter.broker.protocol=SSL",
                    "ssl.keystore.type=PEM",
                    "ssl.keystore.location=" + keyAndCertificate,
                    "ssl.truststore.type=PEM",
                    "ssl.truststore.location=" + certificate));
            String topic = "/locker?replication=1";
            return List.of(
                    start(KafkaLaunchConfig.PLAIN).url() + topic,
                    secure.url() + topic + "&security.protocol=SSL&ssl.truststore.type=PEM&ssl.truststore.location="
                            + certificate);
        }
    }

    @Nested
    final class OnRabbit extends WithCommand {
        @Override
        protected List<String> startServers(Path folder) {
            int port = TestServers.freePort();
            TestServer server = start(RabbitLaunchConfig.PLAIN.with(
                    "listeners.ssl.1 = 127.0.0.1:" + port,
                    "ssl_options.certfile = " + certificate,
                    "ssl_options.keyfile = " + key,
                    "ssl_options.verify = verify_none",
                    "ssl_options.fail_if_no_peer_cert = false"));
            return List.of(server.url(), trusting("rabbitmqs://guest:guest@127.0.0.1:" + port + "/"));
        }
    }
}
