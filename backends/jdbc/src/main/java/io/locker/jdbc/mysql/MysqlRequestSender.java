package io.locker.jdbc.mysql;

import io.locker.internal.sql.SqlProduct;
import io.locker.jdbc.choice.StoreName;
import io.locker.jdbc.choice.StoreSurvey;
import io.locker.jdbc.connection.ConnectionSource;
import io.locker.jdbc.connection.ConnectionSource.Purpose;
import io.locker.jdbc.connection.RequestRunner;
import io.locker.jdbc.connection.Row;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;

/** Sends statements, each on a borrowed connection and within a timeout. An interrupt ends no request. */
final class MysqlRequestSender {
    /** The server counts lock timeouts in whole seconds, so with less time the client would give up first. */
    private static final long SHORTEST_LOCK_WAIT_MILLIS = 1_200;

    private final ConnectionSource connections;
    private final RequestRunner runner;
    private final MysqlErrors errors;
    private final Duration requestTimeout;

    MysqlRequestSender(ConnectionSource connections, MysqlErrors errors, Duration requestTimeout) {
        this.connections = connections;
        runner = new RequestRunner(connections, errors);
        this.errors = errors;
        this.requestTimeout = requestTimeout;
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

    /** Returns whether a request may wait at the server without holding up other requests, or the application. */
    boolean canSpareConnection() {
        return !connections.belongsToProgram() && parallelism() >= ConnectionSource.DEFAULT_CONNECTIONS;
    }

    MysqlErrors errors() {
        return errors;
    }

    /** Sends a statement that is safe to repeat. */
    <T> List<T> ask(Purpose use, MysqlStatement statement, Row<T> reader) {
        return send(use, statement, reader, false, deadline());
    }

    /** Sends several statements on one connection. They must be safe to repeat. */
    <T> T ask(RequestRunner.Request<T> statements) {
        return run(Purpose.REQUEST, statements, false, deadline());
    }

    StoreSurvey survey(String prefix) {
        return ask((connection, millis) -> StoreSurvey.of(connection, SqlProduct.MYSQL, new StoreName(prefix, true)));
    }

    /** Runs a statement that is safe to repeat, but gives up at the first lock timeout. */
    void tryOnce(MysqlStatement statement) {
        runner.run(
                Purpose.REQUEST,
                (connection, millis) -> statement.run(connection, millis, row -> 0),
                false,
                deadline());
    }

    /** Sends a statement that must not take effect twice. */
    <T> List<T> change(Purpose use, MysqlStatement statement, Row<T> reader) {
        return send(use, statement, reader, true, deadline());
    }

    /** Sends a statement that must not take effect twice, for a request that began earlier. */
    <T> List<T> change(MysqlStatement statement, Row<T> reader, long deadline) {
        return send(Purpose.REQUEST, statement, reader, true, deadline);
    }

    <T> List<T> beat(MysqlStatement statement, Row<T> reader, Duration timeout) {
        return send(Purpose.HEARTBEAT, statement, reader, false, System.nanoTime() + timeout.toNanos());
    }

    private <T> List<T> send(Purpose use, MysqlStatement statement, Row<T> reader, boolean changes, long deadline) {
        return run(use, (connection, millis) -> statement.run(connection, millis, reader), changes, deadline);
    }

    private <T> T run(Purpose use, RequestRunner.Request<T> statements, boolean changes, long deadline) {
        RequestRunner.Request<T> request = new RequestRunner.Request<>() {
            @Override
            public T send(Connection connection, long millis) throws SQLException {
                return statements.send(connection, millis);
            }

            @Override
            public boolean shouldRetry(SQLException e, long millisLeft) {
                return e.getErrorCode() == MysqlErrors.DEADLOCK
                        || (e.getErrorCode() == MysqlErrors.LOCK_WAIT && millisLeft >= SHORTEST_LOCK_WAIT_MILLIS);
            }
        };
        return runner.run(use, request, changes, deadline);
    }

    void closeIdleConnections() {
        connections.closeIdle();
    }

    void close() {
        connections.close();
    }
}
