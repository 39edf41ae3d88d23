package io.locker.jdbc.connection;

import io.locker.api.LockException;
import io.locker.jdbc.connection.ConnectionSource.BorrowedConnection;
import io.locker.jdbc.connection.ConnectionSource.Purpose;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAccumulator;

/**
 * Runs each request on a borrowed connection and before a deadline. If a failure may be due to an old connection, and a
 * repetition is safe, it runs the request once more on a new one. An interrupt ends no request, and stays pending.
 * Thread-safe.
 */
public final class RequestRunner {
    /** After a new connection was denied too, further denials cause no login for this long. */
    private static final long DENIAL_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** What an error says about a request and its connection. */
    public enum Fault {
        /** The request failed, and the connection is intact. */
        FAILED,
        /** The user lacks a privilege. Nothing has changed, and a new connection may log in as another user. */
        DENIED,
        /** The server is read-only. Nothing has changed, and a new connection may reach the primary. */
        READ_ONLY,
        /** The connection is unusable, and the outcome is unknown. */
        BROKEN
    }

    /** Interprets the errors of one kind of database. */
    public interface Errors {
        Fault classify(SQLException e);

        /** Returns the exception for a request that was not sent. */
        LockException notConnected(SQLException e);

        /** Returns the exception for a request that was not sent, by a client that has had a connection before. */
        default LockException notReconnected(SQLException e) {
            return notConnected(e);
        }

        /** Returns the exception for a request that was sent; {@code changes} is false if it is safe to repeat. */
        LockException failed(SQLException e, boolean changes);
    }

    /** One request, for one thread. */
    public interface Request<T> {
        /** Sends the request on a connection whose network timeout is {@code millis}. */
        T send(Connection connection, long millis) throws SQLException;

        /** Likewise, for a request that can use the statements that the connection keeps. */
        default T send(StatementCache statements, long millis) throws SQLException {
            return send(statements.connection(), millis);
        }

        /** Sets the connection's network timeout, and returns it in milliseconds. */
        default int setDeadline(Connection connection, long deadline) throws SQLException {
            return Connections.setDeadline(connection, deadline);
        }

        /** Returns whether to send the request again after an error that left the connection intact. */
        default boolean shouldRetry(SQLException e, long millisLeft) {
            return false;
        }
    }

    private final ConnectionSource connections;
    private final Errors errors;
    private final LongAccumulator fastestNanos = new LongAccumulator(Math::min, Long.MAX_VALUE);
    private volatile long deniedUntil = System.nanoTime();
    private volatile boolean hasConnected;

    public RequestRunner(ConnectionSource connections, Errors errors) {
        this.connections = connections;
        this.errors = errors;
    }

    /**
     * Runs a request.
     *
     * @param changes whether the request must not take effect twice
     * @param deadline a value of {@link System#nanoTime()}
     */
    public <T> T run(Purpose use, Request<T> request, boolean changes, long deadline) {
        boolean interrupted = Thread.interrupted();
        try {
            return connections.belongsToProgram()
                    ? TransactionShield.call(() -> attempt(use, request, changes, deadline))
                    : attempt(use, request, changes, deadline);
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Returns the time of the fastest request so far, which estimates the round trip; 0 before the first one. */
    public long roundTripNanos() {
        long fastest = fastestNanos.get();
        return fastest == Long.MAX_VALUE ? 0 : fastest;
    }

    private <T> T attempt(Purpose use, Request<T> request, boolean changes, long deadline) {
        boolean reconnected = false;
        while (true) {
            BorrowedConnection loan = borrow(use, deadline);
            boolean usable = false;
            try {
                long sentAt = System.nanoTime();
                T result = request.send(loan.statements(), request.setDeadline(loan.connection(), deadline));
                fastestNanos.accumulate(System.nanoTime() - sentAt);
                usable = true;
                return result;
            } catch (SQLException e) {
                if (Connections.isSilence(e)) {
                    loan.reportSilent();
                    throw errors.failed(e, changes);
                }
                Fault fault = errors.classify(e);
                boolean old = !reconnected && !loan.isFresh();
                usable = fault == Fault.FAILED || (fault == Fault.DENIED && !mayBeRotatedAway(old));
                long millisLeft = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
                boolean again =
                        usable ? request.shouldRetry(e, millisLeft) : old && !(changes && fault == Fault.BROKEN);
                if (!again || millisLeft <= 0) {
                    throw errors.failed(e, changes);
                }
                reconnected |= !usable;
            } finally {
                loan.end(usable);
            }
        }
    }

    /** Returns whether a denial justifies a new login, which may use newer credentials. */
    private boolean mayBeRotatedAway(boolean oldConnection) {
        long now = System.nanoTime();
        if (!oldConnection) {
            deniedUntil = now + DENIAL_PAUSE_NANOS;
        }
        return now - deniedUntil >= 0;
    }

    private BorrowedConnection borrow(Purpose use, long deadline) {
        try {
            BorrowedConnection loan = connections.borrow(use, deadline);
            hasConnected = true;
            return loan;
        } catch (SQLException e) {
            throw hasConnected ? errors.notReconnected(e) : errors.notConnected(e);
        }
    }
}
