package io.locker.jdbc.product;

import io.locker.internal.hosts.LiveLocks;
import io.locker.internal.hosts.LiveLocks.Replicates;
import io.locker.jdbc.connection.Connections;
import io.locker.jdbc.connection.HostChoice.LockReader;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Reads the {@link LiveLocks} of either kind of store on PostgreSQL, MySQL and MariaDB. One statement returns a row for
 * each live session, for each counter, and if a proxy has sent it to a replica, a row that says so.
 */
public final class LiveLockQueries {
    private static final String MYSQL = """
            select 'session', id, expires_at from @prefix@_session where expires_at > @now@
            union all select 'counter', concat(id), issued from @prefix@_stripe""";

    private static final String POSTGRES = """
            select 'session', id, (extract(epoch from expires_at) * 1000000)::bigint from @table@
            where expires_at > clock_timestamp()""";

    /** The fourth word of a value is a revision in a lock and in the floor, and the fifth is the end of a session. */
    private static final String PORTABLE = """
            select 'session', item_key, @word 5@ from @table@
            where item_key >= 's' and item_key < 't' and item_key not like 'sknock%' and @word 5@ > @now@
            union all select 'counter', 'f', max(@word 4@) from @table@ where item_key = 'f' or item_key like 'l%'""";

    /** Extensions such as pglogical name their origins themselves, and do not show here what they copy. */
    private static final String SUBSCRIBES = """
            select case when exists (select from pg_subscription_rel where srrelid = to_regclass('@table@')) then 'YES'
              when exists (select from pg_replication_origin where roname !~ '^pg_') then 'UNKNOWN' else 'NO' end""";

    private LiveLockQueries() {}

    /** Returns the reader for MySQL and MariaDB. MySQL would wait for a locked table after the client has gone. */
    public static LockReader ofMysql(String prefix, boolean portable) {
        String query = (portable ? PORTABLE : MYSQL)
                        .replaceFirst("select", "select /*+ set_var(lock_wait_timeout=1) */")
                        .replace("@table@", prefix + "_item")
                        .replace("@prefix@", prefix)
                        .replace("@now@", "timestampdiff(microsecond, '1970-01-01', utc_timestamp(6))")
                        .replaceAll(
                                "@word (.)@",
                                "cast(substring_index(substring_index(item_value, ' ', $1), ' ', -1) as signed)")
                + " union all select 'replica', '', 0 from dual where " + MysqlSafeguards.READ_ONLY;
        return connection -> read(connection, query, mysqlReplicates(connection));
    }

    /** Returns the reader for PostgreSQL, where the prefix of the native store is its schema. */
    public static LockReader ofPostgres(String prefix, boolean portable) {
        String table = portable ? prefix + "_item" : '"' + prefix + "\".locker_session";
        String query = (portable ? PORTABLE : POSTGRES)
                        .replace("@table@", table)
                        .replace("@now@", "extract(epoch from clock_timestamp()) * 1000000")
                        .replaceAll(
                                "@word (.)@",
                                "substring(split_part(encode(substring(item_value, 1, 200), 'escape'), ' ', $1)"
                                        + " from '^[0-9]+')::bigint")
                + " union all select 'replica', '', 0 where pg_is_in_recovery()";
        String subscribes = SUBSCRIBES.replace("@table@", table);
        return connection -> read(connection, query, Replicates.valueOf(Connections.queryText(connection, subscribes)));
    }

    /** MariaDB tells every user. MySQL tells only one with REPLICATION CLIENT. */
    private static Replicates mysqlReplicates(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            try (ResultSet row = statement.executeQuery("show global status like 'Slaves_running'")) {
                if (row.next()) {
                    return row.getString(2).equals("0") ? Replicates.NO : Replicates.YES;
                }
            }
            try (ResultSet channels = statement.executeQuery("show replica status")) {
                while (channels.next()) {
                    if (channels.getString("Replica_SQL_Running").equals("Yes")
                            && !channels.getString("Channel_Name").startsWith("group_replication_")) {
                        return Replicates.YES;
                    }
                }
                return Replicates.NO;
            }
        } catch (SQLException e) {
            if (Connections.isBroken(e)) {
                throw e;
            }
            return Replicates.UNKNOWN;
        }
    }

    private static Optional<LiveLocks> read(Connection connection, String query, Replicates replicates)
            throws SQLException {
        Map<String, Long> sessions = new HashMap<>();
        Map<String, Long> counters = new HashMap<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            while (rows.next()) {
                if (rows.getString(1).equals("replica")) {
                    return Optional.empty();
                }
                (rows.getString(1).equals("session") ? sessions : counters).put(rows.getString(2), rows.getLong(3));
            }
        } catch (SQLException e) {
            // A server without the tables has no locks.
            if (!String.valueOf(e.getSQLState()).matches("42S02|42P01")) {
                throw e;
            }
        }
        return Optional.of(new LiveLocks(sessions, counters, replicates));
    }
}
