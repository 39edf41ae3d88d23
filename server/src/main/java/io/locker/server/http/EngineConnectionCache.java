package io.locker.server.http;

import io.locker.server.engine.ConnectionAcceptor;
import io.locker.server.engine.NotServingException;
import io.locker.server.http.request.Problem;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/** The connections to the engine: one for each acceptor, opened when it is first needed. */
@SuppressWarnings("FutureReturnValueIgnored") // a connection that was not opened needs no closing
final class EngineConnectionCache {
    private final Executor opener;
    private final Duration replyTimeout;
    private final int most;
    private final Map<ConnectionAcceptor, CompletableFuture<EngineConnection>> open = new ConcurrentHashMap<>();

    /**
     * Creates an empty cache.
     *
     * @param opener the executor that opens connections, which may block briefly
     * @param replyTimeout the maximum wait for a response
     * @param most the maximum number of connections
     */
    EngineConnectionCache(Executor opener, Duration replyTimeout, int most) {
        this.opener = opener;
        this.replyTimeout = replyTimeout;
        this.most = most;
    }

    /** Returns the connection of an acceptor. */
    CompletableFuture<EngineConnection> of(ConnectionAcceptor acceptor) {
        CompletableFuture<EngineConnection> present = open.get(acceptor);
        if (present != null) {
            return present;
        }
        if (open.size() >= most) {
            closeIdle();
        }
        if (open.size() >= most) {
            return CompletableFuture.failedFuture(
                    Problem.unavailable("The node has too many internal connections. limit=" + most)
                            .refused());
        }
        CompletableFuture<EngineConnection> fresh = new CompletableFuture<>();
        CompletableFuture<EngineConnection> before = open.putIfAbsent(acceptor, fresh);
        if (before == null) {
            opener.execute(() -> connect(acceptor, fresh));
            return fresh;
        }
        return before;
    }

    private void connect(ConnectionAcceptor acceptor, CompletableFuture<EngineConnection> fresh) {
        EngineConnection connection = new EngineConnection(replyTimeout, over -> open.remove(acceptor, fresh));
        try {
            connection.open(acceptor);
            fresh.complete(connection);
            if (connection.isOver()) {
                open.remove(acceptor, fresh);
            }
        } catch (NotServingException e) {
            open.remove(acceptor, fresh);
            fresh.completeExceptionally(new EngineUnavailableException(String.valueOf(e.getMessage()), e.leader()));
        } catch (RuntimeException e) {
            open.remove(acceptor, fresh);
            fresh.completeExceptionally(e);
        }
    }

    /** Closes the idle connections. */
    private void closeIdle() {
        open.forEach((acceptor, connection) -> {
            EngineConnection ready = connection.getNow(null);
            if (ready != null && ready.isIdle() && open.remove(acceptor, connection)) {
                opener.execute(ready::close);
            }
        });
    }

    void close() {
        open.values().forEach(connection -> connection.thenAccept(EngineConnection::close));
        open.clear();
    }
}
