package io.locker.jdbc.product;

import io.locker.api.BackendUnavailableException;
import io.locker.api.NotPermittedException;
import io.locker.spi.Check;
import io.locker.spi.Checkup;
import io.locker.spi.Guarantee;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The checks of {@code locker doctor} that concern a PostgreSQL server, whichever kind of store it has. */
public final class PostgresServerChecks {
    /**
     * The state of each standby, which is null for a user outside {@code pg_read_all_stats}. Logical replication has a
     * database; neither it nor a backup can be promoted.
     */
    private static final String STANDBYS = """
            select r.sync_state from pg_stat_replication r join pg_stat_activity a using (pid)
            where a.datid is null and r.application_name not in ('pg_basebackup', 'pg_receivewal')""";

    /** The number in {@code synchronous_standby_names}. A list without a number asks for one standby. */
    private static final Pattern REQUIRED_STANDBYS =
            Pattern.compile("(?i)\\s*(?:(?:any|first)\\s+)?([0-9]{1,9})\\s*\\(");

    /**
     * Describes what has kept dead rows through 1,000 transactions and five seconds, once Locker's tables have 1,000 of
     * them. Where the start is unknown, as for the sessions of other users, 4,000 transactions count as old.
     */
    private static final String OLD_SNAPSHOTS = """
            select who || coalesce(' openFor=' || extract(epoch from now() - since)::bigint || 's', '')
                || ' transactionsBehind=' || behind
            from (select format('pid=%s user=%s application="%s"', pid, usename, application_name) who,
                      xact_start since, greatest(age(backend_xmin), age(backend_xid)) behind
                  from pg_stat_activity
                  where (datname = current_database() or datid is null) and pid <> pg_backend_pid()
                      and pid not in (select pid from pg_stat_progress_vacuum)
                  union all
                  select format('preparedTransaction="%s"', gid), prepared, age(transaction)
                  from pg_prepared_xacts where database = current_database()
                  union all
                  select 'replicationSlot=' || slot_name, null, age(xmin) from pg_replication_slots) holders
            where behind >= 1000 and coalesce(since < now() - interval '5 s', behind >= 4000)
                and (select sum(n_dead_tup) from pg_stat_user_tables
                     where relid in (select oid from pg_class where @tables@)) >= 1000
            order by behind desc limit 3""";

    private final ServerQueries queries;
    private final String tables;
    private final Checkup checkup;

    /** Creates the checks for the store whose rows in {@code pg_class} meet the condition {@code tables}. */
    public PostgresServerChecks(ServerQueries queries, String tables, Checkup checkup) {
        this.queries = queries;
        this.tables = tables;
        this.checkup = checkup;
    }

    /** Reports and returns whether this user's transactions can write. */
    public boolean examineWritable() {
        boolean isReadOnly = setting("transaction_read_only").equals("on");
        if (isReadOnly) {
            checkup.finding(
                    Check.CONNECTION,
                    "The server is a standby, or this user's transactions are read-only.",
                    Guarantee.PROGRESS,
                    "Name the primary in the address, and turn default_transaction_read_only off.");
        } else {
            checkup.sound(Check.CONNECTION, "The primary accepts the login.");
        }
        return !isReadOnly;
    }

    /** Locker overrides {@code synchronous_commit=off}, so that setting does not count. */
    public void examineDurability() {
        boolean flushes = setting("fsync").equals("on");
        if (!flushes) {
            checkup.finding(
                    Check.DURABILITY,
                    "The server does not sync commits to disk, so a power failure can undo grants and repeat tokens."
                            + " fsync=off",
                    Guarantee.DURABLE,
                    "Set fsync = on in the server's configuration.");
        }
        List<String> unlogged = queries.column("select relname from pg_class where " + tables
                + " and relpersistence = 'u' and relkind in ('r', 'S') order by 1");
        if (!unlogged.isEmpty()) {
            checkup.finding(
                    Check.DURABILITY,
                    "A crash or a failover empties unlogged tables. unlogged=" + unlogged,
                    Guarantee.DURABLE,
                    "Run ALTER TABLE ... SET LOGGED for each table.");
        } else if (flushes) {
            checkup.sound(Check.DURABILITY, "The server writes each grant to disk before it responds. fsync=on");
        }
    }

    public void examineReplication() {
        List<String> standbys;
        try {
            standbys = queries.column(STANDBYS);
        } catch (NotPermittedException | BackendUnavailableException e) {
            checkup.notChecked(Check.REPLICATION, "The server did not report its standbys. detail=" + e.getMessage());
            return;
        }
        String names = setting("synchronous_standby_names");
        String commit = setting("synchronous_commit");
        String fields = " standbys=" + standbys.size() + " synchronous_standby_names='" + names
                + "' synchronous_commit=" + commit;
        if (!names.isEmpty() && !commit.equals("local")) {
            Matcher number = REQUIRED_STANDBYS.matcher(names);
            examineSynchronousStandbys(standbys, number.lookingAt() ? Integer.parseInt(number.group(1)) : 1, fields);
        } else if (standbys.isEmpty()) {
            checkup.sound(Check.REPLICATION, "No standby is connected.");
        } else {
            checkup.finding(
                    Check.REPLICATION,
                    "A grant does not wait for a standby, so a failover can give a lock two holders." + fields,
                    Guarantee.LINEARIZABLE,
                    "Set synchronous_standby_names and synchronous_commit = on, or protect the resource with a guard.");
        }
    }

    private void examineSynchronousStandbys(List<String> states, int required, String fields) {
        long candidates =
                states.stream().filter(List.of("sync", "quorum", "")::contains).count();
        if (candidates < required) {
            checkup.finding(
                    Check.REPLICATION,
                    "A grant waits for more synchronous standbys than are connected." + fields,
                    Guarantee.PROGRESS,
                    "Start the missing standbys, or correct synchronous_standby_names.");
        } else if (states.contains("")) {
            checkup.notChecked(
                    Check.REPLICATION,
                    "Only a member of pg_read_all_stats can see which standbys are synchronous." + fields);
        } else {
            checkup.sound(
                    Check.REPLICATION,
                    "A grant waits for a synchronous standby; do not promote any other standby." + fields + " states="
                            + states);
        }
    }

    public void examineOldSnapshots() {
        try {
            for (String holder : queries.column(OLD_SNAPSHOTS.replace("@tables@", tables))) {
                checkup.finding(
                        Check.CAPACITY,
                        "An old transaction keeps dead rows in Locker's tables, so a lock gets slower with each use. "
                                + holder,
                        Guarantee.PROGRESS,
                        "Let the transaction finish, or end it, for example with pg_terminate_backend(pid). If"
                                + " dumps or reports run often, give Locker a database of its own.");
            }
        } catch (NotPermittedException | BackendUnavailableException e) {
            checkup.notChecked(Check.CAPACITY, "The server did not list its transactions. detail=" + e.getMessage());
        }
    }

    public String setting(String name) {
        return queries.column("select current_setting('" + name + "')").get(0);
    }
}
