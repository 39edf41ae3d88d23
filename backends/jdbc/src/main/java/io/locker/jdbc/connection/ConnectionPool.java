package io.locker.jdbc.connection;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.internal.concurrent.Uninterruptibly;
import io.locker.jdbc.connection.ConnectionOpener.Opened;
import io.locker.spi.TimeSource;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A pool of a client's own connections, which are opened on demand. Heartbeats do not count against the limit for
 * requests.
 *
 * <p>The pool validates only a connection that was idle for a second, because that costs a round trip. One failure
 * discards all idle connections, and makes those in use suspect. Suspects are aborted when a new connection succeeds.
 * Until then the server may merely have stalled, and their responses can still arrive.
 *
 * <p>A discarded connection counts against the limit until the server has ended it. The pool finds that out through a
 * new connection, so it can briefly exceed the limit by one for requests and one for heartbeats.
 *
 * <p>An idle connection is validated because a write on a closed one would have an unknown outcome.
 *
 * <p>HikariCP would not fit. Its validation of connections would double the cost of each heartbeat, and it cannot
 * reserve a connection for one purpose.
 */
public final class ConnectionPool implements ConnectionSource {
    /** After this time an idle connection is closed, unless it is the last one. */
    private static final long MAX_IDLE_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** After this time a server or a firewall may have closed an idle connection. */
    private static final long VALIDATE_AFTER_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** How long {@link #close} waits for the end of abandoned connections, which matters if the process exits. */
    private static final long CLEAN_UP_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final ConnectionOpener opener;
    private final Dialect dialect;
    private final int maxRequests;
    private final Semaphore requests;
    private final Semaphore heartbeats = new Semaphore(1, true);

    /** Lets one request at a time replace abandoned connections. */
    private final Semaphore replacing = new Semaphore(1, true);

    private final LoginThrottle logins = new LoginThrottle();
    private final AbandonedConnections abandoned;
    private final Set<Loan> loans = ConcurrentHashMap.newKeySet();
    private final Object mutex = new Object();

    /** The most recently used connection comes first, so that surplus ones expire. */
    @GuardedBy("mutex")
    private final Deque<IdleConnection> idle = new ArrayDeque<>();

    private volatile boolean closed;

    public ConnectionPool(ConnectionOpener opener, Dialect dialect, int maxRequests) {
        this.opener = opener;
        this.dialect = dialect;
        this.maxRequests = maxRequests;
        requests = new Semaphore(maxRequests, true);
        abandoned = new AbandonedConnections(dialect);
    }

    /** What a connection is lent for. */
    private enum Role {
        REQUEST,
        HEARTBEAT,
        LISTENER
    }

    /** An open connection, with its statements, its host and its {@linkplain Dialect marker}. */
    private record OwnConnection(Connection connection, StatementCache statements, String host, String marker) {}

    /** A connection that is not in use. */
    private record IdleConnection(OwnConnection own, long since) {}

    @Override
    public BorrowedConnection borrow(Purpose use, long deadline) throws SQLException {
        Role role = use == Purpose.REQUEST ? Role.REQUEST : Role.HEARTBEAT;
        Semaphore permit = acquirePermit(use, deadline);
        Loan loan = null;
        try {
            OwnConnection reused = reuse(use, deadline);
            loan = reused == null ? openOrReuse(role, deadline) : lend(reused, role, false);
            loan.permit = permit;
            return loan;
        } finally {
            if (loan == null && permit != null) {
                permit.release();
            }
        }
    }

    /** A heartbeat is safe to repeat and leaves time for that, so its connection needs no validation. */
    private @Nullable OwnConnection reuse(Purpose use, long deadline) {
        IdleConnection latest = takeIdle();
        if (latest == null) {
            return null;
        }
        OwnConnection own = latest.own();
        boolean heartbeat = use == Purpose.HEARTBEAT;
        boolean usable = heartbeat
                ? !opener.isAbandoned(own.host())
                : System.nanoTime() - latest.since() < VALIDATE_AFTER_NANOS || responds(own, deadline);
        if (!usable) {
            discardWithOthers(own, heartbeat);
        }
        return usable ? own : null;
    }

    /** Waits for half of the time, and leaves the other half to a new connection. */
    private boolean responds(OwnConnection own, long deadline) {
        long halfway = fractionOf(deadline, 2);
        try {
            Connections.setDeadline(own.connection(), halfway);
            return dialect.responds(own.connection(), own.marker(), halfway);
        } catch (SQLException e) {
            if (Connections.isSilence(e)) {
                opener.reportSilent(own.host());
            }
            return false;
        }
    }

    private static long fractionOf(long deadline, int divisor) {
        long now = System.nanoTime();
        return now + (deadline - now) / divisor;
    }

    /** Heartbeats of several sessions take turns, but one that has waited a tenth of its time needs no permit. */
    private @Nullable Semaphore acquirePermit(Purpose use, long deadline) throws SQLException {
        if (use != Purpose.REQUEST) {
            return tryAcquire(heartbeats, fractionOf(deadline, 10)) ? heartbeats : null;
        }
        if (!tryAcquire(requests, deadline)) {
            throw new SQLException("Other requests of this client are using all its connections.");
        }
        return requests;
    }

    private static boolean tryAcquire(Semaphore permits, long deadline) {
        return Uninterruptibly.until(deadline, nanos -> permits.tryAcquire(nanos, TimeUnit.NANOSECONDS));
    }

    @Override
    public BorrowedConnection openToKeep(long deadline) throws SQLException {
        return open(Role.LISTENER, deadline);
    }

    @Override
    public int parallelism() {
        return maxRequests;
    }

    @Override
    public boolean belongsToProgram() {
        return false;
    }

    /** A server that accepts no further login can still serve a connection that another request has returned. */
    private Loan openOrReuse(Role role, long deadline) throws SQLException {
        boolean exclusive =
                role == Role.REQUEST && !abandoned.isEmpty() && tryAcquire(replacing, fractionOf(deadline, 2));
        try {
            return open(role, deadline);
        } catch (SQLException e) {
            IdleConnection returned = deadline - System.nanoTime() > 0 ? takeIdle() : null;
            if (returned == null) {
                throw e;
            }
            return lend(returned.own(), role, false);
        } finally {
            if (exclusive) {
                replacing.release();
            }
        }
    }

    private Loan open(Role role, long deadline) throws SQLException {
        return logins.attempt(deadline, () -> lend(connect(role, deadline), role, true));
    }

    private OwnConnection connect(Role role, long deadline) throws SQLException {
        if (closed) {
            throw new SQLException("The backend is closed.");
        }
        Opened opened = role == Role.LISTENER ? opener.openListener(deadline) : opener.open(deadline);
        OwnConnection own = null;
        try {
            abortSuspects();
            Connections.setDeadline(opened.connection(), deadline);
            String marker = dialect.attach(opened.connection(), false);
            abandoned.makeRoom(opened.connection(), () -> room(role), deadline);
            StatementCache statements = dialect.keepsStatements(opened.connection())
                    ? StatementCache.keeping(opened.connection())
                    : StatementCache.none(opened.connection());
            own = new OwnConnection(opened.connection(), statements, opened.host(), marker);
            return own;
        } finally {
            if (own == null) {
                inBackground(() -> Connections.closeQuietly(opened.connection()));
            }
        }
    }

    private void abortSuspects() {
        for (Loan loan : List.copyOf(loans)) {
            if (loan.suspect && loans.remove(loan)) {
                abandoned.add(loan.own.marker());
                inBackground(() -> Connections.abortQuietly(loan.connection()));
            }
        }
    }

    /** Returns how many more connections the limit allows. Requests never take the room of heartbeats. */
    private int room(Role role) {
        return switch (role) {
            case REQUEST -> maxRequests - lent(Role.REQUEST);
            case HEARTBEAT -> maxRequests + 1 - lent(Role.REQUEST) - lent(Role.HEARTBEAT);
            case LISTENER -> Integer.MAX_VALUE;
        };
    }

    private int lent(Role role) {
        return (int) loans.stream().filter(loan -> loan.role == role).count();
    }

    private Loan lend(OwnConnection own, Role role, boolean fresh) {
        Loan loan = new Loan(own, role, fresh);
        loans.add(loan);
        return loan;
    }

    /** A request notices a reset by itself, but not silence. The listener sends nothing, so it may notice neither. */
    private void discardWithOthers(OwnConnection failed, boolean includingRequests) {
        opener.reportDisconnected();
        for (Loan loan : loans) {
            if (loan.own.host().equals(failed.host()) && (includingRequests || loan.role == Role.LISTENER)) {
                loan.suspect = true;
            }
        }
        abandon(failed);
        for (IdleConnection next = takeIdle(); next != null; next = takeIdle()) {
            abandon(next.own());
        }
    }

    private void abandon(OwnConnection own) {
        abandoned.add(own.marker());
        discard(own);
    }

    private static void discard(OwnConnection own) {
        inBackground(() -> Connections.closeQuietly(own.connection()));
    }

    /** Closing a TLS socket can wait for a silent peer. */
    private static void inBackground(Runnable closing) {
        DaemonThreads.start("locker-jdbc-discard", closing);
    }

    private @Nullable IdleConnection takeIdle() {
        synchronized (mutex) {
            return idle.poll();
        }
    }

    private void putIdle(OwnConnection own) {
        long now = System.nanoTime();
        IdleConnection expired;
        synchronized (mutex) {
            idle.push(new IdleConnection(own, now));
            expired = now - idle.getLast().since() < MAX_IDLE_NANOS ? null : idle.removeLast();
        }
        if (expired != null) {
            discard(expired.own());
        }
        if (closed) {
            closeIdleNow();
        }
    }

    @Override
    public void closeIdle() {
        opener.reportDisconnected();
        for (IdleConnection next = takeIdle(); next != null; next = takeIdle()) {
            discard(next.own());
        }
    }

    private void closeIdleNow() {
        for (IdleConnection next = takeIdle(); next != null; next = takeIdle()) {
            Connections.closeQuietly(next.own().connection());
        }
    }

    @Override
    public void close() {
        boolean first = !closed;
        closed = true;
        opener.close();
        closeIdleNow();
        if (first && !abandoned.isEmpty() && !logins.isFailing()) {
            TimeSource.system()
                    .await(
                            System.nanoTime() + CLEAN_UP_NANOS,
                            CompletableFuture.runAsync(this::terminateAbandoned, ConnectionPool::inBackground));
        }
    }

    private void terminateAbandoned() {
        long deadline = System.nanoTime() + 10 * CLEAN_UP_NANOS;
        try (Connection connection = opener.open(deadline).connection()) {
            abandoned.terminate(connection, deadline);
        } catch (SQLException e) {
            // The server ends them itself when their requests are no longer blocked.
        }
    }

    /** A connection in use. The listener's connection is never reused. */
    private final class Loan implements BorrowedConnection {
        private final OwnConnection own;
        private final Role role;
        private final boolean fresh;
        private @Nullable Semaphore permit;
        private volatile boolean suspect;
        private boolean silent;

        Loan(OwnConnection own, Role role, boolean fresh) {
            this.own = own;
            this.role = role;
            this.fresh = fresh;
        }

        @Override
        public Connection connection() {
            return own.connection();
        }

        @Override
        public StatementCache statements() {
            return own.statements();
        }

        @Override
        public boolean isFresh() {
            return fresh;
        }

        @Override
        public void reportSilent() {
            silent = true;
            if (!suspect) {
                opener.reportSilent(own.host());
            }
        }

        @Override
        public void end(boolean usable) {
            boolean aborted = !loans.remove(this);
            if (role == Role.LISTENER) {
                Connections.abortQuietly(connection());
            } else if (aborted || (suspect && usable)) {
                discard(own);
            } else if (suspect) {
                abandon(own);
            } else if (usable) {
                putIdle(own);
            } else {
                discardWithOthers(own, silent);
            }
            if (permit != null) {
                permit.release();
            }
        }
    }
}
