package io.locker.guards.http;

import io.locker.guards.StaleTokenException;
import io.locker.guards.TokenStore;
import io.locker.guards.TokenStore.Stay;
import jakarta.servlet.AsyncEvent;
import jakarta.servlet.AsyncListener;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A servlet filter that lets a request through only if no later holder of the lock has accessed the resource.
 *
 * <p>Requests are treated as follows:
 *
 * <table>
 * <caption>Requests and responses</caption>
 * <tr><th>Request</th><th>Outcome</th></tr>
 * <tr><td>modifies the resource, with a token not lower than any seen</td><td>handled, after all requests with lower
 * tokens have been handled</td></tr>
 * <tr><td>has a token lower than one seen</td><td>status 412, with the greatest token seen in the header
 *     {@value FencedHttp#HEADER}</td></tr>
 * <tr><td>modifies the resource, without a token</td><td>status 428</td></tr>
 * <tr><td>has a malformed token or an invalid resource name</td><td>status 400</td></tr>
 * <tr><td>exceeds the maximum wait, or the tokens cannot be looked up</td><td>status 503, with
 *     {@code Retry-After: 1}</td></tr>
 * <tr><td>GET, HEAD, OPTIONS or TRACE without a token</td><td>handled</td></tr>
 * <tr><td>GET, HEAD, OPTIONS or TRACE with a token</td><td>treated like a modification, so that a holder can present
 * its token before it acts on what it reads</td></tr>
 * </table>
 *
 * <p>A {@link StaleTokenException} that the handler throws, from a guard at the resource that it writes to, also
 * results in a 412 response. If that resource can check the token itself, let it: that check is atomic with the write,
 * and this filter then only avoids wasted work.
 *
 * <p>Error responses are problem details ({@code application/problem+json}). Any client can send any token, even one so
 * large that all holders are rejected, so put authentication before this filter.
 *
 * <p>A request counts as handled when the chain returns, or when asynchronous handling is complete; the filter supports
 * asynchronous requests. The container also completes a request at its timeout or after an error, and does not stop the
 * handler's thread. That thread can then write after a later holder, unless the write itself checks the token. This
 * class is thread-safe.
 */
public final class ServletGuard implements Filter {
    private final RequestGuard gatekeeper;
    private final Function<HttpServletRequest, String> resource;

    /** Marks an admitted request, which passes this filter again when it is dispatched to another handler. */
    private final String inside = ServletGuard.class.getName() + "@" + System.identityHashCode(this);

    /**
     * Creates a filter.
     *
     * @param tokens the store of tokens
     * @param resource a function that returns the resource that a request changes, usually the name of the lock. Two
     *     requests that change the same resource must get the same name, however their paths are written
     * @param maxWait the maximum time that a request waits for requests with earlier tokens to finish
     */
    public ServletGuard(TokenStore tokens, Function<HttpServletRequest, String> resource, Duration maxWait) {
        this.gatekeeper = new RequestGuard(tokens, maxWait);
        this.resource = resource;
    }

    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        if (!(request instanceof HttpServletRequest asked) || !(response instanceof HttpServletResponse answer)) {
            throw new ServletException("The guard supports only HTTP; nothing was changed.");
        }
        if (asked.getAttribute(inside) != null) {
            chain.doFilter(request, response);
            return;
        }
        List<String> headers = Collections.list(asked.getHeaders(FencedHttp.HEADER));
        RequestGuard.Decision decision;
        try {
            decision = gatekeeper.decide(asked.getMethod(), headers, () -> resource.apply(asked));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ServletException("Interrupted before the request was handled; nothing was changed.", e);
        }
        switch (decision) {
            case RequestGuard.Decision.Refuse(Problem problem) -> answer(answer, problem);
            case RequestGuard.Decision.Enter(Stay stay) -> {
                asked.setAttribute(inside, true);
                handle(asked, answer, chain, stay);
            }
        }
    }

    private static void handle(HttpServletRequest request, HttpServletResponse response, FilterChain chain, Stay stay)
            throws IOException, ServletException {
        boolean staysOn = false;
        try {
            chain.doFilter(request, response);
            staysOn = isHandledLater(request, stay);
        } catch (StaleTokenException | ServletException e) {
            StaleTokenException refused = refusal(e);
            if (refused == null || response.isCommitted()) {
                throw e;
            }
            response.reset();
            answer(response, Problem.stale(refused));
        } finally {
            if (!staysOn) {
                stay.close();
            }
        }
    }

    private static boolean isHandledLater(HttpServletRequest request, Stay stay) {
        if (!request.isAsyncStarted()) {
            return false;
        }
        try {
            request.getAsyncContext().addListener(new Leaving(stay));
            return true;
        } catch (IllegalStateException completeMeanwhile) {
            return false;
        }
    }

    /** Frameworks wrap what their handlers throw. */
    private static @Nullable StaleTokenException refusal(Exception thrown) {
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            if (cause instanceof StaleTokenException refused) {
                return refused;
            }
        }
        return null;
    }

    private static void answer(HttpServletResponse response, Problem problem) throws IOException {
        byte[] body = problem.body();
        response.setStatus(problem.status());
        response.setContentType(Problem.TYPE);
        response.setContentLength(body.length);
        problem.headers().forEach(response::setHeader);
        response.getOutputStream().write(body);
    }

    /** Ends the stay with asynchronous handling. */
    private record Leaving(Stay stay) implements AsyncListener {

        @Override
        public void onComplete(AsyncEvent event) {
            stay.close();
        }

        @Override
        public void onTimeout(AsyncEvent event) {
            // Completion comes after it.
        }

        @Override
        public void onError(AsyncEvent event) {
            // Completion comes after it.
        }

        @Override
        public void onStartAsync(AsyncEvent event) {
            // A new cycle forgets its listeners.
            event.getAsyncContext().addListener(this);
        }
    }
}
