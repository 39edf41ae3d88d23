package io.locker.jdbc.mysql;

import io.locker.jdbc.connection.Connections;
import io.locker.jdbc.connection.Dialect;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * MySQL and MariaDB with either vendor's driver. It names driver classes as text, because both are optional. A
 * connection's marker is the name of a user-level lock that it holds until it ends.
 *
 * <p>Waits for table locks end by {@code lock_wait_timeout}, which is set in the session because installed procedures
 * never change.
 */
final class MysqlDialect implements Dialect {
    private static final System.Logger LOG = System.getLogger(MysqlDialect.class.getName());

    /**
     * The procedures limit only waits for rows. Waits for tables last a day or a year by default, and MySQL continues
     * them after the client has gone. The sender repeats a request for as long as it has time.
     */
    private static final String LIMIT_TABLE_WAITS = "session lock_wait_timeout = 1";

    /** Whether connections lead to the server itself; null until the first one is attached. */
    private volatile @Nullable Boolean direct;

    /** Set if the server, or an SQL firewall in the pool, rejects the statement of {@link #attach}. */
    private volatile boolean rejected;

    /** Behind a proxy, a thread id means something else, and session state would pin the application's connections. */
    @Override
    public String attach(Connection connection, boolean borrowed) throws SQLException {
        if (rejected) {
            return UNMARKED;
        }
        try (Statement statement = connection.createStatement()) {
            if (isDirect(connection, statement)) {
                String marker = "locker " + UUID.randomUUID();
                statement.execute("set @locker_marked = get_lock('" + marker + "', 0),"
                        + " @locker_table_wait = @@session.lock_wait_timeout, " + LIMIT_TABLE_WAITS);
                return marker;
            }
            if (!borrowed) {
                statement.execute("set " + LIMIT_TABLE_WAITS);
            }
        } catch (SQLException e) {
            if (!MysqlErrors.isRejected(e)) {
                throw e;
            }
            rejected = true;
            LOG.log(Level.DEBUG, "Locker cannot limit how long its requests wait for table locks.", e);
        }
        return UNMARKED;
    }

    private boolean isDirect(Connection connection, Statement statement) throws SQLException {
        Boolean known = direct;
        if (known == null) {
            known = hasThreadIdOfGreeting(connection, statement);
            direct = known;
        }
        return known;
    }

    /** Returns false behind a proxy that assigns its own ids. */
    static boolean hasThreadIdOfGreeting(Connection connection, Statement statement) throws SQLException {
        try (ResultSet row = statement.executeQuery("select connection_id()")) {
            return row.next() && row.getLong(1) == DriverConnection.threadId(connection);
        }
    }

    @Override
    public void detach(Connection connection, String marker) throws SQLException {
        if (!marker.equals(UNMARKED)) {
            try (Statement statement = connection.createStatement()) {
                statement.execute("set @locker_marked = release_lock('" + marker + "'),"
                        + " session lock_wait_timeout = coalesce(@locker_table_wait, @@global.lock_wait_timeout)");
            }
        }
    }

    /**
     * Kills only idle threads. Waits for locks end by their timeouts. On MariaDB, killing a thread that waits for a
     * semi-synchronous replica would let other clients see a grant that no replica has.
     */
    @Override
    public Set<String> terminate(Connection via, Set<String> markers) throws SQLException {
        Set<String> found = new HashSet<>();
        try (Statement statement = via.createStatement()) {
            for (String marker : markers) {
                long thread;
                boolean idle;
                try (ResultSet row = statement.executeQuery("select id, command = 'Sleep'"
                        + " from information_schema.processlist where id = is_used_lock('" + marker + "')")) {
                    if (!row.next()) {
                        continue;
                    }
                    thread = row.getLong(1);
                    idle = row.getBoolean(2);
                }
                found.add(marker);
                if (idle) {
                    kill(statement, thread);
                }
            }
        }
        return found;
    }

    private static void kill(Statement statement, long thread) throws SQLException {
        try {
            statement.execute("kill " + thread);
        } catch (SQLException e) {
            if (e.getErrorCode() != MysqlErrors.NO_SUCH_THREAD) {
                throw e;
            }
        }
    }

    @Override
    public String identity(Connection connection) throws SQLException {
        return Connections.queryText(
                connection,
                "select concat_ws(' ', hex(current_user()), hex(database()), hex(@@hostname), @@port, @@server_id)");
    }

    /** MariaDB's own pool hands out the same class as its plain data source. */
    @Override
    public boolean isUnpooled(DataSource source, Connection connection) {
        String type = connection.getClass().getName();
        return type.equals("com.mysql.cj.jdbc.ConnectionImpl")
                || (type.equals("org.mariadb.jdbc.Connection")
                        && !source.getClass().getName().equals("org.mariadb.jdbc.MariaDbPoolDataSource"));
    }

    /** The server refuses this statement within a transaction, and leaves the transaction as it is. */
    @Override
    public boolean mayBeInTransaction(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("set transaction read write");
            return false;
        } catch (SQLException e) {
            if (e.getErrorCode() == MysqlErrors.IN_TRANSACTION) {
                return true;
            }
            throw e;
        }
    }
}
