package io.locker.jdbc.portable;

import io.locker.api.BackendUnavailableException;
import io.locker.internal.sql.SqlFailure;
import io.locker.jdbc.connection.ConnectionSource;
import io.locker.jdbc.connection.ConnectionSource.Purpose;
import io.locker.jdbc.connection.Connections;
import io.locker.jdbc.connection.RequestRunner;
import io.locker.jdbc.connection.SqlErrors;
import io.locker.jdbc.connection.StatementCache;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.TimeSource;
import io.locker.versioned.Attempt;
import io.locker.versioned.StoreRunner;
import io.locker.versioned.StoreRunner.Kind;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Runs statements on the client's connections, and classifies their errors for the runner. Thread-safe.
 *
 * <p>The driver runs on Locker's threads. H2, HSQLDB and Derby have no working network timeout, an interrupt closes the
 * files of an embedded database, and a pool may enlist a connection in the caller's transaction.
 *
 * <p>Errors are classified by state and code together, without knowing the product, which a failed login does not
 * reveal. An unknown error of a write is an unknown outcome.
 *
 * <p>If a login times out, H2's driver leaves its socket open until the next garbage collection.
 */
final class SqlRequests {
    /** Two more than heartbeats need, because one can be stuck on a dead connection. */
    private static final int MAX_HEARTBEATS = 3;

    /** More than a usual pool has. A data source may have no limit, and each connection is costly for a database. */
    private static final int MAX_PINGS = 32;

    /** The driver cancels a statement before it drops the connection, which a blocked server may not notice. */
    private static final int CANCEL_SECONDS = 1;

    /** The statements of one request. */
    interface Work<T> {
        /** Runs on a connection in autocommit mode; each statement should take at most {@code seconds}. */
        T run(StatementCache statements, int seconds) throws SQLException;
    }

    private final ConnectionSource connections;
    private final SqlErrors errors;
    private final RequestRunner onConnection;
    private final StoreRunner runner;
    private volatile boolean inMemory;

    SqlRequests(ConnectionSource connections, SqlErrors errors, int maxRequests, OpenRequest request) {
        this.connections = connections;
        this.errors = errors;
        onConnection = new RequestRunner(connections, errors);
        // Drivers and pools know only the system's clock.
        OpenRequest inRealTime = new OpenRequest(request.uri(), request.requestTimeout(), TimeSource.system());
        runner = new StoreRunner("jdbc", inRealTime, maxRequests, MAX_HEARTBEATS);
        if (connections.belongsToProgram()) {
            runner.probePoolWith(MAX_PINGS, this::ping);
        }
    }

    private void ping(Attempt attempt) {
        try {
            connections.pingPool(System.nanoTime() + attempt.remaining().toNanos());
        } catch (SQLException e) {
            throw errors.notConnected(e);
        }
    }

    SqlErrors errors() {
        return errors;
    }

    StoreRunner runner() {
        return runner;
    }

    /** Identifies the database. This is the first request. */
    Database connect(Duration timeout) {
        Database database = ask(timeout, (statements, seconds) -> Database.of(statements.connection()));
        inMemory = database.inMemory();
        return database;
    }

    /** Passes a request that is safe to repeat to the runner, and waits for it. */
    <T> T ask(Duration timeout, Work<T> work) {
        return runner.run(Kind.READ, timeout, attempt -> send(attempt, work));
    }

    /** Sends a request that is safe to repeat, from one of the runner's threads. */
    <T> T send(Duration timeout, Work<T> work) {
        return send(Kind.READ, timeout, work);
    }

    /** Makes an attempt. The database has rolled back a statement that lost a conflict, so a retry is safe. */
    <T> T send(Attempt attempt, Work<T> work) {
        attempt.notSent();
        attempt.onAbandon(this::closeIdle); // They may be as dead as this one.
        attempt.describeTimeout(() ->
                new BackendUnavailableException("The database did not respond in time. " + errors.server(), null));
        try {
            return send(attempt.kind(), attempt.remaining(), (statements, seconds) -> {
                try {
                    attempt.sending();
                } catch (BackendUnavailableException e) {
                    // With this state, the connection stays in the pool.
                    throw new SQLException(e.getMessage(), SqlFailure.ROLLED_BACK_STATE, e);
                }
                return work.run(statements, seconds);
            });
        } catch (BackendUnavailableException e) {
            throw SqlErrors.isCausedBy(e, SqlFailure.CONFLICT) ? attempt.retry(e) : e;
        }
    }

    private <T> T send(Kind kind, Duration timeout, Work<T> work) {
        long deadline = System.nanoTime() + timeout.toNanos();
        Purpose use = kind == Kind.READ || kind == Kind.WRITE ? Purpose.REQUEST : Purpose.SESSION;
        return onConnection.run(
                use, new Call<>(work, deadline), kind == Kind.WRITE || kind == Kind.HEARTBEAT, deadline);
    }

    /** Closes the unused connections, unless the database is in memory and would end with the last one. */
    void closeIdle() {
        if (!inMemory) {
            connections.closeIdle();
        }
    }

    void closeConnections() {
        connections.close();
    }

    void close() {
        runner.close(this::closeConnections);
    }

    private record Call<T>(Work<T> work, long deadline) implements RequestRunner.Request<T> {
        @Override
        public int setDeadline(Connection connection, long until) throws SQLException {
            // The statement's timeout is rounded up to a second.
            int millis = Connections.millisUntil(until + TimeUnit.SECONDS.toNanos(1 + CANCEL_SECONDS));
            PortableDialect.INSTANCE.setNetworkTimeout(connection, millis);
            return millis;
        }

        @Override
        public T send(Connection connection, long millis) throws SQLException {
            return send(StatementCache.none(connection), millis);
        }

        @Override
        public T send(StatementCache statements, long millis) throws SQLException {
            try {
                return work.run(statements, PortableDialect.secondsUntil(deadline));
            } catch (SQLException e) {
                throw SqlFailure.of(e) == SqlFailure.OTHER
                                && !statements.connection().isValid(CANCEL_SECONDS)
                        ? new SQLException(e.getMessage(), SqlFailure.BROKEN_STATE, e.getErrorCode(), e)
                        : e;
            }
        }
    }
}
