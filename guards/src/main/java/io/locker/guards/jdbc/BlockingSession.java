package io.locker.guards.jdbc;

import io.locker.internal.sql.SqlFailure;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Finds the database session that a check waits for, and describes it as the fields of a message. The fields are empty
 * if the database does not tell.
 *
 * @param pid the process of a session of PostgreSQL
 * @param transaction the id of its transaction, or of a subtransaction
 */
record BlockingSession(String pid, String transaction) {
    /**
     * The writer of a row is in its {@code xmax}. A row that is not committed yet cannot be seen, so its writer is
     * known by {@link Dialect#whenMarked its advisory lock}.
     */
    private static final String ON_POSTGRESQL = """
            select pid, transactionid::text from pg_locks
            where locktype = 'transactionid' and mode = 'ExclusiveLock' and pid <> pg_backend_pid()
                and (transactionid = (select xmax from $t where resource = ?) or pid in (
                    select pid from pg_locks where locktype = 'advisory' and granted and objsubid = 1
                        and database = (select oid from pg_database where datname = current_database())
                        and ((classid::bigint << 32) | objid::bigint) = $k))""";

    /** A refused query would abort the transaction. */
    private static final String MAY_ASK_POSTGRESQL = """
            select 1 where has_table_privilege('pg_locks', 'select') and has_table_privilege('pg_database', 'select')
                and has_function_privilege('pg_lock_status()', 'execute')""";

    /** InnoDB reports the start of a transaction in the server's time zone. */
    private static final String ON_MYSQL = """
            select trx_mysql_thread_id from information_schema.innodb_trx
            where trx_mysql_thread_id not in (0, connection_id()) and trx_state <> 'LOCK WAIT'
                and trx_rows_locked + trx_rows_modified > 0
                and trx_started <= convert_tz(now(), @@session.time_zone, 'SYSTEM') - interval ? second
            order by trx_started limit 10""";

    /** In upper case, which H2 understands with each of its settings for the case of names. */
    private static final String ON_H2 = "SELECT SESSION_ID FROM INFORMATION_SCHEMA.SESSIONS"
            + " WHERE CONTAINS_UNCOMMITTED AND BLOCKER_ID IS NULL AND SESSION_ID <> SESSION_ID()";

    private static final String ON_HSQLDB = "select session_id from information_schema.system_sessions"
            + " where transaction and this_waiting_for = '' and session_id <> session_id()";

    /** Asks PostgreSQL. That must precede the wait, because a timeout aborts the transaction. */
    static List<BlockingSession> beforeWait(Statements statements, Dialect dialect, String table, String row)
            throws SQLException {
        try {
            if (statements.query(1, MAY_ASK_POSTGRESQL).isEmpty()) {
                return List.of();
            }
            return statements.query(2, dialect.fill(ON_POSTGRESQL, table), row, row).stream()
                    .map(found -> new BlockingSession(found.get(0), found.get(1)))
                    .toList();
        } catch (SQLException e) {
            if (SqlFailure.of(e) != SqlFailure.FIREWALL) {
                throw e;
            }
            return List.of();
        }
    }

    /** The statement in the fields ends the session only while it is still in the same transaction. */
    String fields() {
        return " session=" + pid + " end=\"select pg_terminate_backend(" + pid + ") from pg_locks where pid = " + pid
                + " and transactionid = '" + transaction + "'\"";
    }

    /**
     * Asks another database. Those tell only which transactions have locks, and only to a user with privileges. If
     * there are several, the fields name them all as candidates.
     */
    static String afterWait(Statements statements, Dialect dialect, long waitedNanos) {
        String end = switch (dialect.product()) {
            case POSTGRESQL -> "select pg_terminate_backend(SESSION)";
            case MYSQL, SQLSERVER -> "kill SESSION";
            case H2 -> "call abort_session(SESSION)";
            case HSQLDB -> "alter session SESSION release";
            default -> "";
        };
        List<String> open = openSessions(statements, dialect, TimeUnit.NANOSECONDS.toSeconds(waitedNanos));
        if (open.size() == 1) {
            return " session=" + open.get(0) + " end=\"" + end.replace("SESSION", open.get(0)) + '"';
        }
        return (open.isEmpty() ? " session=unknown" : " candidates=" + open)
                + (end.isEmpty() ? "" : " end=\"" + end + '"');
    }

    private static List<String> openSessions(Statements statements, Dialect dialect, long waitedSeconds) {
        try {
            List<List<String>> rows = switch (dialect.product()) {
                case MYSQL -> statements.query(1, ON_MYSQL, waitedSeconds);
                case H2 -> statements.query(1, ON_H2);
                case HSQLDB -> statements.query(1, ON_HSQLDB);
                default -> List.of();
            };
            return rows.stream().map(row -> row.get(0)).toList();
        } catch (SQLException notTold) {
            return List.of();
        }
    }
}
