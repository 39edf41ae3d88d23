package io.locker.guards.jdbc;

import io.locker.api.Hold;
import io.locker.internal.holding.HoldOrigin;
import io.locker.internal.sql.SqlFailure;
import io.locker.internal.sql.SqlProduct;
import java.sql.SQLException;
import java.util.List;

/**
 * Puts back a guard's table that a test has dropped. It does so only for locks in memory, whose tokens protect nothing
 * outside the process: a new table would accept a stale token of any other store. Not public API.
 *
 * @param guard names the table
 * @param statements the connection of the guarded transaction
 * @param creation creates the table on another connection, because that statement ends a transaction on some databases
 */
@org.jetbrains.annotations.ApiStatus.Internal
public record TableRepair(JdbcGuard guard, Statements statements, Runnable creation) {
    /** A check of tokens in the guarded transaction. */
    public interface Check {
        /**
         * Accepts the tokens, or rejects them.
         *
         * @throws SQLException if the database fails
         */
        void run() throws SQLException;
    }

    /**
     * Runs a check, and creates the table for it if that is missing and the holds are in memory.
     *
     * @param holds the holds of one client
     * @param check checks their tokens
     * @throws SQLException if the database fails
     */
    public void run(List<Hold> holds, Check check) throws SQLException {
        boolean isMock = guard.table() == null;
        if (isMock || !isInMemory(holds)) {
            check.run();
        } else if (statements.product() == SqlProduct.POSTGRESQL) {
            lookBefore(check);
        } else {
            retryIfMissing(check);
        }
    }

    private static boolean isInMemory(List<Hold> holds) {
        return holds.stream()
                .findFirst()
                .flatMap(HoldOrigin::of)
                .flatMap(HoldOrigin::memoryId)
                .isPresent();
    }

    /** On PostgreSQL, any error aborts the transaction. */
    private void lookBefore(Check check) throws SQLException {
        String query = "select 'missing' where to_regclass('" + guard.table() + "') is null";
        if (!statements.query(1, query).isEmpty()) {
            creation.run();
        }
        check.run();
    }

    private void retryIfMissing(Check check) throws SQLException {
        try {
            check.run();
        } catch (SQLException e) {
            if (SqlFailure.of(e) != SqlFailure.NO_TABLE) {
                throw e;
            }
            creation.run();
            check.run();
        }
    }
}
