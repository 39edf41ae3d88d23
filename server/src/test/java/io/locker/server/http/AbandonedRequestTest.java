package io.locker.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.server.http.HttpClients.Answer;
import io.locker.server.http.HttpClients.Client;
import io.locker.testkit.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node that has stalled finds requests in its sockets whose clients have given up. */
@Timeout(180)
@Tag("ci")
final class AbandonedRequestTest {
    private static final int LOCKS = 12;
    private static final String RETRIED = "{\"wait\":\"5m\",\"ttl\":\"1h\",\"requestId\":\"retried\"}";

    @Test
    void aStalledLeaderGrantsNothingToClientsThatHaveGone(@TempDir Path root) throws IOException {
        try (HttpCluster cluster = HttpCluster.alone(root)) {
            Client client = cluster.client();
            client.acquire("other", "");
            CompletableFuture<Void> resume = cluster.stall(0);
            try {
                abandonAcquires(cluster.port(0));
            } finally {
                resume.complete(null);
            }

            assertThatAllLocksBecomeAvailable(client, client);
        }
    }

    @Test
    void aStalledFollowerNeitherEvictsARetryNorLeavesALock(@TempDir Path root) throws Exception {
        try (HttpCluster cluster = new HttpCluster(root, 3, HttpLimits.defaults())) {
            int follower = cluster.nodes().follower();
            Client client = cluster.client();
            Await.until(
                    "the follower forwards",
                    () -> cluster.clientOf(follower).get("/v1/locks/a").status() == 200);
            Answer held = client.acquire("a", "\"ttl\":\"1h\"");
            CompletableFuture<Answer> retry;
            CompletableFuture<Void> resume = cluster.stall(follower);
            try {
                abandon(cluster.port(follower), "a", RETRIED);
                abandonAcquires(cluster.port(follower));
                retry = client.postLater("/v1/locks/a/acquire", RETRIED);
                Await.until(
                        "the retry waits",
                        () -> client.get("/v1/locks/a").json().path("waiting").asInt() == 1);
            } finally {
                resume.complete(null);
            }

            assertThatAllLocksBecomeAvailable(cluster.clientOf(follower), client);
            client.release("a", held).with(200);
            assertThat(Await.get(retry).status()).isIn(200, 202);
        }
    }

    private static void abandonAcquires(int port) throws IOException {
        for (int i = 0; i < LOCKS; i++) {
            abandon(port, "lock" + i, "{\"ttl\":\"1h\",\"requestId\":\"abandoned" + i + "\"}");
        }
    }

    private static void abandon(int port, String lock, String body) throws IOException {
        try (RawConnection connection = new RawConnection(port)) {
            connection.post("/v1/locks/" + lock + "/acquire", body);
        }
    }

    private static void assertThatAllLocksBecomeAvailable(Client ofStalledNode, Client client) {
        Await.until(
                "the node has caught up",
                () -> ofStalledNode.get("/v1/locks/lock0").status() == 200);
        for (int i = 0; i < LOCKS; i++) {
            client.post("/v1/locks/lock" + i + "/acquire", "{\"wait\":\"20s\"}").with(200);
        }
    }
}
