package io.locker.testsupport.server;

import io.locker.testkit.Await;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.function.BooleanSupplier;
import javax.sql.DataSource;

/**
 * Blocks the commits of all transactions that changed a PostgreSQL table, so that a test controls what happens between
 * their last statement and their commit.
 */
public final class PostgresCommitBlocker implements AutoCloseable {
    private static final int KEY = 7420;

    private final Connection gate;

    /**
     * Creates a blocker and starts blocking commits.
     *
     * @param database the database that contains the table
     * @param table the name of the table, as written in SQL
     * @throws SQLException if a database error occurs
     */
    public PostgresCommitBlocker(DataSource database, String table) throws SQLException {
        gate = database.getConnection();
        execute("select pg_advisory_lock(" + KEY + ")");
        execute("create or replace function hold_commit() returns trigger language plpgsql as"
                + " $$begin perform pg_advisory_xact_lock_shared(" + KEY + "); return null; end$$");
        execute("create constraint trigger hold_commit after update on " + table
                + " deferrable initially deferred for each row execute function hold_commit()");
    }

    /**
     * Waits until the given number of transactions are blocked, either at their commit or on a row of a blocked
     * transaction.
     *
     * @param count the number of transactions
     * @param orElse an alternative condition that also ends the wait
     */
    public void awaitWaiting(int count, BooleanSupplier orElse) {
        Await.until(count + " transactions wait", () -> waiting() >= count || orElse.getAsBoolean());
    }

    private int waiting() {
        try (Statement statement = gate.createStatement();
                ResultSet row = statement.executeQuery("select count(*) from pg_locks where not granted")) {
            row.next();
            return row.getInt(1);
        } catch (SQLException e) {
            throw new AssertionError("Failed to count the waiting transactions.", e);
        }
    }

    private void execute(String sql) throws SQLException {
        try (Statement statement = gate.createStatement()) {
            statement.execute(sql);
        }
    }

    /** Stops blocking commits. */
    @Override
    public void close() throws SQLException {
        gate.close();
    }
}
