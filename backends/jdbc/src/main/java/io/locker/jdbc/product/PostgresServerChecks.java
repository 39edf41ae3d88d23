package io.locker.jdbc.product;

import io.locker.api.BackendUnavailableException;
import io.locker.api.NotPermittedException;
import io.locker.internal.hosts.ConnectionLimit;
import io.locker.internal.sql.Publications;
import io.locker.spi.Check;
import io.locker.spi.Checkup;
import io.locker.spi.Guarantee;
import io.locker.spi.Question;
import java.sql.SQLException;
import java.util.List;

/** The checks of {@code locker doctor} that concern a PostgreSQL server, whichever kind of store it has. */
public final class PostgresServerChecks {
    /**
     * The name, use and size of each limit on connections. Other users' types of process are hidden, so a process with
     * a user and a database counts as a client. Only the server's limit applies to a superuser.
     */
    private static final String CONNECTION_LIMITS = """
            with clients as (select datid, usesysid from pg_stat_activity
                    where datid is not null and usesysid is not null
                        and coalesce(backend_type, 'client backend') = 'client backend'),
                me as (select oid, rolconnlimit from pg_roles where rolname = session_user and not rolsuper)
            select 'max_connections', (select count(*) from clients), current_setting('max_connections')::int
                - current_setting('superuser_reserved_connections')::int
                - coalesce(current_setting('reserved_connections', true)::int, 0)
            union all
            select '"CONNECTION LIMIT of the role"', (select count(*) from clients where usesysid = me.oid),
                rolconnlimit from me
            union all
            select '"CONNECTION LIMIT of the database"', (select count(*) from clients where datid = d.oid),
                datconnlimit from pg_database d, me where datname = current_database()""";

    /** A user who has logged in after the date does not use the password. */
    private static final String EXPIRING_PASSWORD = """
            select 'user=' || rolname || ' expires='
                || to_char(rolvaliduntil at time zone 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS"Z"')
            from pg_roles
            where rolname = session_user and rolvaliduntil between now() and now() + interval '14 days'
            """;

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

    /** The subscriptions of this database, and whether each copies a table of Locker's. */
    private static final String SUBSCRIPTIONS = """
            select subname, (exists (select from pg_subscription_rel
                where srsubid = s.oid and srrelid in (select oid from pg_class where @tables@)))::text
            from pg_subscription s
            where subdbid = (select oid from pg_database where datname = current_database()) order by 1""";

    private static final String LOGICAL_READERS = """
            select slot_name from pg_replication_slots
            where slot_type = 'logical' and database = current_database()
                and current_setting('synchronous_standby_names') <> '' order by 1""";

    /** Neon's extension has settings of its own, and commits wait for its storage under this name. */
    private static final String IS_NEON = """
            select (concat(current_setting('neon.timeline_id', true), current_setting('neon.tenant_id', true)) <> ''
                or current_setting('synchronous_standby_names') = 'walproposer')::text""";

