package io.locker.guards.jdbc;

import io.locker.api.Hold;
import io.locker.internal.sql.SqlFailure;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.sql.DataSource;

/** Runs a transaction under a hold, retrying if necessary. The body must detect what an earlier attempt has done. */
final class RetriedTransaction {
    private static final int TRIES = 10;
    private static final long PAUSE_MILLIS = 50;

    /** What is done in one transaction. */
    interface Body {
        void run(Connection connection) throws Exception;
    }

    private RetriedTransaction() {}

    /**
     * Retries after a conflict, and after a commit without a response. An exception does not prove that nothing was
     * committed; the caller must look that up.
     */
    static void run(DataSource connections, Hold hold, Body body) throws Exception {
        boolean maybeCommitted = false;
        for (int tries = 1; ; tries++) {
            SQLException failure;
            try {
                once(connections, body);
                return;
            } catch (UnansweredCommitException e) {
                maybeCommitted = true;
                failure = e.why;
            } catch (SQLException e) {
                failure = e;
            }
            boolean mayPass =
                    SqlFailure.isConflict(failure) || (maybeCommitted && SqlFailure.isConnectionFailure(failure));
            // Connector/J gives a lock timeout the SQLSTATE of a conflict.
            if (!mayPass || failure instanceof GuardTimeoutException || tries >= TRIES || !hold.isValid()) {
                throw failure;
            }
            pause(hold);
        }
    }

    /** Pauses before a retry, unless the hold is lost. */
    private static void pause(Hold hold) throws InterruptedException, ExecutionException {
        try {
            hold.lost().get(PAUSE_MILLIS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            // The hold is not lost.
        }
    }

    /** The connection broke during a commit. */
    private static final class UnansweredCommitException extends Exception {
        private static final long serialVersionUID = 1L;

        private final SQLException why;

        UnansweredCommitException(SQLException why) {
            super(why);
            this.why = why;
        }
    }

    private static void once(DataSource connections, Body body) throws Exception {
        Connection connection = connections.getConnection();
        boolean autoCommit = true;
        boolean committed = false;
        try {
            autoCommit = connection.getAutoCommit();
            connection.setAutoCommit(false);
            body.run(connection);
            commit(connection);
            committed = true;
        } finally {
            end(connection, autoCommit, committed);
        }
    }

    /**
     * Ends the transaction. A failure here does not affect the work, which is committed or is discarded with the
     * connection.
     */
    private static void end(Connection connection, boolean autoCommit, boolean committed) {
        try (connection) {
            if (!committed) {
                connection.rollback();
            }
            connection.setAutoCommit(autoCommit);
        } catch (SQLException e) {
            System.getLogger(JdbcMergeGuard.class.getName())
                    .log(System.Logger.Level.DEBUG, "Failed to clean up a connection after its transaction.", e);
        }
    }

    private static void commit(Connection connection) throws SQLException, UnansweredCommitException {
        try {
            connection.commit();
        } catch (SQLException e) {
            if (!SqlFailure.isConnectionFailure(e)) {
                throw e;
            }
            throw new UnansweredCommitException(e);
        }
    }
}
