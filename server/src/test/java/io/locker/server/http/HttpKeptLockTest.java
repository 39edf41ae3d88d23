package io.locker.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.locker.api.LockName;
import io.locker.server.http.request.ApiRequest;
import io.locker.server.http.request.HttpSessionId;
import io.locker.server.http.request.Response;
import io.locker.spi.TimeSource;
import io.locker.statemachine.Claim;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.ClaimOrigin;
import io.locker.statemachine.Command;
import io.locker.statemachine.Command.RequestId;
import io.locker.statemachine.Demand;
import io.locker.statemachine.Reply;
import io.locker.testkit.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a request that does not wait treats a kept lock as free. */
final class HttpKeptLockTest {

    private final LockName lock = new LockName("wanted");
    private final ClaimId id = new ClaimId("holder", 1);
    private HttpCluster cluster;
    private DelayableEngineConnection node;

    @BeforeEach
    void start(@TempDir Path root) {
        cluster = HttpCluster.alone(root);
        node = new DelayableEngineConnection(cluster.nodes().get(0));
    }

    @AfterEach
    void stop() {
        node.close();
        cluster.close();
    }

    private void grant(ClaimOrigin origin) throws Exception {
        node.open("holder");
        Command acquire = new Command.Acquire(
                new RequestId("holder", 1, 0), lock, Claim.of(id, Demand.exclusive(), origin), false);
        assertThat(Await.get(node.connection().reply(node.loop(), acquire))).isInstanceOf(Reply.Granted.class);
    }

    /** If the request queues, it stays there until the test lets it go on, however long that takes. */
    private CompletableFuture<Response> tryAcquire() throws Exception {
        ClaimController claims = new ClaimController(
                HttpLimits.defaults().serving(),
                TimeSource.system(),
                cluster.nodes().get(0));
        ApiRequest.Acquire request = new ApiRequest.Acquire(
                lock,
                new ApiRequest.RequestNumber(HttpSessionId.of(true, Duration.ofHours(1), "next"), 1),
                false,
                new ApiRequest.ClaimDetails(Demand.exclusive(), ClaimOrigin.NONE, Duration.ZERO, false));
        node.holdUp();
        return node.there(() -> {
            CompletableFuture<Response> answer = new CompletableFuture<>();
            claims.acquire(new Exchange(node.loop(), "/", url -> null, answer::complete), node.connection(), request);
            return answer;
        });
    }

    private JsonNode inspect() {
        return cluster.client().get("/v1/locks/" + lock).with(200).json();
    }

    @Test
    void aTryGetsAKeptLockOnceItIsReturned() throws Exception {
        grant(ClaimOrigin.NONE.kept(id));
        CompletableFuture<Response> answer = tryAcquire();
        node.awaitHeldUp();
        node.withdraw("holder");
        node.letGo();

        assertThat(Await.get(answer).status()).isEqualTo(200);
        assertThat(inspect().at("/holders/0/kept").asText()).isEqualTo("false");
        assertThat(inspect().at("/holders/0/liveness").asText()).isEqualTo("alive");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTryLeavesTheQueueIfTheKeptLockIsNotReturned(boolean inASessionWithAShortWait) throws Exception {
        grant(ClaimOrigin.NONE.kept(id));
        HttpClients.Client client = cluster.client();
        String body = inASessionWithAShortWait
                ? "{\"wait\":\"1ms\",\"request\":\"1\",\"session\":\""
                        + client.post("/v1/sessions", "{\"ttl\":\"1h\"}").text("session") + "\"}"
                : "{}";
        long began = System.nanoTime();
        client.post("/v1/locks/" + lock + "/acquire", body).problem(409, "busy");

        assertThat(Duration.ofNanos(System.nanoTime() - began).toMillis())
                .isGreaterThanOrEqualTo(ClaimOrigin.RECALL_MILLIS);
        assertThat(inspect().path("waiting").asText()).isEqualTo("0");
        assertThat(inspect().at("/holders/0/kept").asText()).isEqualTo("true");
    }

    @Test
    void aTryDoesNotQueueBehindAnOrdinaryHold() throws Exception {
        grant(ClaimOrigin.NONE);

        assertThat(Await.get(tryAcquire()).status()).isEqualTo(409);
    }

    @Test
    void aTryDoesNotQueueBehindAnotherWaiter() throws Exception {
        grant(ClaimOrigin.NONE.kept(id));
        node.open("waiter");
        assertThat(node.acquire("waiter", lock)).isInstanceOf(Reply.Queued.class);

        assertThat(Await.get(tryAcquire()).status()).isEqualTo(409);
    }
}
