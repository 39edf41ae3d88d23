package io.locker.spring.reactive;

import io.locker.spring.hold.LockRequest;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import reactor.core.publisher.Mono;

/**
 * The responses that locked handlers have returned in one WebFlux request, and that a filter is delaying or has
 * dropped. Each gives its locks up when the request is answered without it, ends, or asks for one of those locks.
 */
public final class UnwrittenResponses {
    private final ServerHttpResponse answer;
    private final Queue<ResponseBody> bodies = new ConcurrentLinkedQueue<>();
    private final Queue<List<LockRequest>> wanted = new ConcurrentLinkedQueue<>();
    private volatile boolean ended;

    /** Puts an instance into the subscriber's context of each request. */
    public static final class Filter implements WebFilter {
        @Override
        public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
            return Mono.using(
                    () -> new UnwrittenResponses(exchange.getResponse()),
                    own -> chain.filter(exchange).contextWrite(context -> context.put(UnwrittenResponses.class, own)),
                    UnwrittenResponses::end);
        }
    }

    private UnwrittenResponses(ServerHttpResponse answer) {
        this.answer = answer;
        answer.beforeCommit(() -> Mono.fromRunnable(() -> bodies.forEach(body -> body.answered(answer))));
    }

    void add(ResponseBody body) {
        bodies.add(body);
        if (answer.isCommitted()) {
            body.answered(answer);
        }
        abandonObstacles();
    }

    /** Runs a call's wait for its locks, during which no unwritten response keeps one of them. */
    Mono<Void> yieldTo(List<LockRequest> requests, Mono<Void> waiting) {
        return Mono.using(
                () -> wanted.add(requests),
                added -> Mono.fromRunnable(this::abandonObstacles).then(waiting),
                added -> wanted.remove(requests));
    }

    private void end() {
        ended = true;
        abandonObstacles();
    }

    private void abandonObstacles() {
        List<ResponseBody> obstacles = bodies.stream()
                .filter(body -> ended || wanted.stream().flatMap(List::stream).anyMatch(body::keeps))
                .toList();
        bodies.removeAll(obstacles);
        obstacles.forEach(ResponseBody::abandon);
    }
}
