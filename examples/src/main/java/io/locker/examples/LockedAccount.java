package io.locker.examples;

import io.locker.api.DistributedLock;
import io.locker.api.Hold;
import io.locker.api.LockLostException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;

/** An account in a database, whose balance is read, reckoned with and written back under a lock. */
final class LockedAccount {
    private final DataSource connections;
    private final DistributedLock lock;

    /**
     * Takes what it works with.
     *
     * @param connections where connections come from
     * @param lock the lock of the account
     */
    LockedAccount(DataSource connections, DistributedLock lock) {
        this.connections = connections;
        this.lock = lock;
    }

    /** Part of a transaction. */
    private interface Work {
        void on(Connection connection) throws SQLException, InterruptedException;
    }

    private void inTransaction(Work work) throws SQLException, InterruptedException {
        try (Connection connection = connections.getConnection()) {
            connection.setAutoCommit(false);
            try {
                work.on(connection);
                connection.commit();
            } catch (SQLException | InterruptedException | RuntimeException e) {
                connection.rollback();
                throw e;
            }
        }
    }

    /**
     * Adds to the balance, and forgets what others add at the same time.
     *
     * @param amount how much
     * @throws SQLException if the database failed
     * @throws InterruptedException if interrupted while waiting for the lock
     */
    void addAndLose(long amount) throws SQLException, InterruptedException {
        // region lock-inside
        inTransaction(connection -> {
            try (Hold hold = lock.acquire()) {
                write(connection, read(connection) + amount);
                hold.check();
            } // WRONG: the next holder may read now,
        }); // and what was written is committed only here
        // endregion
    }

    /**
     * Adds to the balance.
     *
     * @param amount how much
     * @throws SQLException if the database failed; nothing was changed, unless it was the commit
     * @throws InterruptedException if interrupted while waiting for the lock; nothing was changed
     * @throws LockLostException if the lock was lost meanwhile; nothing was changed
     */
    void add(long amount) throws SQLException, InterruptedException {
        // region lock-around
        try (Hold hold = lock.acquire()) {
            inTransaction(connection -> {
                write(connection, read(connection) + amount);
                hold.check(); // throws if the lock was lost meanwhile: the transaction is rolled back
            }); // commits
        } // releases the lock after the commit, so the next holder reads the new data
        // endregion
    }

    private static void write(Connection connection, long balance) throws SQLException {
        try (PreparedStatement update = connection.prepareStatement("update account set balance = ?")) {
            update.setLong(1, balance);
            update.executeUpdate();
        }
    }

    private static long read(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("select balance from account")) {
            row.next();
            return row.getLong(1);
        }
    }
}
