package io.locker.etcd;

import static io.locker.testsupport.Failures.REFUSED_LOGIN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockName;
import io.locker.memory.VirtualTime;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.StoreBackend;
import io.locker.spi.StoreSessions;
import io.locker.spi.TimeSource;
import io.locker.testkit.Await;
import io.locker.testkit.WakeRecorder;
import io.locker.testsupport.outage.NamedHost;
import io.locker.testsupport.server.EtcdLaunchConfig;
import io.locker.testsupport.server.FaultProxy;
import io.locker.testsupport.server.TestCertificate;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.CONCURRENT)
@Tag("ci")
final class EtcdSecurityTest {
    private static final String PASSWORD = "secret\"@";
    private static final long READ_WRITE = 2;

    private static void enableAuthentication(TestServer server) {
        enableAuthentication(server.url(), "app");
    }

    /** Creates root, and a user who may use the default prefix. */
    private static void enableAuthentication(String address, String name) {
        try (EtcdTestStore admin = new EtcdTestStore(address)) {
            for (String user : List.of("root", name)) {
                admin.administer("Auth/UserAdd", user, PASSWORD);
                admin.administer("Auth/RoleAdd", user);
                admin.administer("Auth/UserGrantRole", user, user);
            }
            admin.administer(
                    "Auth/RoleGrantPermission", name, EtcdTestStore.fields(READ_WRITE, "/locker/", "/locker0"));
            admin.administer("Auth/AuthEnable");
        }
    }

    @Test
    void aUserNeedsItsPasswordAndARoleForThePrefix(@TempDir Path folder) throws Exception {
        try (TestServer server = TestServers.own(EtcdLaunchConfig.PLAIN.with("--bcrypt-cost=4"))) {
            enableAuthentication(server);
            String address = as("app", server.url());

            EtcdTestStore.takeTurns(address);

            EtcdTestStore.assertNotPermitted(server.url(), "requires authentication")
                    .is(REFUSED_LOGIN);
            EtcdTestStore.assertNotPermitted(address.replace("%40", ""), "Authentication with etcd failed")
                    .is(REFUSED_LOGIN);
            EtcdTestStore.assertNotPermitted(address + "/elsewhere", "must have a role")
                    .isNot(REFUSED_LOGIN);
            Path padded = Files.writeString(folder.resolve("password"), "secret \n");
            EtcdTestStore.assertNotPermitted(address + "?passwordFile=" + padded, "trailing space");
        }
    }

    @Test
    void aUserLogsInThroughTheGateway() throws Exception {
        try (TestServer server = TestServers.own(EtcdLaunchConfig.PLAIN.with("--bcrypt-cost=4"));
                Http1OnlyProxy proxy = new Http1OnlyProxy(server.port())) {
            enableAuthentication(server);
            String address = as("app", proxy.address());

            EtcdTestStore.takeTurns(address);

            EtcdTestStore.assertNotPermitted(proxy.address(), "requires authentication");
            EtcdTestStore.assertNotPermitted(address.replace("%40", ""), "Authentication with etcd failed");
            EtcdTestStore.assertNotPermitted(address + "/elsewhere", "must have a role");
        }
    }

    @Test
    void aClientLogsInAgainWhenItsTokenIsNoLongerValid() {
        try (TestServer server = TestServers.own(EtcdLaunchConfig.PLAIN.with("--bcrypt-cost=4"))) {
            enableAuthentication(server);
            try (StoreBackend store = EtcdTestStore.open(as("app", server.url()), Await.SOON);
                    EtcdTestStore admin = new EtcdTestStore(as("root", server.url()))) {
                WakeRecorder woken = new WakeRecorder();
                store.sessions().open(new StoreSessions.NewSession("one", Duration.ofMinutes(5), "me"), woken);
                admin.administer("Auth/UserChangePassword", "app", PASSWORD);

                assertThat(store.post(new LockName("a"), List.of("claim"), Set.of("one"))
                                .inbox())
                        .hasSize(1);
                Await.until("the wake-up", () -> woken.count() > 0);
            }
        }
    }

