package io.locker.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.locker.server.http.HttpClients.Answer;
import io.locker.server.http.HttpClients.Client;
import io.locker.testkit.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(180)
@Tag("ci")
class NodeControllerTest {
    @TempDir
    Path root;

    @SuppressWarnings("NullAway.Init") // each test starts it
    private HttpCluster scene;

    private void start(int nodes) {
        scene = new HttpCluster(root, nodes, HttpLimits.defaults());
    }

    @AfterEach
    void stop() {
        scene.close();
    }

    @Test
    void theClusterIsShownByEachNode() {
        start(3);
        int leader = scene.nodes().leader();
        scene.nodes().awaitAllReady();
        for (int node = 0; node < 3; node++) {
            int each = node;
            Await.until(
                    "each node knows the leader",
                    () -> scene.clientOf(each)
                            .get("/v1/cluster")
                            .with(200)
                            .json()
                            .has(each == leader ? "leader" : "leaderUrl"));
            JsonNode cluster = scene.clientOf(node).get("/v1/cluster").json();
            assertThat(cluster.path("serves").asBoolean()).isEqualTo(node == leader);
            assertThat(cluster.path("leaderUrl").asText()).isEqualTo(node == leader ? "" : scene.url(leader));
            assertThat(cluster.path("members")).hasSize(3);
            scene.clientOf(node).get("/healthz").with(200);
            scene.clientOf(node).get("/readyz").with(200);
        }
    }

    @Test
    void healthChecksMayUseHeadRequests() {
        start(1);
        Client client = scene.client();
        for (String path : List.of("/healthz", "/livez", "/readyz", "/metrics", "/v1/locks/a", "/v1/locks/a/events")) {
            Answer head = client.head(path).with(200);

            assertThat(head.body()).isEmpty();
            assertThat(head.headers().firstValue("Content-Length")).isNotEmpty().isNotEqualTo(Optional.of("0"));
        }
        assertThat(client.head("/v1/sessions/none").status())
                .isEqualTo(client.get("/v1/sessions/none").status());
    }

    @Test
    void metricsAreWellFormed() {
        start(1);
        Client client = scene.client();
        client.acquire("a", "");
        client.post("/v1/locks/a/acquire", "").problem(409, "busy");
        String metrics = client.get("/metrics").with(200).body();
        assertThat(metrics.lines())
                .allMatch(line -> line.matches("# (HELP|TYPE) [a-z_]+ .+|[a-z_]+(\\{[a-z_=\",0-9]+})? -?[0-9]+"));
        assertThat(metrics)
                .contains("locker_http_requests_total{route=\"acquire\",status=\"409\"} 1\n")
                .contains("locker_locks 1\n")
                .contains("locker_serves 1\n")
                .endsWith("locker_test_more 1\n");
    }

    @Test
    void aHoldSurvivesALeaderChange() throws Exception {
        start(3);
        int first = scene.nodes().leader();
        Client before = scene.client();
        Answer held = before.acquire("a", "\"ttl\":\"30s\",\"requestId\":\"one\"");
        CompletableFuture<Answer> waiting =
                before.postLater("/v1/locks/a/acquire", "{\"wait\":\"30s\",\"requestId\":\"two\"}");
        Await.until(
                "it waits",
                () -> before.get("/v1/locks/a").json().path("waiting").asInt() == 1);
        scene.nodes().stop(first);
        Answer sent = Await.get(waiting, Duration.ofSeconds(20));
        assertThat(sent.status()).isIn(307, 503);
        Client after = scene.client();
        assertThat(after.post("/v1/locks/a/acquire", "{\"ttl\":\"30s\",\"requestId\":\"one\"}")
                        .with(200)
                        .token())
                .isEqualTo(held.token());
        CompletableFuture<Answer> again =
                after.postLater("/v1/locks/a/acquire", "{\"wait\":\"20s\",\"requestId\":\"two\"}");
        Await.until(
                "it waits",
                () -> after.get("/v1/locks/a").json().path("waiting").asInt() == 1);
        after.release("a", held).with(200);
        assertThat(Await.get(again, Duration.ofSeconds(20)).with(200).token()).isGreaterThan(held.token());
    }
}
