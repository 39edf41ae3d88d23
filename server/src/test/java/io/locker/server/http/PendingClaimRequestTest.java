package io.locker.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.LockName;
import io.locker.server.http.request.ApiRequest;
import io.locker.server.http.request.HttpSessionId;
import io.locker.server.http.request.Response;
import io.locker.spi.TimeSource;
import io.locker.statemachine.ClaimOrigin;
import io.locker.statemachine.Demand;
import io.locker.statemachine.Reply;
import io.locker.testkit.Await;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(180)
class PendingClaimRequestTest {
    private static final LockName LOCK = new LockName("wanted");
    private static final Duration HOUR = Duration.ofHours(1);

    private final HttpSessionId session = HttpSessionId.of(true, HOUR, "next");
    private ClaimController claims;
    private HttpCluster scene;
    private DelayableEngineConnection node;

    @BeforeEach
    void start(@TempDir Path root) throws Exception {
        scene = HttpCluster.alone(root);
        claims = new ClaimController(
                HttpLimits.defaults().serving(),
                TimeSource.system(),
                scene.nodes().get(0));
        node = new DelayableEngineConnection(scene.nodes().get(0));
        node.open("before");
        assertThat(node.acquire("before", LOCK)).isInstanceOf(Reply.Granted.class);
        node.holdUp();
    }

    @AfterEach
    void stop() {
        node.close();
        scene.close();
    }

    private Exchange acquire(Duration waiting, boolean ticket, CompletableFuture<Response> answer) throws Exception {
        ApiRequest.ClaimDetails how =
                new ApiRequest.ClaimDetails(Demand.exclusive(), ClaimOrigin.NONE, waiting, ticket);
        return node.there(() -> {
            Exchange exchange = new Exchange(node.loop(), "/", url -> null, answer::complete);
            claims.acquire(
                    exchange,
                    node.connection(),
                    new ApiRequest.Acquire(LOCK, new ApiRequest.RequestNumber(session, 1), false, how));
            return exchange;
        });
    }

    private void leave(Exchange exchange) throws Exception {
        node.there(() -> {
            exchange.leave();
            return exchange;
        });
    }

    private boolean isFree() {
        return scene.client().get("/v1/locks/" + LOCK).json().path("free").asBoolean();
    }

    /** The client disconnects while the server checks its claim, and the lock is granted before the client is told. */
    private void goneBeforeTheGrant(Duration waiting, boolean ticket) throws Exception {
        Exchange exchange = acquire(waiting, ticket, new CompletableFuture<>());
        node.awaitHeldUp();
        leave(exchange);
        node.withdraw("before");
        node.letGo();
    }

    @Test
    void aClientThatDisconnectsBeforeTheGrantHoldsNothing() throws Exception {
        goneBeforeTheGrant(Duration.ofSeconds(20), false);
        Await.until("nobody holds it", this::isFree);
        Await.until("nobody waits for anything", node.connection()::isIdle);
    }

    @Test
    void aClientThatDisconnectsDuringALongWaitHoldsNothing() throws Exception {
        goneBeforeTheGrant(HOUR, false);
        Await.until("nobody holds it", this::isFree);
    }

    @Test
    void aTicketIsGrantedEvenIfItsClientHasDisconnected() throws Exception {
        goneBeforeTheGrant(Duration.ofSeconds(20), true);
        Await.get(node.connection().resume(node.loop(), session.id()));
        assertThat(isFree()).isFalse();
    }

    /** The engine remembers its original reply, "queued", but the grant has since been reported to the client. */
    @Test
    void disconnectingARepeatedRequestDoesNotEndTheHold() throws Exception {
        isThereAndHoldsIt();
        node.holdUp();
        Exchange repeat = acquire(Duration.ofSeconds(20), false, new CompletableFuture<>());
        node.awaitHeldUp();
        leave(repeat);
        node.letGo();
        Await.until("it is seen to", node.connection()::isIdle);
        Await.get(node.connection().resume(node.loop(), session.id()));
        assertThat(isFree()).isFalse();
    }

    @Test
    void aStoppingNodeDoesNotClaimThatNothingWasChanged() throws Exception {
        CompletableFuture<Response> answer = new CompletableFuture<>();
        acquire(Duration.ofSeconds(20), false, answer);
        node.awaitHeldUp();

        node.connection().close();

        assertThat(new String(Await.get(answer).body(), StandardCharsets.UTF_8))
                .contains("problem:outcome-unknown", "\"retryIsSafe\":true");
    }

    @Test
    void aClaimTooOldToBeWithdrawnIsReportedAsWaiting() throws Exception {
        HttpSessionId opened = HttpSessionId.of(false, HOUR, "opened");
        node.open(opened.id());
        CompletableFuture<Response> answer = new CompletableFuture<>();
        acquire(new ApiRequest.RequestNumber(opened, 1), LOCK, answer);
        node.awaitHeldUp();
        CompletableFuture<Response> muchLater = new CompletableFuture<>();
        acquire(new ApiRequest.RequestNumber(opened, 6_000), new LockName("other"), muchLater);

        node.letGo();

        assertThat(Await.get(muchLater).status()).isEqualTo(200);
        assertThat(Await.get(answer).status()).isEqualTo(202);
    }

    private void acquire(ApiRequest.RequestNumber number, LockName name, CompletableFuture<Response> answer)
            throws Exception {
        ApiRequest.ClaimDetails how =
                new ApiRequest.ClaimDetails(Demand.exclusive(), ClaimOrigin.NONE, Duration.ofSeconds(1), false);
        node.there(() -> {
            Exchange exchange = new Exchange(node.loop(), "/", url -> null, answer::complete);
            claims.acquire(exchange, node.connection(), new ApiRequest.Acquire(name, number, false, how));
            return exchange;
        });
    }

    @Test
    void aClientThatStaysConnectedHoldsTheLock() throws Exception {
        isThereAndHoldsIt();
        assertThat(isFree()).isFalse();
    }

    private void isThereAndHoldsIt() throws Exception {
        CompletableFuture<Response> answer = new CompletableFuture<>();
        acquire(Duration.ofSeconds(20), false, answer);
        node.awaitHeldUp();
        node.withdraw("before");
        node.letGo();
        assertThat(Await.get(answer).status()).isEqualTo(200);
    }
}
