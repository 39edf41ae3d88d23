package io.locker.kubernetes;

import io.locker.api.LockException;
import io.locker.internal.proxy.Route;
import io.locker.internal.proxy.RouteSelector;
import io.locker.internal.proxy.RouteSelector.RoutesFailedException;
import io.locker.kubernetes.LoginSource.Login;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.ServerClock;
import io.locker.spi.TimeSource;
import io.locker.versioned.Attempt;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Makes one attempt at a request, with the current login and on a route that works. This class is thread-safe.
 *
 * <p>If the process has a proxy, Locker also tries a direct connection. Such a proxy is often meant for the internet,
 * and its settings do not exempt the cluster.
 */
final class ApiClient implements AutoCloseable {
    /** Shorter than the idle limits of API servers and usual load balancers, and than the life of any token. */
    private static final long LOGIN_LIFE = TimeUnit.SECONDS.toNanos(55);

    private static final Duration PAUSE_AFTER_FAILED_CONNECT = Duration.ofMillis(300);

    /** A connection gets this long even if its caller gives up earlier, so that short timeouts do not break it. */
    private static final long MIN_PATIENCE = TimeUnit.SECONDS.toNanos(1);

    private static final ApiRequest READINESS = new ApiRequest("get", "/readyz", "");

    private record Dated(Login login, long readAt) {}

    private final LoginSource logins;
    private final TimeSource time;
    private final ServerClock clock;
    private final ApiErrors errors;
    private final AtomicReference<@Nullable Dated> current = new AtomicReference<>();
    private final Map<Route, Transport> transports;
    private final RouteSelector routes;

    ApiClient(Cluster cluster, OpenRequest request, ServerClock clock, ApiErrors errors) {
        this.clock = clock;
        this.errors = errors;
        logins = cluster.logins();
        time = request.time();
        transports = cluster.routes().stream()
                .collect(Collectors.toMap(
                        route -> route, route -> new Transport(cluster.endpoint(), route, request.requestTimeout())));
        routes = new RouteSelector(cluster.routes(), time);
    }

    /** Returns a response that answers the request, and throws {@link LockException} otherwise. */
    ApiResponse call(ApiRequest request, Attempt attempt) {
        attempt.notSent();
        attempt.describeTimeout(logins::describeDelay);
        Login login = login();
        attempt.describeTimeout(() -> errors.timedOut(request, routes.proxyField()));
        String token = login.token();
        try {
            attempt.loggingIn(login.secret(token));
        } catch (LockException stillRefused) {
            retire(login);
            throw stillRefused;
        }
        long sentAt = clock.nanos();
        ApiResponse response = send(request, login, token, attempt);
        if (errors.isFirstDenial(request, response)) {
            attempt.notSent();
            ApiResponse readiness = readiness(login, attempt.remaining());
            if (readiness.isUnready()) {
                throw errors.of(request, response, true);
            }
            if (readiness.isSuccess()) {
                response = send(request, login, token, attempt); // The server may have become ready only just now.
            }
        }
        if (response.status() == 401) {
            attempt.notSent(); // The server has changed nothing, however long the new credentials take.
            attempt.describeTimeout(logins::describeDelay);
            retire(login);
            Login next = logins.readAfterRefusal(login);
            throw next.secret(next.token()).equals(login.secret(token))
                    ? attempt.loginRefused(errors.of(request, response))
                    : attempt.retry(errors.credentialsReplaced(request));
        }
        if (response.isRoutineError()) {
            attempt.pause(response.pause());
            throw attempt.retry(errors.of(request, response));
        }
        errors.check(request, response);
        response.serverTime().ifPresent(serverTime -> {
            clock.observe(serverTime, sentAt);
            logins.accepted(serverTime);
        });
        return response;
    }

    private ApiResponse send(ApiRequest request, Login login, String token, Attempt attempt) {
        try {
            return routes.send(
                    attempt.remaining(),
                    route -> callOn(route, new Exchange(request, login, token, attempt::sending), attempt));
        } catch (RoutesFailedException e) {
            // What broke this connection has probably broken the idle ones too, perhaps silently.
            retire(login);
            attempt.pause(attempt.isSent() ? Duration.ZERO : PAUSE_AFTER_FAILED_CONNECT);
            throw errors.unanswered(request, attempt.isSent(), " " + e.getMessage(), e.last());
        } finally {
            closeIfRetired(login);
        }
    }

    private RouteSelector.Call<ApiResponse> callOn(Route route, Exchange exchange, Attempt attempt) {
        long now = time.nanos();
        attempt.onAbandon(() -> time.at(now + MIN_PATIENCE, exchange::close));
        return new RouteSelector.Call<>() {
            @Override
            public ApiResponse send() throws IOException {
                try (exchange) {
                    return transport(route).send(exchange);
                }
            }

            @Override
            public void abortIfConnecting() {
                exchange.closeUnlessSent();
            }

            @Override
            public boolean mayTryAnotherRoute() {
                return !attempt.isSent();
            }
        };
    }

    private Transport transport(Route route) {
        return Objects.requireNonNull(transports.get(route));
    }

    /** Returns the login for the next request. Reading it again also replaces the connections. */
    Login login() {
        Dated known = current.get();
        if (known != null) {
            if (time.nanos() - known.readAt < LOGIN_LIFE && logins.isCurrent(known.login)) {
                return known.login;
            }
            retire(known.login);
        }
        Dated fresh = new Dated(logins.read(), time.nanos());
        Dated other = current.compareAndExchange(null, fresh);
        return (other == null ? fresh : other).login;
    }

    /** Starts a watch on the route that has worked last. */
    ApiResponse watch(Exchange exchange) throws IOException {
        return transport(routes.preferred()).send(exchange);
    }

    /** Asks whether the server is ready, on the route that has worked last. No response counts as a 503. */
    ApiResponse readiness(Login login, Duration timeout) {
        Exchange exchange = new Exchange(READINESS, login, login.token(), () -> {});
        TimeSource.Timer timer = time.at(time.nanos() + timeout.toNanos(), exchange::close);
        try (exchange) {
            return transport(routes.preferred()).send(exchange);
        } catch (IOException e) {
            return new ApiResponse(503, new Node(null), "", "");
        } finally {
            timer.cancel();
            closeIfRetired(login);
        }
    }

    /** Closes the idle connections now, and the others after their requests. */
    void disconnect() {
        Dated known = current.get();
        if (known != null) {
            retire(known.login);
        }
    }

    private void retire(Login login) {
        current.updateAndGet(known -> known != null && known.login.equals(login) ? null : known);
        closeIfRetired(login);
    }

    /**
     * Closes the idle connections of a login that has been replaced. Called after each request has returned its own.
     */
    void closeIfRetired(Login login) {
        Dated known = current.get();
        if (known == null || !known.login.equals(login)) {
            transports.values().forEach(transport -> transport.closeIdle(login));
        }
    }

    @Override
    public void close() {
        transports.values().forEach(Transport::close);
        logins.close();
    }
}
