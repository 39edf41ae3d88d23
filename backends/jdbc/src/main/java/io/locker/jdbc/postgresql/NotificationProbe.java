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
 * Tries out whether notifications reach a connection, and leaves nobody listening at the server if they do not: one
 * that listens for ever may keep the server's queue of notifications from being emptied.
 */
final class NotificationProbe {
    private static final int MILLIS = 2_000;

    /** Where the trial will most likely fail, which each start has to wait for. */
    private static final int MILLIS_IF_POOLED = 500;

    private static final int ROUNDS = 4;
    private static final String PROCESS = "select pg_backend_pid()";

    private final PostgresRequestSender calls;
    private final Connection connection;
    private final String channel;

    /**
     * Prepares a trial.
     *
     * @param connection one that is to listen, and whose answers are waited for no longer than for any request
     * @param channel an SQL name
     */
    NotificationProbe(PostgresRequestSender calls, Connection connection, String channel) {
        this.calls = calls;
        this.connection = connection;
        this.channel = channel;
    }

    /** Listens, and says whether that is of any use; if it is not, nobody listens afterwards. */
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
     * Whether others are served by the same process of the server between two requests of this connection, or this one
     * by several. A pooler gives out its connections in one order or another, so each round asks in another pattern.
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
                // The server's queue may be full for the moment. Where no pooler is in between nothing else gets lost.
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

    /** Behind a busy pooler the process that listens may be lent to others just now. */
    private void stopListening(int process) throws SQLException {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(MILLIS);
        boolean stopped;
        do {
            stopped = run(";unlisten \"" + channel + '"') == process;
        } while (!stopped && System.nanoTime() - deadline < 0);
    }

    /**
     * Returns the process of the server that serves this connection, and does something more in the same transaction.
     */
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
