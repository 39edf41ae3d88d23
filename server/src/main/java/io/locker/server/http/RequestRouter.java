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
        if (wanted instanceof ApiRequest.Acquire acquire) {
            claims.acquire(exchange, connection, acquire);
        } else if (wanted instanceof ApiRequest.Await await) {
            claims.await(exchange, connection, await);
        } else if (wanted instanceof ApiRequest.Renew renew) {
            claims.renew(exchange, connection, renew);
        } else if (wanted instanceof ApiRequest.Release release) {
            claims.release(exchange, connection, release);
        } else if (wanted instanceof ApiRequest.Break breaking) {
            LockAdministrationController.breakHolds(exchange, connection, breaking);
        } else if (wanted instanceof ApiRequest.ListLocks list) {
            LockAdministrationController.list(exchange, connection, list);
        } else if (wanted instanceof ApiRequest.OpenSession open) {
            sessions.open(exchange, connection, open);
        } else if (wanted instanceof ApiRequest.Show show && show.again()) {
            LockAdministrationController.watch(exchange, connection, show.name(), stream);
        } else if (wanted instanceof ApiRequest.Show show) {
            LockAdministrationController.show(exchange, connection, show.name());
        } else if (wanted instanceof ApiRequest.SessionRequest ofSession && ofSession.route() == Route.WATCH_SESSION) {
            sessions.watch(exchange, connection, ofSession.session(), stream);
        } else if (wanted instanceof ApiRequest.SessionRequest ofSession) {
            sessions.of(exchange, connection, ofSession);
        }
    }
}
