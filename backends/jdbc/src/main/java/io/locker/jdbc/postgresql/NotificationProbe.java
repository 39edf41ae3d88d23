package io.locker.jdbc.postgresql;

import io.locker.api.BackendUnavailableException;
import io.locker.api.NotPermittedException;
import io.locker.jdbc.connection.ConnectionSource.Purpose;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.TimeUnit;
import org.postgresql.PGConnection;

/**
 * Tests whether notifications reach a connection, and stops listening if they do not. A listener that stays registered
 * may prevent the server's notification queue from being emptied.
 */
final class NotificationProbe {
    private static final int MILLIS = 2_000;

    /** A shorter wait behind a pooler, where the probe will probably fail and so delays every start. */
    private static final int MILLIS_IF_POOLED = 500;

    private static final int ROUNDS = 4;
    private static final String PROCESS = "select pg_backend_pid()";

    private final PostgresRequestSender calls;
    private final Connection connection;
    private final String channel;

    /**
     * Creates a probe.
     *
     * @param connection the connection that is to listen, with the normal request timeout
     * @param channel an SQL name
     */
    NotificationProbe(PostgresRequestSender calls, Connection connection, String channel) {
        this.calls = calls;
        this.connection = connection;
        this.channel = channel;
    }

    /** Starts listening, and returns whether notifications arrive; if they do not, it stops listening again. */
    boolean succeeds() throws SQLException {
        if (!connection.isWrapperFor(PGConnection.class) || (calls.arePooled() && isShared())) {
            return false;
        }
        int process = run(";listen \"" + channel + "\" " + PostgresDialect.comment(connection));
        if (isHeard()) {
            return true;
        }
        stopListening(process);
        return false;
    }

    /**
     * Returns whether the server process serves other connections between two requests of this one, or several
     * processes serve this one. A pooler may hand out its connections in any order, so each round uses a different
     * pattern.
     */
    private boolean isShared() throws SQLException {
        int own = run("");
        for (int round = 1; round <= ROUNDS; round++) {
            for (int i = 0; i < round; i++) {
                if (calls.ask(Purpose.REQUEST, (sql, lockTimeoutMillis) -> sql.one(row -> row.getInt(1), PROCESS))
                        == own) {
                    return true;
                }
            }
            if (run("") != own) {
                return true;
            }
        }
        return false;
    }

    private boolean isHeard() throws SQLException {
        try {
            calls.ask(
                    Purpose.REQUEST,
                    (sql, lockTimeoutMillis) -> sql.all(row -> true, "select pg_notify(?, '')", channel));
        } catch (BackendUnavailableException | NotPermittedException e) {
            if (e.getCause() instanceof SQLException said && PostgresErrors.mayBeForWaking(said)) {
                // The server's queue may be temporarily full. Without a pooler, nothing else can lose notifications.
                return !calls.arePooled();
            }
            throw e;
        }
        int trial = calls.arePooled() ? MILLIS_IF_POOLED : MILLIS;
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(trial);
        while (PostgresWakeUps.notifications(connection, trial).length == 0) {
            if (System.nanoTime() - deadline >= 0) {
                return false;
            }
        }
        return true;
    }

    /** Behind a busy pooler, the listening server process may currently be lent to another client. */
    private void stopListening(int process) throws SQLException {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(MILLIS);
        boolean stopped;
        do {
            stopped = run(";unlisten \"" + channel + '"') == process;
        } while (!stopped && System.nanoTime() - deadline < 0);
    }

    /** Returns the id of the server process for this connection, and runs more SQL in the same transaction. */
    private int run(String more) throws SQLException {
        connection.setNetworkTimeout(
                Runnable::run, (int) Math.max(1, calls.requestTimeout().toMillis()));
        try (Statement statement = connection.createStatement();
                ResultSet result = statement.execute(PROCESS + more) ? statement.getResultSet() : null) {
            if (result == null || !result.next()) {
                throw new SQLException("The server did not return its process id.");
            }
            return result.getInt(1);
        }
    }
}
