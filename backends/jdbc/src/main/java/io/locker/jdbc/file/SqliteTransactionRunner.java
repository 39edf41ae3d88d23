package io.locker.jdbc.file;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.internal.concurrent.Uninterruptibly;
import io.locker.jdbc.connection.Row;
import io.locker.jdbc.file.FileDatabase.Durability;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One connection to the database, which threads use in turn, for one transaction each.
 *
 * <p>It is opened on first use, and reopened after a failure that may have broken it, so that calls work again as soon
 * as the cause is gone. An interrupt does not affect a call, and the thread's interrupt status is preserved.
 */
final class SqliteTransactionRunner {

    /** Work that uses the connection. */
    interface Work<T> {
        T run(SqliteStatementRunner sql) throws SQLException;
    }

    /** Opens the connection. */
    interface Opener {
        Connection open(SqliteBusyHandler whenLocked) throws SQLException;
    }

    private final ReentrantLock turn = new ReentrantLock(true);
    private final SqliteBusyHandler lockTimeoutMillis = new SqliteBusyHandler();
    private final Opener opener;
    private final FileErrors errors;
    private final long timeoutNanos;

    private @Nullable Connection connection;
    private @Nullable SqliteStatementRunner sql;
    private boolean inTransaction;

    @GuardedBy("turn")
    private boolean closed;

    private volatile boolean stale;

    SqliteTransactionRunner(Opener opener, FileErrors errors, Duration requestTimeout) {
        this.opener = opener;
        this.errors = errors;
        this.timeoutNanos = requestTimeout.toNanos();
    }

    /** Runs work that changes nothing and needs no transaction. */
    <T> T query(Work<T> work) {
        return inTurn(() -> {
            try {
                return work.run(opened());
            } catch (SQLException e) {
                abandon(e);
                throw errors.unavailable(e);
            }
        });
    }

    /** Runs work that changes nothing, on a consistent snapshot of the database. */
    <T> T read(Work<T> work) {
        return inTurn(() -> {
            try {
                T result = begun("begin", work);
                commit();
                return result;
            } catch (SQLException e) {
                abandon(e);
                throw errors.unavailable(e);
            } finally {
                rollBack();
            }
        });
    }

    /** Runs work that may change the database, atomically and durably. */
    <T> T write(Work<T> work) {
        return inTurn(() -> {
            boolean committing = false;
            try {
                T result = begun("begin immediate", work);
                committing = true;
                commit();
                return result;
            } catch (SQLException e) {
                abandon(e);
                throw committing ? errors.atCommit(e) : errors.unavailable(e);
            } finally {
                rollBack();
            }
        });
    }

    /**
     * Runs one statement as its own durable transaction. The statement returns the rows that it changed; this method
     * returns the value of the last one, or null if nothing was changed.
     */
    <T> @Nullable T writeAlone(Row<T> row, String statement, Object... values) {
        return inTurn(() -> {
            boolean committing = false;
            try (ResultSet rows = opened().query(statement, values)) {
                T answer = null;
                while (rows.next()) {
                    answer = row.read(rows);
                    // SQLite has made the whole change before it returns the first row, and commits after the last.
                    committing = true;
                }
                return answer;
            } catch (SQLException e) {
                abandon(e);
                throw committing ? errors.atCommit(e) : errors.unavailable(e);
            }
        });
    }

    /** Runs a call whose commits do not wait for the disk, on a connection whose other commits do. */
    <T> T withoutFlush(Supplier<T> call) {
        return inTurn(() -> {
            switchTo(Durability.SYSTEM);
            try {
                return call.get();
            } finally {
                switchTo(Durability.DISK);
            }
        });
    }

    private void switchTo(Durability durability) {
        Connection present = connection;
        try {
            if (present != null) {
                durability.applyTo(present);
            }
        } catch (SQLException e) {
            drop(); // the next connection waits for the disk
        }
    }

    /** Makes the next call open a new connection. */
    void renew() {
        stale = true;
    }

    /** Closes the connection after the call that is under way; later calls fail. */
    void close() {
        turn.lock();
        try {
            closed = true;
            drop();
        } finally {
            turn.unlock();
        }
    }

    private <T> T begun(String begin, Work<T> work) throws SQLException {
        SqliteStatementRunner opened = opened();
        opened.change(begin);
        inTransaction = true;
        return work.run(opened);
    }

    private void commit() throws SQLException {
        opened().change("commit");
        inTransaction = false;
    }

    private SqliteStatementRunner opened() throws SQLException {
        SqliteStatementRunner present = sql;
        if (present == null) {
            Connection fresh = opener.open(lockTimeoutMillis);
            connection = fresh;
            present = new SqliteStatementRunner(fresh);
            sql = present;
        }
        return present;
    }

    private void abandon(SQLException cause) {
        if (!FileErrors.isLocked(cause)) {
            drop();
        }
    }

    private void rollBack() {
        SqliteStatementRunner present = sql;
        if (!inTransaction || present == null) {
            return;
        }
        try {
            present.change("rollback");
            inTransaction = false;
        } catch (SQLException e) {
            drop();
        }
    }

    /** Discards the connection and any open transaction; the next call opens a new one. */
    private void drop() {
        Connection present = connection;
        connection = null;
        sql = null;
        inTransaction = false;
        if (present == null) {
            return;
        }
        try {
            present.close();
        } catch (SQLException e) {
            // The caller gets the original error, and the connection is not used again.
        }
    }

    /** Runs a call while no other thread uses the connection. All its statements share one request timeout. */
    <T> T inTurn(Supplier<T> call) {
        return turn.isHeldByCurrentThread() ? call.get() : inTurn(deadline(), call);
    }

    /** Returns the deadline of a call that begins now. */
    long deadline() {
        return System.nanoTime() + timeoutNanos;
    }

    /** Runs a call that began earlier, on a thread that does not have the turn yet. */
    <T> T inTurn(long deadline, Supplier<T> call) {
        boolean interrupted = takeTurn(deadline);
        try {
            if (closed) {
                throw errors.unavailable("The backend is closed.");
            }
            if (stale) {
                stale = false;
                drop();
            }
            lockTimeoutMillis.begin(deadline);
            return call.get();
        } finally {
            interrupted |= lockTimeoutMillis.end();
            turn.unlock();
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Waits for this thread's turn, and returns whether it was interrupted meanwhile. */
    private boolean takeTurn(long deadline) {
        if (!Uninterruptibly.until(deadline, nanos -> turn.tryLock(nanos, TimeUnit.NANOSECONDS))) {
            throw errors.unavailable(
                    "Other calls in this process occupied the database for the whole request timeout.");
        }
        return Thread.interrupted();
    }
}
