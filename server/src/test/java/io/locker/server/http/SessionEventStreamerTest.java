package io.locker.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.LockName;
import io.locker.server.http.request.HttpSessionId;
import io.locker.server.http.request.Problem;
import io.locker.server.http.request.Response;
import io.locker.spi.TimeSource;
import io.locker.statemachine.Reply;
import io.locker.testkit.Await;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.HttpContent;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(180)
class SessionEventStreamerTest {
    private static final LockName LOCK = new LockName("told");

    private final EmbeddedChannel client = new EmbeddedChannel();
    private final CompletableFuture<Response> answer = new CompletableFuture<>();
    private final HttpSessionId session = HttpSessionId.of(false, Duration.ofHours(1), "watched");
    private HttpCluster scene;
    private DelayableEngineConnection node;

    @BeforeEach
    void start(@TempDir Path root) throws Exception {
        scene = HttpCluster.alone(root);
        node = new DelayableEngineConnection(scene.nodes().get(0));
        node.open("before");
        node.open(session.id());
        assertThat(node.acquire("before", LOCK)).isInstanceOf(Reply.Granted.class);
        assertThat(node.acquire(session.id(), LOCK)).isInstanceOf(Reply.Queued.class);
    }

    @AfterEach
    void stop() {
        client.finishAndReleaseAll();
        node.close();
        scene.close();
    }

    private void watch(Supplier<EventStream> begin) throws Exception {
        node.there(() -> {
            Exchange exchange = new Exchange(node.loop(), "/", url -> null, answer::complete);
            ClaimController claims = new ClaimController(
                    HttpLimits.defaults().serving(),
                    TimeSource.system(),
                    scene.nodes().get(0));
            new SessionController(claims).watch(exchange, node.connection(), session, begin);
            return exchange;
        });
    }

    private EventStream stream() {
        EventStream stream = new EventStream(client);
        stream.begin(Duration.ofMinutes(1));
        return stream;
    }

    /** Returns what was sent to the client since the previous call. */
    private String told() throws Exception {
        return node.there(() -> {
            StringBuilder told = new StringBuilder();
            for (Object out = client.readOutbound(); out != null; out = client.readOutbound()) {
                if (out instanceof HttpContent content) {
                    told.append(content.content().toString(StandardCharsets.UTF_8));
                    content.release();
                }
            }
            return told.toString();
        });
    }

    @Test
    void eventsBeforeTheInitialStateAreNotSent() throws Exception {
        node.holdUp();
        watch(this::stream);
        node.awaitHeldUp();
        node.withdraw("before");
        node.withdraw(session.id());
        node.letGo();
        Await.get(node.connection().resume(node.loop(), session.id()));
        assertThat(told()).doesNotContain("event: granted");
        node.end(session.id());
        assertThat(told()).startsWith("event: session-ended");
    }

    @Test
    void theInitialStateIsSentFirst() throws Exception {
        watch(this::stream);
        Await.get(node.connection().resume(node.loop(), session.id()));
        assertThat(told()).startsWith("event: standing").contains("waiting").doesNotContain("granted");
        node.withdraw("before");
        assertThat(told()).startsWith("event: granted");
    }

    @Test
    void aStreamAboveTheLimitIsRefusedAndUnsubscribed() throws Exception {
        watch(() -> {
            throw Problem.of(429, "limit-reached", "Too many event streams are open.", true)
                    .refused();
        });
        assertThat(Await.get(answer).status()).isEqualTo(429);
        assertThat(node.connection().isIdle()).isTrue();
    }

    @Test
    void aSessionThatEndedMeanwhileIsNotFound() throws Exception {
        node.holdUp();
        watch(this::stream);
        node.awaitHeldUp();
        node.end(session.id());
        node.letGo();
        assertThat(Await.get(answer).status()).isEqualTo(410);
        assertThat(node.connection().isIdle()).isTrue();
    }
}
