package io.locker.benchmarks.guard;

import io.locker.Locker;
import io.locker.api.AcquireOptions;
import io.locker.api.Hold;
import io.locker.guards.jdbc.JdbcGuard;
import java.io.Closeable;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.Callable;

/**
 * A transaction that only checks a hold and commits. Each version of Locker loads this class for itself, so its callers
 * see only types of the JDK.
 */
public final class GuardedTransaction implements Callable<Long>, Closeable {
    private final Connection connection;
    private final JdbcGuard guard;
    private final boolean addsRows;
    private final Locker locker;
    private final Hold hold;
    private long count;

    /**
     * Creates the guard's table, and acquires the hold.
     *
     * @param connection is left with auto-commit disabled
     * @param table the name of a table that does not exist yet
     * @param addsRows whether each transaction checks a new resource
     * @param waitTime the wait time of the acquire
     * @throws Exception if the table cannot be created
     */
    public GuardedTransaction(Connection connection, String table, boolean addsRows, Duration waitTime)
            throws Exception {
        this.connection = connection;
        this.addsRows = addsRows;
        guard = new JdbcGuard(table);
        connection.setAutoCommit(true);
        guard.createTable(connection);
        connection.setAutoCommit(false);
        locker = Locker.open("memory:" + table);
        hold = locker.lock("orders").acquire(AcquireOptions.within(waitTime));
    }

    /** Runs the transaction, and returns its duration in nanoseconds. */
    @Override
    public Long call() throws SQLException {
        String resource = addsRows ? "orders/" + count++ : "orders";
        long start = System.nanoTime();
        guard.check(connection, resource, hold);
        connection.commit();
        return System.nanoTime() - start;
    }

    @Override
    public void close() {
        hold.close();
        locker.close();
    }
}