    private static final String IF_HOSTED = " If a hosted service does not allow that, look up whether its storage"
            + " keeps each commit; if it does not, protect the resource with a guard.";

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
        boolean isSyncing = syncsPages();
        List<String> unlogged = queries.column("select relname from pg_class where " + tables
                + " and relpersistence = 'u' and relkind in ('r', 'S') order by 1");
        if (!unlogged.isEmpty()) {
            checkup.finding(
                    Check.DURABILITY,
                    "A crash or a failover empties unlogged tables. unlogged=" + unlogged,
                    Guarantee.DURABLE,
                    "Run ALTER TABLE ... SET LOGGED for each table.");
        } else if (isSyncing) {
            checkup.sound(Check.DURABILITY, "fsync and full_page_writes are on, and no table of Locker is unlogged.");
            checkup.notExamined(Question.RESTART, "The disk was not examined.");
        }
    }

    private boolean isNeon() {
        return queries.column(IS_NEON).equals(List.of("true"));
    }

    /** Reports and returns whether the server's own settings keep its data through a power failure. */
    private boolean syncsPages() {
        if (isNeon()) {
            checkup.notChecked(
                    Check.DURABILITY,
                    "Neon keeps commits in its storage service, which a client cannot examine; fsync does not matter"
                            + " there, and needs no change. fsync=" + setting("fsync"));
            return false;
        }
        boolean flushes = setting("fsync").equals("on");
        if (!flushes) {
            checkup.finding(
                    Check.DURABILITY,
                    "The server does not sync commits to disk, so a power failure can undo grants and repeat tokens."
                            + " fsync=off",
                    Guarantee.DURABLE,
                    "Set fsync = on in the server's configuration." + IF_HOSTED);
        }
        boolean repairsPages = setting("full_page_writes").equals("on");
        if (!repairsPages) {
            checkup.finding(
                    Check.DURABILITY,
                    "The server cannot repair a half-written page, so a power failure can corrupt the locks."
                            + " full_page_writes=off",
                    Guarantee.DURABLE,
                    "Set full_page_writes = on, unless the storage writes each page atomically, as ZFS does."
                            + IF_HOSTED);
        }
        return flushes && repairsPages;
    }

    /**
     * A publication is no finding, because its readers may have the tables, or not need them.
     *
     * @param consequence what follows from a lost grant in this store, with a space before it
     */
    public void examineReplication(Publications publications, String consequence) {
        if (isNeon()) {
            checkup.notChecked(
                    Check.REPLICATION, "Neon replicates in its storage service, which a client cannot examine.");
        } else {
            new PostgresStandbys(setting("synchronous_standby_names"), consequence, checkup).examine(queries);
        }
        try {
            examineSubscriptions();
            examineLogicalReaders();
            publications.advice(queries::rows).ifPresent(advice -> checkup.notChecked(Check.REPLICATION, advice));
            Publications.ofGuards()
                    .advice(queries::rows)
                    .ifPresent(advice -> checkup.notChecked(Check.REPLICATION, "Only if you use a guard: " + advice));
        } catch (SQLException | NotPermittedException | BackendUnavailableException e) {
            checkup.notChecked(
                    Check.REPLICATION, "The server did not report its logical replication. detail=" + e.getMessage());
        }
    }

    /** A subscriber accepts writes, unlike a standby. A primary may also subscribe to a few tables of another. */
    private void examineSubscriptions() {
        for (List<String> row : queries.rows(SUBSCRIPTIONS.replace("@tables@", tables))) {
            String field = "subscription=" + row.getFirst();
            if (Boolean.parseBoolean(row.get(1))) {
                checkup.reportReplica(
                        field,
                        "Name the publisher in the address. If this server has replaced it, drop the subscription.");
            } else {
                checkup.about(Question.ONE_STORE)
                        .notChecked(
                                Check.REPLICATION,
                                "The database copies other tables from a publisher; make sure that no client keeps"
                                        + " these locks there. " + field);
            }
        }
    }

    /** See {@link PostgresSafeguards#EMPTY_WRITE}. */
    private void examineLogicalReaders() {
        List<String> slots = queries.column(LOGICAL_READERS);
        if (!slots.isEmpty()) {
            checkup.notChecked(
                    Check.REPLICATION,
                    "Readers of logical changes can get empty messages with the prefix locker; exclude them, in"
                            + " Debezium with message.prefix.exclude.list=locker. slots=" + slots);
        }
    }

    public void examineConnections() {
        try {
            queries.rows(CONNECTION_LIMITS).stream()
                    .map(row -> new ConnectionLimit(row.get(0), Long.parseLong(row.get(1)), Long.parseLong(row.get(2))))
                    .filter(each -> each.limit() > 0)
                    .forEach(each -> each.examine(checkup));
        } catch (NotPermittedException | BackendUnavailableException e) {
            checkup.notChecked(Check.CAPACITY, "The server did not count its connections. detail=" + e.getMessage());
        }
    }

    /** Like a certificate, a password that expires soon does not yet prevent an acquire. */
    public void examinePassword() {
        try {
            for (String fields : queries.column(EXPIRING_PASSWORD)) {
                checkup.finding(
                        Check.CERTIFICATE,
                        "The user's password expires soon. " + fields,
                        Guarantee.PROGRESS,
                        "Renew the login before then, for example with ALTER ROLE ... VALID UNTIL.");
            }
        } catch (NotPermittedException | BackendUnavailableException e) {
            checkup.notChecked(
                    Check.CERTIFICATE, "The server did not say when the password expires. detail=" + e.getMessage());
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

    public void examineGuardedTransactions() {
        new GuardedTransactions(queries, checkup).examinePostgres();
    }

    public String setting(String name) {
        return queries.column("select current_setting('" + name + "')").getFirst();
    }
}
