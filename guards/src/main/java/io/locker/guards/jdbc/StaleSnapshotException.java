package io.locker.guards.jdbc;

import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when a transaction reads from a snapshot that lacks the commit of another guarded transaction, so that its
 * writes could undo that commit. The caller must roll back, and may retry the whole transaction. The SQLSTATE is 40001.
 */
public final class StaleSnapshotException extends SQLTransactionRollbackException {
    private static final long serialVersionUID = 1L;

    StaleSnapshotException(String fields, @Nullable SQLException cause) {
        super(
                "The transaction's snapshot is older than the last guarded commit; retry the transaction. " + fields,
                "40001",
                cause == null ? 0 : cause.getErrorCode(),
                cause);
    }
}
