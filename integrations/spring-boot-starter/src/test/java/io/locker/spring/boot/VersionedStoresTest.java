package io.locker.spring.boot;

import static io.locker.api.AcquireOptions.within;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.DistributedLock;
import io.locker.api.Hold;
import io.locker.spring.Locked;
import io.locker.testkit.Await;
import io.locker.testsupport.server.DynaliteLaunchConfig;
import io.locker.testsupport.server.FaultProxy;
import io.locker.testsupport.server.H2LaunchConfig;
import io.locker.testsupport.server.KubernetesLaunchConfig;
import io.locker.testsupport.server.MongoLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;

/** The starter on each versioned store, whether its server is up or down when the application starts. */
@Tag("ci")
class VersionedStoresTest {
    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(LockerAutoConfiguration.class))
            .withBean(Job.class);

    public static class Job {
        @Locked("versioned")
        public boolean whileLocked(BooleanSupplier check) {
            return check.getAsBoolean();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"jdbc", "mongodb", "dynamodb", "kubernetes"})
    @Tag("slow")
    void aLockedMethodExcludesAnotherClient(String store) {
        TestServer server = server(store);
        runner.withPropertyValues("locker.at=" + server.url(), "locker.request-timeout=30s")
                .run(context -> {
                    assertExcludes(context, server.url());
                    context.stop();
                    context.start();
                    assertExcludes(context, server.url());
                });
    }

    @ParameterizedTest
    @ValueSource(strings = {"jdbc", "mongodb", "dynamodb", "kubernetes"})
    @Tag("slow")
    void theApplicationStartsWhileTheStoreIsDown(String store) {
        TestServer server = server(store);
        int port = TestServers.freePort();
        String address = server.url().replace(":" + server.port(), ":" + port);
        assertStartsAndRecovers(runner.withPropertyValues("locker.at=" + address), port, server);
    }

    @Test
    void theApplicationStartsWhileItsOwnMongoIsDown() {
        TestServer server = server("mongodb");
        int port = TestServers.freePort();
        assertStartsAndRecovers(
                runner.withBean(MongoClient.class, () -> MongoClients.create("mongodb://127.0.0.1:" + port))
                        .withPropertyValues("locker.use=mongo", "locker.options.database=locker"),
                port,
                server);
    }

    /** Starts an application that uses a closed port, and then forwards that port to the server. */
    private static void assertStartsAndRecovers(ApplicationContextRunner application, int port, TestServer server) {
        application
                .withPropertyValues("locker.fail-fast=false", "locker.request-timeout=3s")
                .run(context -> {
                    DistributedLock lock = context.getBean(Locker.class).lock("recovered");
                    assertThatThrownBy(lock::inspect).isInstanceOf(BackendUnavailableException.class);
                    try (FaultProxy proxy = new FaultProxy(
                            new InetSocketAddress(InetAddress.getLoopbackAddress(), port), server.port())) {
                        try (Hold hold = lock.acquire(within(Await.EVENTUALLY))) {
                            assertThat(hold.token().value()).isPositive();
                        }
                        assertThat(proxy.connections()).isPositive();
                        assertExcludes(context, server.url());
                        context.close();
                    }
                });
    }

    private static void assertExcludes(ApplicationContext context, String address) {
        try (Locker other = Locker.open(address, LockerOptions.defaults().withRequestTimeout(Await.SOON))) {
            DistributedLock lock = other.lock("versioned");
            assertThat(context.getBean(Job.class)
                            .whileLocked(() -> lock.tryAcquire().isEmpty()))
                    .isTrue();
            Await.until("the lock is free", () -> lock.inspect().isFree());
        }
    }

    private static TestServer server(String store) {
        return TestServers.shared(
                switch (store) {
                    case "jdbc" -> new H2LaunchConfig();
                    case "mongodb" -> MongoLaunchConfig.STANDALONE;
                    case "dynamodb" -> DynaliteLaunchConfig.PLAIN;
                    default -> KubernetesLaunchConfig.PLAIN;
                });
    }
}
