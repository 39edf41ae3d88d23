package io.locker.jdbc.connection;

import io.locker.internal.failure.Backoff;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntSupplier;

/**
 * The connections that a client has closed, but that the server may still have. A server does not notice a closed
 * socket while a request waits for a lock, a standby or the disk, nor when the network drops the closing packets.
 * Thread-safe.
 */
final class AbandonedConnections {
    private static final System.Logger LOG = System.getLogger(AbandonedConnections.class.getName());

    /** The server ends a connection asynchronously, so the client checks several times, for 150 ms in all. */
    private static final int CHECKS = 5;

    private static final Backoff BETWEEN_CHECKS = Backoff.ofMillis(10, 80);

    private final Dialect dialect;
    private final Set<String> markers = ConcurrentHashMap.newKeySet();

    AbandonedConnections(Dialect dialect) {
        this.dialect = dialect;
    }

    void add(String marker) {
        if (!marker.equals(Dialect.UNMARKED)) {
            markers.add(marker);
        }
    }

    boolean isEmpty() {
        return markers.isEmpty();
    }

    /**
     * Ends the abandoned connections through a new one, and checks that the client's limit has room for the new one.
     *
     * @param room how many connections the limit allows besides those in use
     * @throws SQLException if the new connection fails, or if abandoned connections take all the room
     */
    void makeRoom(Connection via, IntSupplier room, long deadline) throws SQLException {
        for (int check = 1; ; check++) {
            int remaining = terminate(via, deadline);
            if (remaining == 0 || remaining < room.getAsInt()) {
                return;
            }
            long pause = BETWEEN_CHECKS.delay(check);
            if (check == CHECKS || deadline - System.nanoTime() < 2 * pause) {
                throw new SQLException("The server is still working on requests that timed out, so this client opens no"
                        + " further connection; check the server's disk, replicas and locks. requests=" + remaining);
            }
            LockSupport.parkNanos(this, pause);
        }
    }

    /** Tells the server to end the abandoned connections, and returns how many it still had. */
    int terminate(Connection via, long deadline) throws SQLException {
        Set<String> asked = Set.copyOf(markers);
        if (asked.isEmpty()) {
            return 0;
        }
        Set<String> found = find(via, asked, deadline);
        markers.removeIf(marker -> asked.contains(marker) && !found.contains(marker));
        return found.size();
    }

    /** Returns the connections that the server still has; none if it refuses the query, as it can still serve locks. */
    private Set<String> find(Connection via, Set<String> asked, long deadline) throws SQLException {
        try {
            dialect.setNetworkTimeout(via, Connections.millisUntil(deadline));
            return dialect.terminate(via, asked);
        } catch (SQLException e) {
            if (Connections.isBroken(e)) {
                throw e;
            }
            LOG.log(Level.DEBUG, "The server does not let this user end its abandoned connections.", e);
            return Set.of();
        }
    }
}
