package io.locker.jdbc.connection;

import io.locker.internal.DaemonThreads;
import io.locker.jdbc.connection.ConnectionOpener.Opened;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * A pool of a client's own connections, which are opened on demand. Heartbeats do not count against the limit for
 * requests.
 *
 * <p>The pool does not validate a connection before use, which would cost a round trip. Instead, one failure discards
 * all idle connections, and makes those in use suspect. Suspects are aborted when a new connection succeeds. Until then
 * the server may merely have stalled, and their responses can still arrive.
 */
public final class ConnectionPool implements ConnectionSource {
    /** After this time an idle connection is closed, unless it is the last one. */
    private static final long MAX_IDLE_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final ConnectionOpener opener;
    private final int maxRequests;
    private final Semaphore requests;
    private final Semaphore heartbeats = new Semaphore(1, true);
    private final Set<Loan> loans = ConcurrentHashMap.newKeySet();
    private final ReentrantLock mutex = new ReentrantLock();

    /** The most recently used connection comes first, so that surplus ones expire. */
    private final Deque<IdleConnection> idle = new ArrayDeque<>();

    private volatile boolean closed;

    public ConnectionPool(ConnectionOpener opener, int maxRequests) {
        this.opener = opener;
        this.maxRequests = maxRequests;
        requests = new Semaphore(maxRequests, true);
    }

    /** A connection that is not in use. */
    private record IdleConnection(Opened opened, long since) {}

    @Override
    public BorrowedConnection borrow(Purpose use, long deadline) throws SQLException {
        Semaphore permit = acquirePermit(use, deadline);
        Loan loan = null;
        try {
            Opened reused = takeIdle();
            if (reused != null && use == Purpose.HEARTBEAT && opener.isAbandoned(reused.host())) {
                discardWithOthers(reused, true);
                reused = null;
            }
            loan = new Loan(reused == null ? open(deadline, false) : reused, permit, reused == null, false);
            loans.add(loan);
            return loan;
        } finally {
            if (loan == null && permit != null) {
                permit.release();
            }
        }
    }

    /** Heartbeats of several sessions take turns, but one that has waited a tenth of its time needs no permit. */
    private @Nullable Semaphore acquirePermit(Purpose use, long deadline) throws SQLException {
        if (use != Purpose.REQUEST) {
            long now = System.nanoTime();
            return tryAcquire(heartbeats, now + (deadline - now) / 10) ? heartbeats : null;
        }
        if (!tryAcquire(requests, deadline)) {
            throw new SQLException("Other requests of this client are using all its connections.");
        }
        return requests;
    }

    private static boolean tryAcquire(Semaphore permits, long deadline) {
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    return permits.tryAcquire(Math.max(0, deadline - System.nanoTime()), TimeUnit.NANOSECONDS);
                } catch (InterruptedException e) {
                    interrupted = true;
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public BorrowedConnection openToKeep(long deadline) throws SQLException {
        Loan loan = new Loan(open(deadline, true), null, true, true);
        loans.add(loan);
        return loan;
    }

    @Override
    public int parallelism() {
        return maxRequests;
    }

    @Override
    public boolean belongsToProgram() {
        return false;
    }

    private Opened open(long deadline, boolean listener) throws SQLException {
        if (closed) {
            throw new SQLException("The backend is closed.");
        }
        Opened opened = listener ? opener.openListener(deadline) : opener.open(deadline);
        for (Loan loan : List.copyOf(loans)) {
            if (loan.suspect && loans.remove(loan)) {
                inBackground(() -> Connections.abortQuietly(loan.connection()));
            }
        }
        return opened;
    }

    /** A request notices a reset by itself, but not silence. The listener sends nothing, so it may notice neither. */
    private void discardWithOthers(Opened failed, boolean includingRequests) {
        for (Loan loan : loans) {
            if (loan.opened.host().equals(failed.host()) && (includingRequests || loan.listener)) {
                loan.suspect = true;
            }
        }
        for (Opened next = failed; next != null; next = takeIdle()) {
            discard(next);
        }
    }

    private static void discard(Opened opened) {
        inBackground(() -> Connections.closeQuietly(opened.connection()));
    }

    /** Closing a TLS socket can wait for a silent peer. */
    private static void inBackground(Runnable closing) {
        DaemonThreads.start("locker-jdbc-discard", closing);
    }

    private @Nullable Opened takeIdle() {
        mutex.lock();
        try {
            IdleConnection latest = idle.poll();
            return latest == null ? null : latest.opened();
        } finally {
            mutex.unlock();
        }
    }

    private void putIdle(Opened opened) {
        long now = System.nanoTime();
        IdleConnection expired;
        mutex.lock();
        try {
            idle.push(new IdleConnection(opened, now));
            expired = now - idle.getLast().since() < MAX_IDLE_NANOS ? null : idle.removeLast();
        } finally {
            mutex.unlock();
        }
        if (expired != null) {
            discard(expired.opened());
        }
        if (closed) {
            close();
        }
    }

    @Override
    public void closeIdle() {
        for (Opened next = takeIdle(); next != null; next = takeIdle()) {
            discard(next);
        }
    }

    @Override
    public void close() {
        closed = true;
        opener.close();
        for (Opened next = takeIdle(); next != null; next = takeIdle()) {
            Connections.closeQuietly(next.connection());
        }
    }

    /** A connection in use. The listener's connection is never reused. */
    private final class Loan implements BorrowedConnection {
        private final Opened opened;
        private final @Nullable Semaphore permit;
        private final boolean fresh;
        private final boolean listener;
        private volatile boolean suspect;
        private boolean silent;

        Loan(Opened opened, @Nullable Semaphore permit, boolean fresh, boolean listener) {
            this.opened = opened;
            this.permit = permit;
            this.fresh = fresh;
            this.listener = listener;
        }

        @Override
        public Connection connection() {
            return opened.connection();
        }

        @Override
        public boolean isFresh() {
            return fresh;
        }

        @Override
        public void reportSilent() {
            silent = true;
            if (!suspect) {
                opener.reportSilent(opened.host());
            }
        }

        @Override
        public void end(boolean usable) {
            loans.remove(this);
            if (listener) {
                Connections.abortQuietly(connection());
            } else if (suspect) {
                discard(opened);
            } else if (usable) {
                putIdle(opened);
            } else {
                discardWithOthers(opened, silent);
            }
            if (permit != null) {
                permit.release();
            }
        }
    }
}
