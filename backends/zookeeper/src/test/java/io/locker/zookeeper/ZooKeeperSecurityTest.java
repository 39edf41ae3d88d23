package io.locker.zookeeper;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.AcquireOptions;
import io.locker.testkit.Await;
import io.locker.testsupport.outage.NamedHost;
import io.locker.testsupport.server.TestCertificate;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import io.locker.testsupport.server.ZooKeeperLaunchConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import javax.security.auth.login.Configuration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.CONCURRENT)
@Tag("ci")
final class ZooKeeperSecurityTest {
    private static final String JAAS = "java.security.auth.login.config";

    @Test
    void onlyTheUserWhoCreatedTheRootHasAccess(@TempDir Path folder) throws Exception {
        String address = TestServers.shared(ZooKeeperLaunchConfig.PLAIN).url() + "/" + UUID.randomUUID();

        ZooKeeperTestStore.takeTurns(address.replace("://", "://app:secret@"));
        Path file = Files.writeString(folder.resolve("password"), "secret\n");
        Locker.open(
                        address.replace("://", "://app@") + "?passwordFile=" + file,
                        LockerOptions.defaults().withRequestTimeout(Await.SOON))
                .close();

        ZooKeeperTestStore.assertNotPermitted(address.replace("://", "://app:not-secret@"), "denies access");
        ZooKeeperTestStore.assertNotPermitted(address, "denies access");
        ZooKeeperTestStore.assertNotPermitted(address + "-new?acl=creator", "is not authenticated");
    }

    @Test
    void aRootCreatedWithAByteOrderMarkStaysUsable(@TempDir Path folder) throws Exception {
        String address = TestServers.shared(ZooKeeperLaunchConfig.PLAIN).url() + "/" + UUID.randomUUID();
        ZooKeeperTestStore.takeTurns(address.replace("://", "://app:%EF%BB%BFsecret@"));
        Path file = Files.writeString(folder.resolve("password"), "\ufeffsecret\r\n");

        ZooKeeperTestStore.takeTurns(address.replace("://", "://app@") + "?passwordFile=" + file);
    }

    @Test
    @Tag("slow")
    void aClientLogsInWithSasl(@TempDir Path folder) throws Exception {
        Path jaas = Files.writeString(folder.resolve("jaas.conf"), """
            Server { MODULE required user_app="secret"; };
            Right { MODULE required username="app" password="secret"; };
            Wrong { MODULE required username="app" password="other"; };
            """.replace(
                        "MODULE", "org.apache.zookeeper.server.auth.DigestLoginModule"));
        List<String> settings = List.of(
                "authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider", "fips-mode=false");
        System.setProperty(JAAS, jaas.toString());
        System.setProperty("zookeeper.fips-mode", "false");
        Configuration.getConfiguration().refresh();
        try (TestServer server =
                TestServers.own(new ZooKeeperLaunchConfig(settings, 1, List.of("-D" + JAAS + "=" + jaas)))) {
            ZooKeeperTestStore.takeTurns(server.url() + "?sasl=Right");

            ZooKeeperTestStore.assertNotPermitted(server.url(), "denies access");
            ZooKeeperTestStore.assertNotPermitted(server.url() + "?sasl=Wrong", "login to ZooKeeper failed");
            ZooKeeperTestStore.assertNotPermitted(server.url() + "?sasl=Missing", "login to ZooKeeper failed");
        } finally {
            System.clearProperty(JAAS);
            System.clearProperty("zookeeper.fips-mode");
        }
    }

    @Test
    @Tag("slow")
    void bothSidesPresentCertificatesThatCanBeRenewed(@TempDir Path folder) throws Exception {
        TestCertificate made = TestCertificate.make(folder, NamedHost.CERTIFIED);
        Path both = Files.writeString(
                folder.resolve("both.pem"), Files.readString(made.key()) + Files.readString(made.certificate()));
        int port = TestServers.freePort();
        TestServer server = TestServers.own(ZooKeeperLaunchConfig.PLAIN.with(
                "secureClientPort=" + port,
                "secureClientPortAddress=127.0.0.1",
                "serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory",
                "ssl.keyStore.location=" + both,
                "ssl.trustStore.location=" + both));
        try (server) {
            String address = "zookeepers://127.0.0.1:" + port;
            ZooKeeperTestStore.takeTurns(address + "?ca=" + made.certificate() + "&keyStore=" + both);
            Path marked =
                    Files.writeString(folder.resolve("marked.pem"), "\ufeff" + Files.readString(made.certificate()));
            ZooKeeperTestStore.takeTurns(address + "?ca=" + marked + "&keyStore=" + both);

            for (String incomplete : List.of("?ca=" + made.certificate(), "?keyStore=" + both)) {
                assertThatThrownBy(() -> ZooKeeperTestStore.open(address + incomplete, Duration.ofSeconds(3)))
                        .hasMessageContaining("certificate");
            }
            ZooKeeperTestStore.assertRefusedForGood(address + "?ca=" + folder.resolve("none"), "cannot be read");

            String files = "?ca=" + made.certificate() + "&cert=" + made.certificate() + "&key=" + made.key();
            NamedHost.assertVerifiesName(folder, address + files);
            try (Locker running = Locker.open(address + files)) {
                running.lock("before")
                        .acquire(AcquireOptions.within(Await.SOON))
                        .close();
                server.kill();
                TestCertificate renewed = TestCertificate.make(folder, "san=ip:127.0.0.1");
                Files.writeString(both, Files.readString(renewed.key()) + Files.readString(renewed.certificate()));
                server.restart();
                running.lock("after").acquire(AcquireOptions.within(Await.SOON)).close();
            }
        }
    }
}
