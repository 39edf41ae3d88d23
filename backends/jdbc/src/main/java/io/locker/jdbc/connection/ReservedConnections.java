package io.locker.jdbc.connection;

import io.locker.internal.concurrent.DaemonThreads;
import io.locker.internal.concurrent.Uninterruptibly;
import io.locker.internal.failure.Backoff;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Connections that stay borrowed from the application's pool, so that Locker works while that pool is exhausted.
 *
 * <p>Pools report or close a connection that is borrowed for long. So a background thread exchanges each one every
 * second, and returns the old connection only after it has obtained the new one.
 */
final class ReservedConnections implements ConnectionSource {
    private static final System.Logger LOG = System.getLogger(ReservedConnections.class.getName());

    /** Half of the shortest leak detection threshold that HikariCP accepts. */
    private static final long EXCHANGE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final Backoff RETRY = Backoff.ofMillis(100, 1_000);

    private final DataSourceConnections pool;
    private final List<Slot> slots;
    private final Slot requests;
    private final Slot heartbeats;
    private final @Nullable Slot listener;
    private final ReentrantLock mutex = new ReentrantLock(true);
    private final Condition changed = mutex.newCondition();
    private final Thread exchanger = DaemonThreads.create("locker-jdbc-reserve", this::exchangeUntilClosed);
    private volatile @Nullable Exception lastFailure;
    private volatile boolean closed;

    private ReservedConnections(DataSourceConnections pool, List<BorrowedConnection> reserved, boolean listening) {
        this.pool = pool;
        slots = reserved.stream().map(Slot::new).toList();
        listener = listening ? slots.getFirst() : null;
        requests = slots.get(listening ? 1 : 0);
        heartbeats = slots.getLast();
    }

    /**
     * Reserves a connection each for requests, heartbeats and the listener, but never the pool's last one. In a small
     * pool, requests and heartbeats share a connection, or borrow one each time.
     */
    static ConnectionSource reserve(DataSourceConnections pool, boolean listening, Duration timeout)
            throws SQLException {
        int minimum = listening ? 2 : 1;
        BorrowedConnection leftToApplication = pool.lend();
        List<BorrowedConnection> reserved = new ArrayList<>();
        long deadline = System.nanoTime() + timeout.toNanos();
        try {
            while (reserved.size() <= minimum) {
                reserved.add(BackgroundConnect.before(deadline, pool::lend, late -> late.end(true)));
            }
        } catch (SQLException e) {
            LOG.log(
                    Level.WARNING,
                    "The DataSource has too few free connections to reserve, so heartbeats may be delayed; enlarge the"
                            + " pool, or give Locker an address. free=" + (reserved.size() + 1) + " needed="
                            + (minimum + 2));
        } finally {
            leftToApplication.end(true);
        }
        if (reserved.size() < minimum) {
            reserved.forEach(connection -> connection.end(true));
            return pool;
        }
        ReservedConnections connections = new ReservedConnections(pool, reserved, listening);
        connections.exchanger.start();
        return connections;
    }

    @Override
    public BorrowedConnection borrow(Purpose use, long deadline) throws SQLException {
        return (use == Purpose.REQUEST ? requests : heartbeats).take(deadline);
    }

    @Override
    public BorrowedConnection openToKeep(long deadline) throws SQLException {
        return Objects.requireNonNull(listener).take(deadline);
    }

    @Override
    public void pingPool(long deadline) throws SQLException {
        pool.pingPool(deadline);
    }

    @Override
    public boolean belongsToProgram() {
        return true;
    }

    @Override
    public int parallelism() {
        return 1;
    }

    private void exchangeUntilClosed() {
        int failures = 0;
        while (!closed) {
            long wait = mostUrgent().nanosUntilDue();
            if (wait > 0) {
                LockSupport.parkNanos(this, wait);
                continue;
            }
            try {
                BorrowedConnection next = pool.lend();
                mostUrgent().replace(next);
                lastFailure = null;
                failures = 0;
            } catch (SQLException | RuntimeException e) {
                lastFailure = e;
                LockSupport.parkNanos(this, RETRY.delay(++failures));
            }
        }
        close(); // returns a connection that arrived during the close
    }

    private Slot mostUrgent() {
        Slot urgent = heartbeats;
        for (Slot slot : slots) {
            urgent = slot.nanosUntilDue() < urgent.nanosUntilDue() ? slot : urgent;
        }
        return urgent;
    }

    @Override
    public void close() {
        closed = true;
        pool.close();
        TransactionShield.run(() -> slots.forEach(slot -> slot.replace(null)));
        LockSupport.unpark(exchanger);
    }

    /** The slot for one reserved connection. It is empty from a connection's failure until the next exchange. */
    private final class Slot {
        private volatile @Nullable BorrowedConnection current;
        private volatile long since = System.nanoTime();
        private boolean inUse;

        Slot(BorrowedConnection first) {
            current = first;
        }

        long nanosUntilDue() {
            return current == null ? Long.MIN_VALUE : since + EXCHANGE_NANOS - System.nanoTime();
        }

        BorrowedConnection take(long deadline) throws SQLException {
            mutex.lock();
            try {
                while (current == null || inUse) {
                    if (closed || deadline - System.nanoTime() <= 0) {
                        throw unavailable();
                    }
                    Uninterruptibly.until(deadline, changed::awaitNanos);
                }
                inUse = true;
                return new Loan(this, current);
            } finally {
                mutex.unlock();
            }
        }

        private SQLException unavailable() {
            Exception failure = lastFailure;
            if (closed) {
                return new SQLException("The backend is closed.");
            }
            if (current == null && failure instanceof RuntimeException bug) {
                throw bug;
            }
            return current == null && failure instanceof SQLException outage
                    ? outage
                    : new SQLException("No reserved connection became available in time.");
        }

        /** Returns the old connection to the pool, or leaves that to its borrower. */
        void replace(@Nullable BorrowedConnection next) {
            BorrowedConnection unneeded;
            mutex.lock();
            try {
                unneeded = inUse ? null : current;
                current = next;
                inUse = false;
                since = System.nanoTime();
                changed.signalAll();
            } finally {
                mutex.unlock();
            }
            if (unneeded != null) {
                unneeded.end(true);
            }
        }

        void giveBack(BorrowedConnection connection, boolean usable) {
            mutex.lock();
            try {
                if (connection.equals(current)) {
                    inUse = false;
                    if (usable) {
                        changed.signalAll();
                        return;
                    }
                    current = null;
                }
            } finally {
                mutex.unlock();
            }
            connection.end(usable);
            LockSupport.unpark(exchanger);
        }
    }

    /** One use of a reserved connection. */
    private record Loan(Slot slot, BorrowedConnection reserved) implements BorrowedConnection {
        @Override
        public Connection connection() {
            return reserved.connection();
        }

        @Override
        public boolean isFresh() {
            return false;
        }

        @Override
        public boolean isReplaced() {
            return !reserved.equals(slot.current);
        }

        @Override
        public void end(boolean usable) {
            slot.giveBack(reserved, usable);
        }
    }
}
