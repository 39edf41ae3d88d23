package io.locker.server.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.AcquireOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.Hold;
import io.locker.api.Release;
import io.locker.remote.ClusterAdminClient;
import io.locker.remote.RemoteBackendProvider;
import io.locker.testkit.Await;
import io.locker.testkit.Examination;
import io.locker.testsupport.server.FaultProxy;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The clients of one cluster, on a machine where the names of its nodes lead to another cluster. */
@Tag("ci")
@Timeout(240)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class TwoClustersTest {
    private static final LockerOptions OPTIONS = LockerOptions.defaults()
            .withLease(Duration.ofMinutes(5))
            .withRequestTimeout(Duration.ofSeconds(5))
            .withHolder("test");

    private TestCluster staging;
    private MisroutedCluster production;

    @BeforeAll
    void start(@TempDir Path root) {
        staging = TestCluster.start(root.resolve("staging"), 1);
        production = new MisroutedCluster(root.resolve("production"), staging.address(0));
    }

    @AfterAll
    void stop() {
        production.close();
        staging.close();
    }

    private static String uri(String... nodes) {
        return "locker://" + String.join(",", nodes);
    }

    @Test
    void aClientRefusesARedirectToAnotherCluster() {
        assertThatThrownBy(() ->
                        Locker.open(uri(production.follower().grpc()), OPTIONS).close())
                .isInstanceOf(BackendUnavailableException.class)
                .hasMessageContaining("leads to another cluster");
    }

    @Test
    void aClientThatListsAllNodesFindsItsOwnLeader() throws InterruptedException {
        try (Locker first = Locker.open(uri(production.leader().grpc()), OPTIONS);
                Hold hold = first.lock("payroll").acquire();
                Locker second = Locker.open(
                        uri(production.follower().http(), production.leader().grpc()), OPTIONS)) {
            assertThat(second.lock("payroll").tryAcquire()).isEmpty();
            assertThat(hold.isValid()).isTrue();
        }
    }

    @Test
    void anAddressWithTwoClustersIsAnErrorInAnyOrder() {
        String other = staging.address(0).grpc();
        for (String own : List.of(
                production.follower().grpc(),
                production.leader().grpc(),
                production.leader().http())) {
            for (String both : List.of(uri(own, other), uri(other, own))) {
                assertThatThrownBy(() -> Locker.open(both, OPTIONS).close(), "%s", both)
                        .hasMessageContaining("different clusters");
                try (ClusterAdminClient admin = ClusterAdminClient.open(both, Await.SOON)) {
                    assertThatThrownBy(() -> admin.remove("127.0.0.1:1")).hasMessageContaining("different clusters");
                    assertThat(admin.health().isHealthy()).isFalse();
                }
            }
        }
    }

    @Test
    void anAdministratorIsNotLedToAnotherCluster(@TempDir Path folder) {
        try (ClusterAdminClient admin =
                ClusterAdminClient.open(uri(production.follower().grpc()), Await.SOON)) {
            assertThatThrownBy(() -> admin.backup(folder.resolve("backup")))
                    .hasMessageContaining("leads to another cluster");
            assertThat(admin.health().nodes())
                    .extracting(node -> node.role().word())
                    .containsExactly("follows", "other-cluster");
        }
    }

    @Test
    void theDoctorShowsTheIdAndFindsAMisleadingName() {
        assertThat(Examination.of(new RemoteBackendProvider(), staging.uri()).results())
                .anyMatch(result -> result.detail().matches(".* clusterId=[0-9a-f]{16}"));
        assertThat(Examination.of(
                                new RemoteBackendProvider(),
                                uri(production.follower().grpc()))
                        .findings())
                .anyMatch(finding -> finding.contains("lead to another cluster"));
    }

    @Test
    void aNodeRefusesARequestThatAnotherClusterForwards() throws Exception {
        long grants = staging.table().grants();
        HttpRequest acquire = HttpRequest.newBuilder(
                        URI.create("http://" + production.follower().http() + "/v1/locks/a/acquire"))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString("{}"))
                .build();

        HttpResponse<String> response = HttpClient.newHttpClient().send(acquire, HttpResponse.BodyHandlers.ofString());

        assertThat(response.body()).contains("problem:unavailable", "another cluster");
        assertThat(staging.table().grants()).isEqualTo(grants);
    }

    @Test
    void aRunningClientKeepsItsHoldWhenANameLeadsElsewhere() throws InterruptedException {
        try (FaultProxy name = new FaultProxy(production.leader().grpcPort());
                Locker locker = Locker.open(
                        uri("127.0.0.1:" + name.port(), production.leader().grpc()), OPTIONS)) {
            Hold hold = locker.lock("kept").acquire();

            name.leadTo(staging.port(0));
            name.cut();

            locker.lock("after the cut")
                    .acquire(AcquireOptions.within(Await.SOON))
                    .close();
            assertThat(hold.release()).isEqualTo(Release.RELEASED);
        }
    }
}
