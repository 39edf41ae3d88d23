package io.locker.jdbc.postgresql;

import io.locker.jdbc.connection.Connections;
import io.locker.jdbc.connection.Dialect;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.Set;
import javax.sql.DataSource;
import org.postgresql.PGConnection;
import org.postgresql.PGStatement;
import org.postgresql.core.BaseConnection;
import org.postgresql.core.TransactionState;
import org.postgresql.jdbc.PgConnection;

/**
 * PostgreSQL with pgjdbc. A connection's marker is a comment in each of its statements, so it leaves no state in the
 * session and also works behind a pooler.
 */
final class PostgresDialect implements Dialect {
    private static final String MARKER_PREFIX = "locker " + Long.toHexString(new SecureRandom().nextLong()) + "-";

    /** An idle process belongs to the abandoned connection only if no pooler stands between. */
    private static final String MARKED = """
             from pg_catalog.pg_stat_activity, unnest(?::text[]) marker
            where strpos(query, '/* ' || marker || ' */') > 0 and (state <> 'idle' or marker like '%-' || pid)""";

    /** Only the role that logged in may see and end its processes. */
    private static final String AS_LOGIN_ROLE = "select set_config('role', 'none', true); ";

    /**
     * Terminates and never cancels, because a cancelled wait for a standby reports a commit to its client. Either makes
     * the commit visible, but {@link PostgresStandbyAck} keeps clients from relying on it.
     */
    private static final String TERMINATE = AS_LOGIN_ROLE + "select marker, pg_terminate_backend(pid)" + MARKED;

    /** Returns the comment that each statement on the connection must contain. */
    static String comment(Connection connection) throws SQLException {
        return Dialect.comment(marker(connection));
    }

    private static String marker(Connection connection) throws SQLException {
        if (!connection.isWrapperFor(PGConnection.class)) {
            return UNMARKED;
        }
        PGConnection physical = connection.unwrap(PGConnection.class);
        return MARKER_PREFIX + System.identityHashCode(physical) + "-" + physical.getBackendPID();
    }

    @Override
    public String attach(Connection connection, boolean borrowed) throws SQLException {
        return marker(connection);
    }

    @Override
    public Set<String> terminate(Connection via, Set<String> markers) throws SQLException {
        try (PreparedStatement statement = via.prepareStatement(TERMINATE)) {
            if (statement.isWrapperFor(PGStatement.class)) {
                statement.unwrap(PGStatement.class).setPrepareThreshold(0);
            }
            statement.setArray(1, via.createArrayOf("text", markers.toArray(String[]::new)));
            Set<String> signalled = new HashSet<>();
            // Both statements run in one transaction. The second has the rows.
            if (statement.execute() && statement.getMoreResults()) {
                ResultSet result = statement.getResultSet();
                while (result.next()) {
                    signalled.add(result.getString(1));
                }
            }
            return signalled;
        }
    }

    @Override
    public String identity(Connection connection) throws SQLException {
        return Connections.queryText(
                connection,
                "select (current_user, current_database(), extract(epoch from pg_postmaster_start_time()))::text");
    }

    @Override
    public boolean isUnpooled(DataSource source, Connection connection) {
        return connection instanceof PgConnection;
    }

    @Override
    public boolean mayBeInTransaction(Connection connection) throws SQLException {
        return !connection.isWrapperFor(BaseConnection.class)
                || connection.unwrap(BaseConnection.class).getTransactionState() != TransactionState.IDLE;
    }
}
