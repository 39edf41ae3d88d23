package io.locker.server.http;

import io.locker.server.access.ClientAuthenticator;
import io.locker.server.access.Credentials;
import io.locker.server.engine.ConnectionAcceptor;
import io.locker.server.http.request.ApiRequest;
import io.locker.server.http.request.Route;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Routes each request to its handler. */
@SuppressWarnings("FutureReturnValueIgnored") // the exchange receives every outcome
final class RequestRouter {
    private final ClientAuthenticator admission;
    private final EngineConnectionCache connections;
    private final ClaimController claims;
    private final SessionController sessions;
    private final NodeController views;
    private final Optional<UiController> page;

    RequestRouter(
            ClientAuthenticator admission,
            EngineConnectionCache connections,
            ClaimController claims,
            NodeController views,
            Optional<UiController> page) {
        this.admission = admission;
        this.connections = connections;
        this.claims = claims;
        this.sessions = new SessionController(claims);
        this.views = views;
        this.page = page;
    }

    /** Returns the web page if the node serves it and the path belongs to it. */
    Optional<UiController> pageAt(String path) {
        return UiController.isOwnPath(path) ? page : Optional.empty();
    }

    /**
     * Handles a request.
     *
     * @param read parses the request
     * @param stream starts an event stream instead of a response
     */
    void answer(
            Exchange exchange, Route route, Supplier<ApiRequest> read, Credentials who, Supplier<EventStream> stream) {
        try {
            ConnectionAcceptor acceptor = admit(route, who);
            ApiRequest wanted = read.get();
            if (wanted instanceof ApiRequest.NodeRequest ofNode) {
                views.answer(exchange, ofNode.route());
            } else if (acceptor != null) {
                BiConsumer<EngineConnection, @Nullable Throwable> next =
                        exchange.then(connection -> answer(exchange, connection, wanted, stream));
                CompletableFuture<EngineConnection> connection = connections.of(acceptor);
                if (connection.isDone()) {
                    connection.whenComplete(next);
                } else {
                    connection.whenCompleteAsync(next, exchange.loop());
                }
            }
        } catch (RuntimeException e) {
            exchange.fail(e);
        }
    }

    private @Nullable ConnectionAcceptor admit(Route route, Credentials who) {
        if (route == Route.CLUSTER) {
            admission.requireAdministrator(who);
        }
        return route.isOfNode() ? null : admission.admit(who);
    }

    private void answer(
            Exchange exchange, EngineConnection connection, ApiRequest wanted, Supplier<EventStream> stream) {
        switch (wanted) {
            case ApiRequest.Acquire acquire -> claims.acquire(exchange, connection, acquire);
            case ApiRequest.Await await -> claims.await(exchange, connection, await);
            case ApiRequest.Renew renew -> claims.renew(exchange, connection, renew);
            case ApiRequest.Release release -> claims.release(exchange, connection, release);
            case ApiRequest.Break breaking -> LockAdministrationController.breakHolds(exchange, connection, breaking);
            case ApiRequest.ListLocks list -> LockAdministrationController.list(exchange, connection, list);
            case ApiRequest.OpenSession open -> sessions.open(exchange, connection, open);
            case ApiRequest.Show show
            when show.again() -> LockAdministrationController.watch(exchange, connection, show.name(), stream);
            case ApiRequest.Show show -> LockAdministrationController.show(exchange, connection, show.name());
            case ApiRequest.SessionRequest ofSession
            when ofSession.route() == Route.WATCH_SESSION ->
                sessions.watch(exchange, connection, ofSession.session(), stream);
            case ApiRequest.SessionRequest ofSession -> sessions.of(exchange, connection, ofSession);
            case ApiRequest.NodeRequest _ -> {}
        }
    }
}
