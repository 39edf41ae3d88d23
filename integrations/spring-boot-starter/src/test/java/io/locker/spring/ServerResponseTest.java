package io.locker.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.FencingToken;
import io.locker.api.LockLostException;
import io.locker.test.TestLocker;
import io.locker.testkit.Await;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;
import kotlin.Unit;
import kotlin.coroutines.Continuation;
import kotlin.coroutines.EmptyCoroutineContext;
import kotlinx.coroutines.flow.Flow;
import kotlinx.coroutines.flow.FlowCollector;
import kotlinx.coroutines.flow.FlowKt;
import kotlinx.coroutines.flow.StateFlowKt;
import kotlinx.coroutines.reactor.ReactorFlowKt;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.reactivestreams.Publisher;
import org.reactivestreams.Subscriber;
import org.springframework.http.MediaType;
import org.springframework.http.codec.ServerSentEvent;
import org.springframework.mock.http.server.reactive.MockServerHttpRequest;
import org.springframework.mock.web.server.MockServerWebExchange;
import org.springframework.web.reactive.function.BodyInserters;
import org.springframework.web.reactive.function.server.EntityResponse;
import org.springframework.web.reactive.function.server.RenderingResponse;
import org.springframework.web.reactive.function.server.RouterFunctions;
import org.springframework.web.reactive.function.server.ServerResponse;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import org.springframework.web.server.WebHandler;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Schedulers;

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
    private final Sinks.One<String> filterGoesOn = Sinks.one();

    static class Routes {
        @Locked("a")
        public Mono<ServerResponse> handle(Mono<ServerResponse> response) {
            return response;
        }

        @Locked("b")
        public Mono<ServerResponse> handleOther(Mono<ServerResponse> response) {
            return response;
        }

        @Locked("a")
        public String count() {
            return "counted";
        }

        @Locked("b")
        public Mono<String> audit() {
            return Mono.just("noted");
        }

        @Locked("a")
        public Mono<String> token(@Nullable FencingToken token) {
            return Mono.just(String.valueOf(token));
        }
    }

    static class OwnFilter implements WebFilter {
        @Override
        public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
            return chain.filter(exchange);
        }
    }

    record Page(Flux<String> items) implements Publisher<String> {
        @Override
        public void subscribe(Subscriber<? super String> subscriber) {
            items.subscribe(subscriber);
        }
    }

    private static WebHandler routeTo(Mono<ServerResponse> response) {
        return RouterFunctions.toWebHandler(
                RouterFunctions.route().POST("/", request -> response).build());
    }

    private Mono<Void> serve(Mono<ServerResponse> response) {
        return application.bean(WebFilter.class).filter(exchange, routeTo(response)::handle);
    }

    /** Starts a request whose filter has got the handler's response, and waits for {@link #filterGoesOn}. */
    private CompletableFuture<Void> startDelayed(Function<ServerResponse, Mono<ServerResponse>> filter) {
        CompletableFuture<Void> served = serve(withBody("publisher")
                        .delayUntil(any -> filterGoesOn.asMono())
                        .flatMap(filter))
                .toFuture();
        Await.until("the filter has the response", () -> filterGoesOn.currentSubscriberCount() > 0);
        return served;
    }

    /** Starts a request whose filter has read the entity, and waits for {@link #filterGoesOn}. */
    private CompletableFuture<Void> startCopying() {
        CompletableFuture<Void> served = serve(withBody("publisher")
                        .doOnNext(response -> ((EntityResponse<?>) response).entity())
                        .delayUntil(any -> filterGoesOn.asMono()))
                .toFuture();
        Await.until("the filter has the response", () -> filterGoesOn.currentSubscriberCount() > 0);
        return served;
    }

    private void awaitRelease() {
        Await.until("the release", () -> !locks.isLocked("a"));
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
        awaitRelease();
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
    void aResponseWithoutABodyArrivesAfterTheRelease() {
        for (Mono<ServerResponse> empty : List.of(
                ServerResponse.noContent().build(),
                ServerResponse.seeOther(URI.create("/next")).build())) {
            assertThat(handler.handle(empty).map(any -> locks.isLocked("a")).block(Await.SOON))
                    .isFalse();
        }
    }

    @Test
    void aDelayedResponseIsWrittenUnderTheHandlersHold() throws Exception {
        CompletableFuture<Void> served =
                startDelayed(response -> handler.audit().thenReturn(response));
        filterGoesOn.tryEmitEmpty();
        Await.until("the body has begun", () -> body.currentSubscriberCount() > 0);
        assertThat(locks.isLocked("a")).isTrue();
        body.tryEmitValue("done");
        Await.get(served);
        assertThat(warnings.all()).isEmpty();
    }

    @Test
    void aReplacedResponseReleasesWhenItsEndlessReplacementBegins() {
        CompletableFuture<Void> served = startDelayed(response ->
                ServerResponse.from(response).body(Flux.just("first").concatWith(Flux.never()), String.class));
        filterGoesOn.tryEmitEmpty();
        awaitRelease();
        assertThat(served).isNotDone();
        assertThat(body.currentSubscriberCount()).isZero();
    }

    @Test
    void aFailureOfTheFilterReleases() {
        CompletableFuture<Void> served = startCopying();
        filterGoesOn.tryEmitError(new IllegalStateException());
        awaitRelease();
        assertThatThrownBy(() -> Await.get(served)).hasCauseInstanceOf(IllegalStateException.class);
    }

    @Test
    void aDisconnectDuringTheFilterReleases() {
        startCopying().cancel(true);
        awaitRelease();
    }

    @Test
    void aBodyThatAFilterCopiesStaysUnderTheLock() throws Exception {
        Flux<String> work = Flux.just("first").concatWith(body.asMono());
        CompletableFuture<Void> served = serve(handler.handle(
                                ServerResponse.ok().body(work, String.class))
                        .flatMap(response ->
                                ServerResponse.from(response).body(((EntityResponse<?>) response).inserter())))
                .toFuture();
        Await.until("the body has begun", () -> body.currentSubscriberCount() > 0);
        assertThat(exchange.getResponse().isCommitted()).isTrue();
        assertThat(handler.audit().block(Await.SOON)).isNotNull();
        assertThat(locks.isLocked("a")).isTrue();
        body.tryEmitValue("done");
        Await.get(served);
        awaitRelease();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRequestDoesNotWaitForItsOwnUnwrittenResponse(boolean parallel) {
        body.tryEmitValue("done");
        Mono<ServerResponse> response = withBody("publisher");
        serve(
                        parallel
                                ? response.zipWith(handler.token(null), (first, token) -> first)
                                : response.delayUntil(any -> handler.token(null)))
                .block(Await.SOON);
        assertThat(exchange.getResponse().getBodyAsString().block()).isEqualTo("done");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anEventStreamKeepsTheLockAndGetsAWarning(boolean declared) {
        Flux<ServerSentEvent<String>> events =
                body.asMono().flux().map(text -> ServerSentEvent.builder(text).build());
        CompletableFuture<Void> served = serve(handler.handle(
                        declared
                                ? ServerResponse.ok()
                                        .contentType(MediaType.TEXT_EVENT_STREAM)
                                        .body(body.asMono(), String.class)
                                : ServerResponse.ok().body(BodyInserters.fromServerSentEvents(events))))
                .toFuture();
        Await.until("the stream has begun", () -> body.currentSubscriberCount() > 0);
        assertThat(locks.isLocked("a")).isTrue();
        assertThat(warnings.all()).singleElement().asString().contains("event stream");
        served.cancel(true);
    }

    @Test
    @Tag("ci")
    void aFiltersBlockingCallGetsTheLockOfAnUnwrittenResponse() {
        body.tryEmitValue("done");
        serve(withBody("publisher").delayUntil(any -> blockingCall())).block(Await.SOON);
        assertThat(exchange.getResponse().getBodyAsString().block()).isEqualTo("done");
    }

    /** Returns a response with the lazy body of another, as a filter builds it. */
    private static Mono<ServerResponse> copyOf(ServerResponse response, String getter) {
        return switch (getter) {
            case "inserter" -> ServerResponse.ok().body(((EntityResponse<?>) response).inserter());
            case "entity" -> ServerResponse.ok().body((Mono<?>) ((EntityResponse<?>) response).entity(), String.class);
            default ->
                ServerResponse.ok()
                        .body(
                                Objects.requireNonNull(
                                        ((RenderingResponse) response).model().get("text")),
                                String.class);
        };
    }

    private Mono<ServerResponse> with(String getter, Mono<String> work) {
        return handler.handle(
                getter.equals("model")
                        ? ServerResponse.ok().render("page", Map.of("text", work))
                        : ServerResponse.ok().body(work, String.class));
    }

    private Mono<String> blockingCall() {
        return Mono.fromCallable(handler::count).subscribeOn(Schedulers.boundedElastic());
    }

    @ParameterizedTest
    @ValueSource(strings = {"entity", "inserter", "model"})
    @Tag("ci")
    void aFiltersBlockingCallGetsTheLockOfACopyThatIsNotYetWritten(String getter) {
        serve(with(getter, Mono.fromCallable(() -> "locked: " + locks.isLocked("a")))
                        .flatMap(response -> copyOf(response, getter))
                        .delayUntil(any -> blockingCall()))
                .block(Await.SOON);
        assertThat(exchange.getResponse().getBodyAsString().block()).isEqualTo("locked: true");
        assertThat(warnings.all()).singleElement().asString().contains("written late");
    }

    @Test
    @Tag("ci")
    void aFiltersBlockingCallGetsTheLockOfABodyThatItHasConsumed() {
        body.tryEmitValue("done");
        serve(withBody("publisher")
                        .flatMap(response -> (Mono<?>) ((EntityResponse<?>) response).entity())
                        .flatMap(text -> blockingCall())
                        .flatMap(ServerResponse.ok()::bodyValue))
                .block(Await.SOON);
        assertThat(exchange.getResponse().getBodyAsString().block()).isEqualTo("counted");
    }

    @ParameterizedTest
    @ValueSource(strings = {"entity", "inserter", "model"})
    @Tag("ci")
    void aCopyThatIsBeingWrittenKeepsTheLockBeyondTheGracePeriod(String getter) throws Exception {
        CompletableFuture<Void> served = serve(
                        with(getter, body.asMono().hide()).flatMap(response -> copyOf(response, getter)))
                .toFuture();
        Await.until("the body has begun", () -> body.currentSubscriberCount() > 0);
        handler.handleOther(ServerResponse.ok().body(Mono.just("unwritten"), String.class))
                .block(Await.SOON);
        Await.until("the release of a later response", () -> !locks.isLocked("b"));

        assertThat(locks.isLocked("a")).isTrue();
        body.tryEmitValue("done");
        Await.get(served);
        awaitRelease();
        assertThat(warnings.all()).isEmpty();
    }

    @Test
    void aTestOfTheHandlerFindsTheEntityThatItGave() {
        Mono<String> work = Mono.just("done");
        assertThat(with("entity", work).map(ServerResponseTest::entityOf).block(Await.SOON))
                .isSameAs(work);
    }

    @Test
    void aTestOfTheHandlerFindsTheModelThatItGave() {
        Mono<String> work = Mono.just("done");
        assertThat(with("model", work)
                        .map(response -> ((RenderingResponse) response).model())
                        .block(Await.SOON))
                .isEqualTo(Map.of("text", work));
    }

    @Test
    void aFilterFindsAPublisherOfTheApplicationsOwnClass() {
        Page page = new Page(Flux.just("done"));
        assertThat(seenByFilter(page)).isSameAs(page);
    }

    interface Paged extends Publisher<String> {}

    abstract static class Listing extends Flux<String> {}

    static Stream<Object> subtypes() {
        Flux<String> work = Flux.just("done");
        return Stream.of(
                new Paged() {
                    @Override
                    public void subscribe(Subscriber<? super String> subscriber) {
                        work.subscribe(subscriber);
                    }
                },
                new Listing() {
                    @Override
                    public void subscribe(CoreSubscriber<? super String> subscriber) {
                        work.subscribe(subscriber);
                    }
                },
                work.publish(),
                work.parallel(),
                Sinks.empty().asMono(),
                Sinks.one().asMono(),
                Sinks.many().unicast().onBackpressureBuffer().asFlux(),
                Sinks.many().multicast().directBestEffort().asFlux(),
                Sinks.many().replay().all().asFlux(),
                work.groupBy(String::length).blockLast(),
                StateFlowKt.MutableStateFlow("done"),
                FlowKt.asSharedFlow(StateFlowKt.MutableStateFlow("done")));
    }

    @ParameterizedTest
    @MethodSource("subtypes")
    void aFilterFindsAPublisherWithMethodsOfItsOwnAsItIs(Object entity) {
        assertThat(seenByFilter(entity)).isSameAs(entity);
    }

    @Test
    void aFilterFindsAFutureAsItIs() {
        CompletableFuture<String> future = new CompletableFuture<>();
        assertThat(seenByFilter(future)).isSameAs(future);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFlowThatIsTakenFromAResponseLocksAgainIfItIsLate(boolean isInlined) {
        Iterable<String> work = () -> List.of("locked: " + locks.isLocked("a")).iterator();
        Flow<?> flow = (Flow<?>) seenByFilter(isInlined ? inlined(FlowKt.asFlow(work)) : FlowKt.asFlow(work));
        awaitRelease();
        assertThat(ReactorFlowKt.<Object>asFlux(flow, EmptyCoroutineContext.INSTANCE)
                        .blockLast(Await.SOON))
                .isEqualTo("locked: true");
    }

    /** Returns what Kotlin makes of an inline operator: an anonymous class in the application's package. */
    private static Flow<String> inlined(Flow<String> upstream) {
        return new Flow<>() {
            @Override
            public @Nullable Object collect(
                    FlowCollector<? super String> collector, Continuation<? super Unit> continuation) {
                return upstream.collect(collector, continuation);
            }
        };
    }

    /** Serves a request whose filter reads the entity, and answers without it. */
    private Object seenByFilter(Object entity) {
        CompletableFuture<Object> seen = new CompletableFuture<>();
        serve(handler.handle(ServerResponse.ok().body(entity, String.class))
                        .doOnNext(response -> seen.complete(entityOf(response)))
                        .then(ServerResponse.noContent().build()))
                .block(Await.SOON);
        return seen.join();
    }

    private static Object entityOf(ServerResponse response) {
        return ((EntityResponse<?>) response).entity();
    }

    @Test
    void aCallInACopiedBodySharesTheHold() {
        Mono<String> tokens = handler.token(null).repeat(1).distinct().single();
        serve(with("entity", tokens).flatMap(response -> copyOf(response, "entity")))
                .block(Await.SOON);
        assertThat(exchange.getResponse().getBodyAsString().block()).matches("\\d+");
    }

    @Test
    void withoutTheFilterBeansADelayedResponseKeepsItsHold() {
        body.tryEmitValue("done");
        routeTo(withBody("publisher").delayUntil(any -> handler.audit()))
                .handle(exchange)
                .block(Await.SOON);
        assertThat(exchange.getResponse().getBodyAsString().block()).isEqualTo("done");
        assertThat(warnings.all()).isEmpty();
    }

    @Test
    void withoutTheFilterBeansAReplacedResponseGivesItsHoldUp() {
        body.tryEmitValue("done");
        Mono<ServerResponse> replaced = withBody("publisher")
                .delayUntil(response -> ServerResponse.from(response).build())
                .delayUntil(any -> handler.audit());
        routeTo(replaced).handle(exchange).block(Await.SOON);
        assertThat(warnings.all()).singleElement().asString().contains("written late");
    }

    @Test
    void theApplicationsOnlyFilterIsFoundByItsType() {
        try (TestApplication filtered = new TestApplication(OwnFilter.class)) {
            assertThat(filtered.bean(WebFilter.class)).isInstanceOf(OwnFilter.class);
        }
    }

    @Test
    @Tag("ci")
    void outsideARequestALateWriteTakesTheLockAgain() throws Exception {
        ServerResponse response = Objects.requireNonNull(withBody("publisher").block(Await.SOON));
        assertThat(response).isInstanceOf(EntityResponse.class);
        awaitRelease();

        CompletableFuture<Void> written = serve(Mono.just(response)).toFuture();
        Await.until("the body has begun", () -> body.currentSubscriberCount() > 0);
        assertThat(locks.isLocked("a")).isTrue();
        body.tryEmitValue("done");
        Await.get(written);
        assertThat(warnings.all()).singleElement().asString().contains("written late");
    }
}