    @Test
    void aClientAsksItsSupplierForEachLogin() {
        try (TestServer server = TestServers.own(EtcdLaunchConfig.PLAIN.with("--bcrypt-cost=4"))) {
            enableAuthentication(server);
            AtomicReference<String> password = new AtomicReference<>(PASSWORD);
            BackendUri uri = BackendUri.parse(server.url().replace("://", "://app@"));
            try (StoreBackend store = (StoreBackend) new EtcdBackendProvider()
                            .open(new OpenRequest(uri, Await.SOON, TimeSource.system(), password::get));
                    EtcdTestStore admin = new EtcdTestStore(as("root", server.url()))) {
                password.set("rotated");
                admin.administer("Auth/UserChangePassword", "app", "rotated");

                assertThat(store.read(new LockName("a")).document()).isNull();
            }
        }
    }

    @Test
    void aRefusedLoginIsNotRepeatedForEveryCall() {
        try (TestServer server = TestServers.own(EtcdLaunchConfig.PLAIN.with("--bcrypt-cost=4"));
                FaultProxy proxy = new FaultProxy(server.port())) {
            enableAuthentication(server);
            AtomicReference<String> password = new AtomicReference<>(PASSWORD);
            BackendUri uri = BackendUri.parse("etcd://app@127.0.0.1:" + proxy.port());
            try (StoreBackend store = (StoreBackend) new EtcdBackendProvider()
                            .open(new OpenRequest(uri, Await.SOON, new VirtualTime(), password::get));
                    EtcdTestStore admin = new EtcdTestStore(as("root", server.url()))) {
                admin.administer("Auth/UserChangePassword", "app", "rotated");
                assertThat(canRead(store)).isFalse();

                long before = proxy.bytes();
                for (int call = 0; call < 100; call++) {
                    assertThatThrownBy(() -> store.read(new LockName("a")))
                            .is(REFUSED_LOGIN)
                            .hasMessageStartingWith("Authentication with etcd failed");
                }
                assertThat(proxy.bytes() - before).as("bytes for 100 calls").isLessThan(500);

                password.set("rotated");
                assertThat(canRead(store)).isTrue();
            }
        }
    }

    @Test
    void aClientKeepsWorkingWhenAuthenticationIsDisabled() {
        try (TestServer server = TestServers.own(EtcdLaunchConfig.PLAIN.with("--bcrypt-cost=4"))) {
            enableAuthentication(server);
            try (StoreBackend store = EtcdTestStore.open(as("app", server.url()), Await.SOON);
                    EtcdTestStore admin = new EtcdTestStore(as("root", server.url()))) {
                admin.administer("Auth/AuthDisable");

                assertThat(store.read(new LockName("a")).document()).isNull();
            }
        }
    }

    /** The token names an index of the Raft log that the new cluster has not reached. */
    @Test
    void aClientLogsInAgainAtARecreatedCluster() {
        try (TestServer old = TestServers.own(EtcdLaunchConfig.PLAIN.with("--bcrypt-cost=4"));
                TestServer young = TestServers.own(EtcdLaunchConfig.PLAIN.with("--bcrypt-cost=4"));
                FaultProxy proxy = new FaultProxy(old.port())) {
            try (StoreBackend store = EtcdTestStore.open(old.url(), Await.SOON)) {
                IntStream.range(0, 50).forEach(i -> store.post(new LockName("a"), List.of("claim"), Set.of()));
            }
            enableAuthentication(old);
            enableAuthentication(young);
            String address = as("app", "etcd://127.0.0.1:" + proxy.port());
            try (StoreBackend store = EtcdTestStore.open(address, Duration.ofSeconds(3))) {
                proxy.leadTo(young.port());
                proxy.cut();

                Await.until("the client reads again", () -> canRead(store));
            }
        }
    }

    private static boolean canRead(StoreBackend store) {
        try {
            return store.read(new LockName("a")).inbox().isEmpty();
        } catch (BackendUnavailableException e) {
            return false;
        }
    }

