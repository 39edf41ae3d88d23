package io.locker.guards.http;

import com.sun.net.httpserver.Filter;
import com.sun.net.httpserver.HttpExchange;
import io.locker.guards.StaleTokenException;
import io.locker.guards.TokenStore;
import io.locker.guards.TokenStore.Stay;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/**
 * A guard in front of a handler of the JDK's HTTP server. It behaves like {@link ServletGuard}.
 *
 * <pre>{@code
 * HttpContext context = server.createContext("/orders/", handler);
 * context.getFilters().add(new ExchangeGuard(tokens, exchange -> resourceOf(exchange), Duration.ofSeconds(5)));
 * }</pre>
 *
 * <p>A request counts as handled when the handler returns; a handler must not leave work to another thread. The guard
 * can respond to a {@link StaleTokenException} only if the handler has not closed the exchange before throwing it.
 */
public final class ExchangeGuard extends Filter {
    private final RequestGuard gatekeeper;
    private final Function<HttpExchange, String> resource;

    /**
     * Creates a filter.
     *
     * @param tokens the store of tokens
     * @param resource a function that returns the resource that a request changes, usually the name of the lock. Two
     *     requests that change the same resource must get the same name, however their paths are written
     * @param maxWait the maximum time that a request waits for requests with earlier tokens to finish
     */
    public ExchangeGuard(TokenStore tokens, Function<HttpExchange, String> resource, Duration maxWait) {
        super();
        this.gatekeeper = new RequestGuard(tokens, maxWait);
        this.resource = resource;
    }

    @Override
    public String description() {
        return "Rejects requests with a stale fencing token.";
    }

    @Override
    public void doFilter(HttpExchange exchange, Chain chain) throws IOException {
        List<String> headers = exchange.getRequestHeaders().getOrDefault(FencedHttp.HEADER, List.of());
        RequestGuard.Decision decision;
        try {
            decision = gatekeeper.decide(exchange.getRequestMethod(), headers, () -> resource.apply(exchange));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("Interrupted before the request was handled; nothing was changed.", e);
        }
        switch (decision) {
            case RequestGuard.Decision.Refuse(Problem problem) -> answer(exchange, problem);
            case RequestGuard.Decision.Enter(Stay stay) -> handle(exchange, chain, stay);
        }
    }

    private static void handle(HttpExchange exchange, Chain chain, Stay stay) throws IOException {
        try (stay) {
            chain.doFilter(exchange);
        } catch (StaleTokenException refused) {
            if (exchange.getResponseCode() >= 0) {
                throw refused; // The response has started and cannot be replaced.
            }
            answer(exchange, Problem.stale(refused));
        }
    }

    private static void answer(HttpExchange exchange, Problem problem) throws IOException {
        byte[] body = problem.body();
        exchange.getResponseHeaders().set("Content-Type", Problem.TYPE);
        problem.headers().forEach(exchange.getResponseHeaders()::set);
        boolean head = exchange.getRequestMethod().equals("HEAD");
        exchange.sendResponseHeaders(problem.status(), head ? -1 : body.length);
        try (OutputStream out = exchange.getResponseBody()) {
            if (!head) {
                out.write(body);
            }
        }
    }
}
