package io.locker.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.server.http.HttpClients.Answer;
import io.locker.server.http.HttpClients.Client;
import io.locker.testkit.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A client that knows only a follower, and follows no redirect. */
@Timeout(180)
@Tag("ci")
final class ForwardingTest {
    @Test
    void aFollowerServesAsTheLeaderDoes(@TempDir Path root) throws Exception {
        try (HttpCluster cluster = new HttpCluster(root, 3, HttpLimits.defaults())) {
            int follower = cluster.nodes().follower();
            Client client = cluster.clientOf(follower);
            Await.until("the follower forwards", () -> client.get("/v1/locks/a").status() == 200);

            Answer held = client.acquire("a", "\"ttl\":\"5m\",\"requestId\":\"first\",\"wait\":null,\"session\":null");
            client.renew("a", held).with(200);
            assertThat(client.post("/v1/locks/a/acquire", "{}")
                            .problem(409, "busy")
                            .text("holder"))
                    .isEqualTo("http 127.0.0.1");
            assertThat(client.head("/v1/locks/a")
                            .with(200)
                            .headers()
                            .firstValueAsLong("Content-Length")
                            .orElse(0))
                    .isPositive();

            aWaitEndsWithItsConnection(cluster.port(follower), client);
            eventsAndGrantsArrive(cluster.port(follower), client, held);
        }
    }

    private static void aWaitEndsWithItsConnection(int port, Client client) throws IOException {
        try (RawConnection waiter = new RawConnection(port)) {
            waiter.post("/v1/locks/a/acquire", "{\"wait\":\"5m\",\"ttl\":\"5m\"}");
            Await.until("it waits", () -> waiting(client) == 1);
        }
        Await.until("its place is given up", () -> waiting(client) == 0);
    }

    private static void eventsAndGrantsArrive(int port, Client client, Answer held) throws Exception {
        try (RawConnection events = new RawConnection(port)) {
            events.get("/v1/locks/a/events");
            events.awaitText("event: lock");
            CompletableFuture<Answer> next =
                    client.postLater("/v1/locks/a/acquire", "{\"wait\":\"5m\",\"purpose\":\"second\"}");
            events.awaitText("second");

            client.release("a", held).with(200);

            assertThat(Await.get(next, Duration.ofSeconds(30)).with(200).token())
                    .isGreaterThan(held.token());
        }
    }

    private static int waiting(Client client) {
        return client.get("/v1/locks/a").json().path("waiting").asInt(-1);
    }
}
