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
 * Sends requests, each on a borrowed connection, and translates their failures.
 *
 * <p>A request ends within the request timeout: a wait for a lock on the server times out slightly earlier, and a
 * hanging connection is cut. An interrupt does not end a request, and the thread's interrupt status is preserved.
 */
final class PostgresRequestSender {

    /** One request. */
    interface Request<T> {

        /** Sends the request, for which the server may wait for locks at most {@code lockTimeoutMillis}. */
        T send(PostgresStatementRunner sql, int lockTimeoutMillis) throws SQLException;
    }

    private final ConnectionSource connections;
    private final RequestRunner runner;
    private final PostgresErrors errors;
    private final Duration requestTimeout;
    private volatile ConnectionTraits knownTraits = new ConnectionTraits(true, false);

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

    /** Returns the deadline of a request that begins now. */
    long deadline() {
        return System.nanoTime() + requestTimeout.toNanos();
    }

    int parallelism() {
        return connections.parallelism();
    }

    long roundTripNanos() {
        return runner.roundTripNanos();
    }

    /** Determines once whether connections go directly to the server, which keeps prepared statements. */
    void findOutWhetherDirect() {
        boolean direct = ask(Purpose.REQUEST, (sql, lockTimeoutMillis) -> sql.isDirect());
        knownTraits = new ConnectionTraits(!direct, knownTraits.otherIsolation());
    }

    /** Returns whether there may be a pooler that gives each transaction a different server connection. */
    boolean arePooled() {
        return knownTraits.pooled();
    }

    /** Sends a request that is safe to repeat, and therefore never has an unknown outcome. */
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
     * @param withoutWakeUps the same request without wake-ups, for a server that cannot send them; a wake-up is only a
     *     hint, and must not make a write fail
     */
    <T> T change(Request<T> request, Request<T> withoutWakeUps, long deadline) {
        return call(Purpose.REQUEST, request, withoutWakeUps, deadline);
    }

    /** Sends a request that must not be repeated, on the heartbeat connection. */
    <T> T changeSession(Request<T> request) {
        return call(Purpose.SESSION, request, request, deadline());
    }

    /** Sends a request. One that changes data has a fallback for a server that cannot send wake-ups. */
    private <T> T call(Purpose use, Request<T> request, @Nullable Request<T> withoutWakeUps, long deadline) {
        return runner.run(use, new Attempts<>(request, withoutWakeUps), withoutWakeUps != null, deadline);
    }

    /** The attempts at one request, which adapt to a server with another isolation level or without notifications. */
    private final class Attempts<T> implements RequestRunner.Request<T> {
        private final @Nullable Request<T> withoutWakeUps;
        private Request<T> present;
        private ConnectionTraits traits = knownTraits;

        Attempts(Request<T> first, @Nullable Request<T> withoutWakeUps) {
            present = first;
            this.withoutWakeUps = withoutWakeUps;
        }

        @Override
        public T send(Connection connection, long millis) throws SQLException {
            traits = knownTraits;
            return present.send(new PostgresStatementRunner(connection, traits), (int) (millis - millis / 10));
        }

        @Override
        public boolean shouldRetry(SQLException e, long millisLeft) {
            if (PostgresErrors.isOtherIsolation(e) && !traits.otherIsolation()) {
                knownTraits = new ConnectionTraits(traits.pooled(), true);
                return true;
            }
            if (withoutWakeUps != null && !present.equals(withoutWakeUps) && PostgresErrors.mayBeForWaking(e)) {
                present = withoutWakeUps;
                return true;
            }
            return false;
        }
    }

    boolean usesProgramsConnections() {
        return connections.belongsToProgram();
    }

    /** Borrows a connection that the caller may keep indefinitely. */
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
