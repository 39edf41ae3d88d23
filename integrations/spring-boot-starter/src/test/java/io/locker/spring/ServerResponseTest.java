package io.locker.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.FencingToken;
import io.locker.api.LockLostException;
import io.locker.test.TestLocker;
import io.locker.testkit.Await;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.mock.http.server.reactive.MockServerHttpRequest;
import org.springframework.mock.web.server.MockServerWebExchange;
import org.springframework.web.reactive.function.BodyInserters;
import org.springframework.web.reactive.function.server.EntityResponse;
import org.springframework.web.reactive.function.server.RouterFunctions;
import org.springframework.web.reactive.function.server.ServerResponse;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** A functional WebFlux handler, whose work is in the body of its response. */
class ServerResponseTest {
    @AutoClose
    private final TestApplication application = new TestApplication(Routes.class);

    @AutoClose
    private final BeanWarnings warnings = new BeanWarnings(Routes.class);

    private final TestLocker locks = application.bean(TestLocker.class);
    private final Routes handler = application.bean(Routes.class);
    private final MockServerWebExchange exchange = MockServerWebExchange.from(MockServerHttpRequest.post("/"));
    private final Sinks.One<String> body = Sinks.one();

    static class Routes {
        @Locked("a")
        public Mono<ServerResponse> handle(Mono<ServerResponse> response) {
            return response;
        }

        @Locked("a")
        public Mono<String> token(@Nullable FencingToken token) {
            return Mono.just(String.valueOf(token));
        }
    }

    private Mono<Void> serve(Mono<ServerResponse> response) {
        return RouterFunctions.toWebHandler(
                        RouterFunctions.route().POST("/", request -> response).build())
                .handle(exchange);
    }

    private Mono<ServerResponse> withBody(String kind) {
        return handler.handle(
                switch (kind) {
                    case "publisher" -> ServerResponse.ok().body(body.asMono(), String.class);
                    case "inserter" ->
                        ServerResponse.ok().body(BodyInserters.fromPublisher(body.asMono(), String.class));
                    default -> ServerResponse.noContent().build(body.asMono().then());
                });
    }

    private CompletableFuture<Void> startWriting(String kind) {
        CompletableFuture<Void> written = serve(withBody(kind)).toFuture();
        Await.until("the body has begun", () -> body.currentSubscriberCount() > 0);
        return written;
    }

    @ParameterizedTest
    @ValueSource(strings = {"publisher", "inserter", "no content"})
    void theLockIsHeldUntilTheBodyIsWritten(String kind) throws Exception {
        CompletableFuture<Void> written = startWriting(kind);
        assertThat(locks.isLocked("a")).isTrue();
        body.tryEmitValue("done");
        Await.get(written);
        assertThat(locks.isLocked("a")).isFalse();
        assertThat(warnings.all()).isEmpty();
    }

    @Test
    void aDisconnectCancelsTheBodyAndReleases() {
        startWriting("publisher").cancel(true);
        Await.until("the release", () -> !locks.isLocked("a"));
        assertThat(body.currentSubscriberCount()).isZero();
    }

    @Test
    void aLossCancelsTheBody() {
        CompletableFuture<Void> written = startWriting("publisher");
        locks.breakLock("a");
        assertThatThrownBy(() -> Await.get(written)).hasCauseInstanceOf(LockLostException.class);
    }

    @Test
    void aCallInTheBodySharesTheHold() {
        serve(handler.handle(ServerResponse.ok().body(handler.token(null), String.class)))
                .block(Await.SOON);
        assertThat(exchange.getResponse().getBodyAsString().block()).matches("\\d+");
    }

    @Test
    void aPlainValueIsWrittenAfterTheRelease() {
        ServerResponse response =
                handler.handle(ServerResponse.ok().bodyValue("done")).block(Await.SOON);
        assertThat(response).isInstanceOf(EntityResponse.class);
        assertThat(locks.isLocked("a")).isFalse();
    }

    @Test
    @Tag("ci")
    void anUnwrittenResponseGivesItsLockUpAndALateWriteTakesItAgain() throws Exception {
        ServerResponse response = Objects.requireNonNull(withBody("publisher").block(Await.SOON));
        assertThat(response).isInstanceOf(EntityResponse.class);
        Await.until("the release", () -> !locks.isLocked("a"));

        CompletableFuture<Void> written = serve(Mono.just(response)).toFuture();
        Await.until("the body has begun", () -> body.currentSubscriberCount() > 0);
        assertThat(locks.isLocked("a")).isTrue();
        body.tryEmitValue("done");
        Await.get(written);
        assertThat(warnings.all()).singleElement().asString().contains("written late");
    }
}