    private static String as(String user, String address) {
        return address.replace("://", "://" + user + ":secret%22%40@");
    }

    @Test
    void withTlsBothSidesShowTheirCertificates(@TempDir Path folder) throws Exception {
        TestCertificate made = TestCertificate.make(folder, "san=ip:127.0.0.1");
        try (TestServer server = startWithTls(made)) {
            String ca = "ca=" + made.certificate();
            String identity = "cert=" + made.certificate() + "&key=" + made.key();
            String address = server.url() + "?" + ca + "&" + identity;

            EtcdTestStore.takeTurns(address);
            String wrongNameFirst = address.replace("://", "://localhost:" + server.port() + ",");
            EtcdTestStore.takeTurns(wrongNameFirst);

            EtcdTestStore.assertRefusedForGood(wrongNameFirst.replace(ca + "&", ""), "TLS handshake with etcd failed");
            EtcdTestStore.assertRefusedForGood(server.url() + "?" + identity, "TLS handshake with etcd failed");
            EtcdTestStore.assertRefusedForGood(
                    address.replace("127.0.0.1", "localhost"), "TLS handshake with etcd failed");
            String oneIsDown = server.url() + ",127.0.0.1:" + TestServers.freePort() + "?" + identity;
            assertThatThrownBy(() -> EtcdTestStore.open(oneIsDown, Duration.ofSeconds(4)))
                    .hasMessageContaining("TLS handshake with etcd failed");
            EtcdTestStore.assertRefusedForGood(address + ".none", "cannot be read");
            assertThatThrownBy(() -> EtcdTestStore.open(server.url() + "?" + ca, Duration.ofSeconds(1)))
                    .isInstanceOf(BackendUnavailableException.class);
        }
    }

    @Test
    void theUserComesFromTheCertificateUnlessTheAddressHasOne(@TempDir Path folder) throws Exception {
        TestCertificate files = TestCertificate.make(folder, "san=ip:127.0.0.1");
        String parameters = "?ca=" + files.certificate() + "&cert=" + files.certificate() + "&key=" + files.key();
        try (TestServer server = startWithTls(files)) {
            enableAuthentication(server.url() + parameters, "test");
            String elsewhere = server.url() + "/elsewhere" + parameters;

            EtcdTestStore.takeTurns(server.url() + parameters);

            EtcdTestStore.assertNotPermitted(elsewhere, "must have a role");
            EtcdTestStore.takeTurns(as("root", elsewhere));
        }
    }

    @Test
    void aRunningClientUsesRenewedCertificates(@TempDir Path folder) {
        TestCertificate files = TestCertificate.make(folder, "san=ip:127.0.0.1");
        String parameters = "?ca=" + files.certificate() + "&cert=" + files.certificate() + "&key=" + files.key();
        try (TestServer server = startWithTls(files);
                StoreBackend store = EtcdTestStore.open(server.url() + parameters, Await.SOON)) {
            server.kill();
            TestCertificate.make(folder, "san=ip:127.0.0.1");
            server.restart();

            Await.until("the client reads again", () -> canRead(store));
        }
    }

    private static TestServer startWithTls(TestCertificate files) {
        return TestServers.own(EtcdLaunchConfig.PLAIN.with(
                "--cert-file=" + files.certificate(),
                "--key-file=" + files.key(),
                "--client-cert-auth",
                "--bcrypt-cost=4",
                "--trusted-ca-file=" + files.certificate()));
    }

    @Test
    @Tag("slow")
    void tlsVerifiesTheHostNameAtEachOfItsAddresses(@TempDir Path folder) throws Exception {
        TestCertificate made = TestCertificate.make(folder, NamedHost.CERTIFIED);
        try (TestServer server = startWithTls(made)) {
            NamedHost.assertVerifiesName(
                    folder,
                    server.url() + "?ca=" + made.certificate() + "&cert=" + made.certificate() + "&key=" + made.key());
        }
    }
}
