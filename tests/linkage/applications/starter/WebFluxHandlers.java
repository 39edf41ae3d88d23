package program;

import io.locker.Locker;
import io.locker.api.Hold;
import io.locker.spring.Locked;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.reactivestreams.Publisher;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Bean;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.core.io.buffer.DefaultDataBufferFactory;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.server.RequestPath;
import org.springframework.http.server.reactive.AbstractServerHttpResponse;
import org.springframework.http.server.reactive.HttpHandler;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.util.LinkedMultiValueMap;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.reactive.config.DelegatingWebFluxConfiguration;
import org.springframework.web.reactive.function.server.RouterFunction;
import org.springframework.web.reactive.function.server.RouterFunctions;
import org.springframework.web.reactive.function.server.ServerResponse;
import org.springframework.web.reactive.socket.server.support.WebSocketHandlerAdapter;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.adapter.WebHttpHandlerBuilder;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** An annotated and a functional handler of WebFlux, beside the application's only filter. */
final class WebFluxHandlers implements Standalone {
    @RestController
    static class Orders {
        @Autowired
        private Locker locker;

        @GetMapping("/annotated")
        @Locked("annotated")
        public Mono<String> annotated(Hold hold) {
            return Mono.fromCallable(() -> Expect.stateOf(locker, hold.name().value()));
        }

        @Locked("functional")
        public Mono<ServerResponse> functional() {
            Mono<String> body = Mono.fromCallable(() -> Expect.stateOf(locker, "functional"));
            return ServerResponse.ok().body(body, String.class);
        }
    }

    static class Routes extends DelegatingWebFluxConfiguration {
        static final WebFilter OWN = (exchange, chain) -> chain.filter(exchange);

        /** The default needs a server's classes. */
        @Bean
        @Override
        public WebSocketHandlerAdapter webFluxWebSocketHandlerAdapter() {
            return new WebSocketHandlerAdapter((exchange, handler) -> Mono.empty());
        }

        @Bean
        WebFilter ownFilter() {
            return OWN;
        }

        @Bean
        RouterFunction<ServerResponse> router(Orders orders, WebFilter injected) {
            Expect.equal(OWN, injected);
            return RouterFunctions.route()
                    .GET("/functional", request -> orders.functional())
                    .build();
        }
    }

    @Override
    public void check() {
        try (GenericApplicationContext context = Contexts.start(Orders.class, Routes.class)) {
            HttpHandler server = WebHttpHandlerBuilder.applicationContext(context)
                    .filters(filters -> Expect.equal(2, filters.size()))
                    .build();
            for (String path : List.of("/annotated", "/functional")) {
                Response response = new Response();
                server.handle(request(path), response).block(Expect.PATIENCE);
                Expect.equal("held", response.text.toString());
            }
        }
    }

    /** Spring's own mocks are in spring-test, which the application may lack. */
    private static ServerHttpRequest request(String path) {
        Map<String, Object> parts = Map.of(
                "getId",
                "1",
                "getMethod",
                HttpMethod.GET,
                "getURI",
                URI.create("http://127.0.0.1" + path),
                "getPath",
                RequestPath.parse(path, ""),
                "getHeaders",
                new HttpHeaders(),
                "getQueryParams",
                new LinkedMultiValueMap<>(),
                "getAttributes",
                new HashMap<>(),
                "getBody",
                Flux.empty());
        return (ServerHttpRequest) Proxy.newProxyInstance(
                ServerHttpRequest.class.getClassLoader(),
                new Class<?>[] {ServerHttpRequest.class},
                (proxy, method, arguments) -> parts.get(method.getName()));
    }

    private static final class Response extends AbstractServerHttpResponse {
        final StringBuffer text = new StringBuffer();

        Response() {
            super(DefaultDataBufferFactory.sharedInstance);
        }

        @Override
        protected Mono<Void> writeWithInternal(Publisher<? extends DataBuffer> body) {
            return Flux.from(body)
                    .doOnNext(part -> text.append(part.toString(StandardCharsets.UTF_8)))
                    .then();
        }

        @Override
        protected Mono<Void> writeAndFlushWithInternal(Publisher<? extends Publisher<? extends DataBuffer>> body) {
            return Flux.from(body).concatMap(this::writeWithInternal).then();
        }

        @Override
        public <T> T getNativeResponse() {
            throw new IllegalStateException("There is no server.");
        }

        @Override
        protected void applyStatusCode() {}

        @Override
        protected void applyHeaders() {}

        @Override
        protected void applyCookies() {}
    }
}
