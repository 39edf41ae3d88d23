package io.locker.guards.jdbc;

import java.sql.SQLException;
import java.sql.SQLTimeoutException;

/**
 * Thrown when a check has waited as long as it may for another transaction, usually that of an earlier holder that
 * hangs. The token was not accepted. The caller must roll back, and may retry, but gets no further until the other
 * transaction has ended.
 *
 * <p>The message names the other database session if the database tells it, and gives the statement that ends it. The
 * SQLSTATE and the error code are those of the cause, which is the database's own error.
 *
 * <p>Only PostgreSQL tells which session has the row. MariaDB and MySQL show other sessions to a user with the
 * {@code PROCESS} privilege, and H2 and HSQLDB to an administrator. On those databases, the message lists
 * {@code candidates} if several transactions are open. The other databases name no session.
 */
public final class GuardTimeoutException extends SQLTimeoutException {
    private static final long serialVersionUID = 1L;

    GuardTimeoutException(String fields, SQLException cause) {
        super(
                "An earlier holder's transaction is still open, so the guard has stopped waiting for it, and nothing"
                        + " was changed. If that transaction hangs, end its database session or its process. " + fields,
                cause.getSQLState(),
                cause.getErrorCode(),
                cause);
    }
}
