package io.locker.jdbc.connection;

import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * A strategy for using the application's data source without competing for its connections. Locker opens connections of
 * its own if it can, and otherwise reserves some of the pool's.
 *
 * <p>A release that waits for the pool would deadlock with callers that keep their connections.
 */
public final class DataSourceStrategy {
    private static final System.Logger LOG = System.getLogger(DataSourceStrategy.class.getName());

    private final DataSource source;
    private final Dialect dialect;
    private final Duration timeout;

    public DataSourceStrategy(DataSource source, Dialect dialect, Duration timeout) {
        this.dialect = dialect;
        this.source = source;
        this.timeout = timeout;
    }

    public ConnectionSource choose(int connections, boolean listening) throws SQLException {
        return mayEnlist()
                ? TransactionShield.call(() -> chooseOnThisThread(connections, listening))
                : chooseOnThisThread(connections, listening);
    }

    /** Returns false for HikariCP, which knows nothing of JTA. */
    private boolean mayEnlist() {
        try {
            return new HikariBypass(source).poolId().isEmpty();
        } catch (LinkageError noHikari) {
            return true;
        }
    }

    private ConnectionSource chooseOnThisThread(int connections, boolean listening) throws SQLException {
        ConnectionOpener opener = bypassHikari(null);
        if (opener == null) {
            Connection sample = source.getConnection();
            if (isUnpooled(sample)) {
                opener = new DataSourceOpener(source::getConnection, () -> "", sample);
            } else {
                try (sample) {
                    opener = bypassHikari(sample);
                }
            }
        }
        return opener == null
                ? ReservedConnections.reserve(new DataSourceConnections(source, dialect, timeout), listening, timeout)
                : new ConnectionPool(opener, dialect, connections);
    }

    private boolean isUnpooled(Connection sample) throws SQLException {
        try {
            return dialect.isUnpooled(source, sample) && !dialect.mayBeInTransaction(sample);
        } catch (SQLException e) {
            Connections.closeQuietly(sample);
            throw e;
        }
    }

    /**
     * Returns an opener that bypasses a HikariCP pool, or null if that is impossible. A wrapper may change the role or
     * the database, so it is bypassed only if the result matches a sample of its connections.
     */
    private @Nullable ConnectionOpener bypassHikari(@Nullable Connection sample) {
        Connection own = null;
        try {
            HikariBypass hikari = new HikariBypass(source);
            if (sample == null && !hikari.isPlainRunningPool()) {
                return null;
            }
            own = BackgroundConnect.before(
                    System.nanoTime() + timeout.toNanos(),
                    () -> Connections.obtain(hikari::connect),
                    Connections::closeQuietly);
            if (sample == null || identity(own).equals(identity(sample))) {
                return new DataSourceOpener(hikari::connect, hikari::poolId, own);
            }
        } catch (SQLException | LinkageError e) {
            LOG.log(Level.DEBUG, "Locker cannot open connections outside the pool of this DataSource.", e);
        }
        if (own != null) {
            Connections.closeQuietly(own);
        }
        return null;
    }

    private String identity(Connection connection) throws SQLException {
        int previousTimeout = dialect.networkTimeout(connection);
        dialect.setNetworkTimeout(connection, (int) timeout.toMillis());
        try {
            return dialect.identity(connection);
        } finally {
            dialect.setNetworkTimeout(connection, previousTimeout);
        }
    }
}
