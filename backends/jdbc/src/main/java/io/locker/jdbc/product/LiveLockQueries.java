package io.locker.jdbc.product;

import io.locker.internal.hosts.LiveLocks;
import io.locker.jdbc.connection.Connections;
import io.locker.jdbc.connection.HostChoice.LockReader;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Reads the {@link LiveLocks} of either kind of store on PostgreSQL, MySQL and MariaDB. One statement returns a row for
 * each session, for each counter, and if a proxy has sent it to a replica, a row that says so. The last column is the
 * time of a session's last heartbeat, in microseconds after the server's start.
 */
public final class LiveLockQueries {
    private static final String MYSQL = """
            select 'session', id, if(expires_at > @now@, expires_at, 0), expires_at - time_to_live - @start@
            from @prefix@_session
            union all select 'counter', concat(id), issued, 0 from @prefix@_stripe""";

    /** A promotion raises the timeline. The epoch's base says nothing about another installation. */
    private static final String POSTGRES = """
            select 'session', id, case when expires_at > clock_timestamp()
              then (extract(epoch from expires_at) * 1000000)::bigint else 0 end,
              extract(epoch from expires_at - time_to_live) * 1000000 - @start@ from @table@
            union all select 'counter', system::text, (timeline::bigint << 42) + coalesce((select last_value
              from pg_sequences where schemaname = '@prefix@' and sequencename = 'locker_revision'), 0), 0
            from "@prefix@".locker_epoch""";

    /** PostgreSQL logs a sequence so far in advance, and a standby or a server that has crashed shows that value. */
    private static final int LOGGED_AHEAD = 32;

    /** A value's fourth word is a revision, or in a session the lease in milliseconds. The fifth is a session's end. */
    private static final String PORTABLE = """
            select 'session', item_key, case when @word 5@ > @now@ then @word 5@ else 0 end,
              @word 5@ - 1000 * @word 4@ - @start@ from @table@
            where item_key >= 's' and item_key < 't' and item_key not like 'sknock%'
            union all select 'counter', 'f', max(@word 4@), 0 from @table@
            where item_key = 'f' or item_key like 'l%'""";

    /** Extensions such as pglogical name their origins themselves, and do not show here what they copy. */
    private static final String SUBSCRIBES = """
            select (exists (select from pg_subscription_rel where srrelid = to_regclass('@table@'))
              or exists (select from pg_replication_origin where roname !~ '^pg_'))::text""";

    /** The name of the binary log, without its directory, which has backslashes on Windows. */
    private static final String LOG_NAME =
            "select substring_index(replace(coalesce(@@log_bin_basename, ''), char(92 using ascii), '/'), '/', -1)";

    private LiveLockQueries() {}

    /** Returns the reader for MySQL and MariaDB. MySQL would wait for a locked table after the client has gone. */
    public static LockReader ofMysql(String prefix, boolean portable) {
        String query = (portable ? PORTABLE : MYSQL)
                        .replaceFirst("select", "select /*+ set_var(lock_wait_timeout=1) */")
                        .replace("@table@", prefix + "_item")
                        .replace("@prefix@", prefix)
                        .replace("@start@", "(@now@ - 1000000 * @uptime@)")
                        .replace("@now@", "timestampdiff(microsecond, '1970-01-01', utc_timestamp(6))")
                        .replaceAll(
                                "@word (.)@",
                                "cast(substring_index(substring_index(item_value, ' ', $1), ' ', -1) as signed)")
                + " union all select 'replica', '', 0, 0 from dual where " + MysqlSafeguards.READ_ONLY;
        Set<String> logs = ConcurrentHashMap.newKeySet();
        return connection -> read(
                connection,
                query.replace("@uptime@", Long.toString(mysqlUptime(connection))),
                mysqlMayReplicate(connection, logs),
                0);
    }

    /** Returns the reader for PostgreSQL, where the prefix of the native store is its schema. */
    public static LockReader ofPostgres(String prefix, boolean portable) {
        String table = portable ? prefix + "_item" : '"' + prefix + "\".locker_session";
        String query = (portable ? PORTABLE : POSTGRES)
                        .replace("@table@", table)
                        .replace("@prefix@", prefix)
                        .replace("@start@", "extract(epoch from pg_postmaster_start_time()) * 1000000")
                        .replace("@now@", "extract(epoch from clock_timestamp()) * 1000000")
                        .replaceAll(
                                "@word (.)@",
                                "substring(split_part(encode(substring(item_value, 1, 200), 'escape'), ' ', $1)"
                                        + " from '^[0-9]+')::bigint")
                + " union all select 'replica', '', 0, 0 where pg_is_in_recovery()";
        String subscribes = SUBSCRIBES.replace("@table@", table);
        int reserved = portable ? 0 : LOGGED_AHEAD;
        return connection ->
                read(connection, query, "true".equals(Connections.queryText(connection, subscribes)), reserved);
    }

    /** Returns seconds, rounded up. */
    private static long mysqlUptime(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("show global status like 'Uptime'")) {
            return row.next() ? row.getLong(2) + 1 : Integer.MAX_VALUE;
        }
    }

    /** MariaDB tells every user. MySQL lists its channels only for one with REPLICATION CLIENT. */
    private static boolean mysqlMayReplicate(Connection connection, Set<String> logs) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            try (ResultSet row = statement.executeQuery("show global status like 'Slaves_running'")) {
                if (row.next()) {
                    return !row.getString(2).equals("0");
                }
            }
            logs.add(Connections.queryText(connection, LOG_NAME));
            try (ResultSet channels = statement.executeQuery("show replica status")) {
                while (channels.next()) {
                    if (channels.getString("Replica_SQL_Running").equals("Yes")
                            && !channels.getString("Channel_Name").startsWith("group_replication_")) {
                        return true;
                    }
                }
                return false;
            } catch (SQLException denied) {
                return appliesOneOf(connection, logs);
            }
        } catch (SQLException e) {
            if (Connections.isBroken(e)) {
                throw e;
            }
            return true;
        }
    }

    /**
     * Any user may wait for a position in the source's log. The result is null unless the server applies a log of that
     * name, and an error if it has named channels.
     */
    private static boolean appliesOneOf(Connection connection, Set<String> logs) throws SQLException {
        try (PreparedStatement wait = connection.prepareStatement("select source_pos_wait(?, 0, 0.01)")) {
            for (String log : logs) {
                wait.setString(1, log + ".000001");
                try (ResultSet row = wait.executeQuery()) {
                    if (row.next() && row.getString(1) != null) {
                        return true;
                    }
                }
            }
            return false;
        }
    }

    private static Optional<LiveLocks> read(Connection connection, String query, boolean mayReplicate, int reserved)
            throws SQLException {
        Map<String, Long> sessions = new HashMap<>();
        Map<String, Long> counters = new HashMap<>();
        boolean inUse = false;
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            while (rows.next()) {
                if (rows.getString(1).equals("replica")) {
                    return Optional.empty();
                }
                (rows.getString(1).equals("session") ? sessions : counters).put(rows.getString(2), rows.getLong(3));
                inUse |= rows.getLong(3) > 0 && rows.getDouble(4) > 0;
            }
        } catch (SQLException e) {
            // A server without the tables has no locks.
            if (!String.valueOf(e.getSQLState()).matches("42S02|42P01")) {
                throw e;
            }
        }
        return Optional.of(new LiveLocks(sessions, counters, inUse, mayReplicate, reserved));
    }
}
