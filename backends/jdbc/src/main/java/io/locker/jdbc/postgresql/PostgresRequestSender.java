package io.locker.jdbc.postgresql;

import io.locker.jdbc.connection.ConnectionSource;
import io.locker.jdbc.connection.ConnectionSource.BorrowedConnection;
import io.locker.jdbc.connection.ConnectionSource.Purpose;
import io.locker.jdbc.connection.RequestRunner;
import io.locker.jdbc.postgresql.PostgresStatementRunner.ConnectionTraits;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests, each over a connection borrowed for it, and says how those failed that did.
 *
 * <p>A request ends within the request timeout: what waits for a lock at the server is told to give up a little
 * earlier, and what hangs on the way is cut off. An interrupt ends no request; the thread finds it pending afterwards.
 */
final class PostgresRequestSender {

    /** One request. */
    interface Request<T> {

        /**
         * Sends it.
         *
         * @param sql the connection
         * @param lockTimeoutMillis for how many milliseconds at most the server may wait for locks
         */
        T send(PostgresStatementRunner sql, int lockTimeoutMillis) throws SQLException;
    }

    private final ConnectionSource connections;
    private final RequestRunner runner;
    private final PostgresErrors errors;
    private final Duration requestTimeout;
    private volatile ConnectionTraits waitMode = new ConnectionTraits(true, false);

    PostgresRequestSender(ConnectionSource connections, PostgresErrors errors, Duration requestTimeout) {
        this.connections = connections;
        runner = new RequestRunner(connections, errors);
        this.errors = errors;
        this.requestTimeout = requestTimeout;
    }

    PostgresErrors errors() {
        return errors;
    }

    Duration requestTimeout() {
        return requestTimeout;
    }

    /** When the time of a request that begins now is over. */
    long deadline() {
        return System.nanoTime() + requestTimeout.toNanos();
    }

    int parallelism() {
        return connections.parallelism();
    }

    /** Asks once whether the connections lead to the server itself, which remembers what was prepared. */
    void findOutWhetherDirect() {
        boolean direct = ask(Purpose.REQUEST, (sql, lockTimeoutMillis) -> sql.isDirect());
        waitMode = new ConnectionTraits(!direct, waitMode.otherIsolation());
    }

    /** Whether a pooler may stand between, which gives each transaction another connection to the server. */
    boolean arePooled() {
        return waitMode.pooled();
    }

    /** Sends a request that can be repeated without harm; it fails only if it is certain that no answer was had. */
    <T> T ask(Purpose use, Request<T> request) {
        return call(use, request, null, deadline());
    }

    /** Sends a heartbeat, which has a timeout of its own. */
    <T> T beat(Request<T> request, Duration timeout) {
        return call(Purpose.HEARTBEAT, request, null, System.nanoTime() + timeout.toNanos());
    }

    /**
     * Sends a request that must not be repeated, and wakes sessions.
     *
     * @param unheard the same without waking, for a server that cannot: a wake-up is a hint, and costs no write
     */
    <T> T change(Request<T> request, Request<T> unheard, long deadline) {
        return call(Purpose.REQUEST, request, unheard, deadline);
    }

    /** Sends a request that must not be repeated, where heartbeats go. */
    <T> T changeSession(Request<T> request) {
        return call(Purpose.SESSION, request, request, deadline());
    }

    /** Sends a request; one that changes something comes with what to send in its place if the server cannot wake. */
    private <T> T call(Purpose use, Request<T> request, @Nullable Request<T> unheard, long deadline) {
        return runner.run(use, new Attempts<>(request, unheard), unheard != null, deadline);
    }

    /** The attempts at one request, which adapt to a server with another isolation level or without notifications. */
    private final class Attempts<T> implements RequestRunner.Request<T> {
        private final @Nullable Request<T> unheard;
        private Request<T> present;
        private ConnectionTraits traits = waitMode;

        Attempts(Request<T> first, @Nullable Request<T> unheard) {
            present = first;
            this.unheard = unheard;
        }

        @Override
        public T send(Connection connection, long millis) throws SQLException {
            traits = waitMode;
            return present.send(new PostgresStatementRunner(connection, traits), (int) (millis - millis / 10));
        }

        @Override
        public boolean shouldRetry(SQLException e, long millisLeft) {
            if (PostgresErrors.isOtherIsolation(e) && !traits.otherIsolation()) {
                waitMode = new ConnectionTraits(traits.pooled(), true);
                return true;
            }
            if (unheard != null && !present.equals(unheard) && PostgresErrors.mayBeForWaking(e)) {
                present = unheard;
                return true;
            }
            return false;
        }
    }

    boolean usesProgramsConnections() {
        return connections.belongsToProgram();
    }

    /** Borrows a connection for as long as the caller likes. */
    BorrowedConnection openToKeep() {
        try {
            return connections.openToKeep(System.nanoTime() + requestTimeout.toNanos());
        } catch (SQLException e) {
            throw errors.notConnected(e);
        }
    }

    void closeIdleConnections() {
        connections.closeIdle();
    }

    void close() {
        connections.close();
    }
}
