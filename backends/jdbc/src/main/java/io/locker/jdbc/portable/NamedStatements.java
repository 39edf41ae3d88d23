package io.locker.jdbc.portable;

import io.locker.internal.sql.SqlProduct;
import io.locker.jdbc.connection.Connections;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import org.postgresql.PGConnection;

/**
 * Turns off pgjdbc's named statements on a connection to a pooler. Each client names its statements S_1, S_2 and so on,
 * and a pooler in transaction mode shares the server's connections, so a name can lead to another client's statement.
 */
final class NamedStatements {
    private static final boolean HAS_PGJDBC = hasPgjdbc();

    /** Whether each physical connection leads to a pooler. A connection may be borrowed many times. */
    private static final Map<Object, Boolean> POOLED = Collections.synchronizedMap(new WeakHashMap<>());

    private NamedStatements() {}

    private static boolean hasPgjdbc() {
        try {
            Class.forName("org.postgresql.PGConnection", false, NamedStatements.class.getClassLoader());
            return true;
        } catch (ClassNotFoundException e) {
            return false;
        }
    }

    /** Returns the threshold that {@link #restore} must set again; zero if nothing has changed. */
    static int turnOffBehindPooler(Connection connection) throws SQLException {
        if (!HAS_PGJDBC
                || SqlProduct.of(connection) != SqlProduct.POSTGRESQL
                || !connection.isWrapperFor(PGConnection.class)) {
            return 0;
        }
        PGConnection physical = connection.unwrap(PGConnection.class);
        int threshold = physical.getPrepareThreshold();
        if (threshold == 0) {
            return 0;
        }
        Boolean isPooled = POOLED.get(physical);
        if (isPooled == null) {
            isPooled = !isServedBy(connection, physical.getBackendPID());
            POOLED.put(physical, isPooled);
        }
        if (!isPooled) {
            return 0;
        }
        physical.setPrepareThreshold(0);
        return threshold;
    }

    /** At the login, a pooler reports a process id that does not exist. */
    private static boolean isServedBy(Connection connection, int process) throws SQLException {
        try {
            return Connections.queryText(connection, "select pg_backend_pid()").equals(Integer.toString(process));
        } catch (SQLException e) {
            if (Connections.isBroken(e)) {
                throw e;
            }
            return false;
        }
    }

    static void restore(Connection connection, int threshold) throws SQLException {
        connection.unwrap(PGConnection.class).setPrepareThreshold(threshold);
    }
}
