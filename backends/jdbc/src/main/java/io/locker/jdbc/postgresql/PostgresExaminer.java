package io.locker.jdbc.postgresql;

import io.locker.api.BackendUnavailableException;
import io.locker.api.NotPermittedException;
import io.locker.internal.credentials.PasswordSource;
import io.locker.internal.hosts.SilentHosts;
import io.locker.internal.tls.CertificateExaminer;
import io.locker.jdbc.choice.SqlStoreProvider;
import io.locker.jdbc.choice.SqlTarget;
import io.locker.jdbc.choice.StoreKind;
import io.locker.jdbc.connection.ConnectionSource.BorrowedConnection;
import io.locker.jdbc.connection.ConnectionSource.Purpose;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.Check;
import io.locker.spi.Checkup;
import io.locker.spi.Guarantee;
import io.locker.spi.HostPort;
import io.locker.spi.Question;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Examines the server for {@code locker doctor}. It leaves no schema, and changes no row. */
final class PostgresExaminer {
    private static final int PORT = 5432;
    private static final int SSL_REQUEST = 80_877_103;

    /** The oldest version with {@code hashtextextended}, which the functions call. */
    private static final String OLDEST = "11";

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

    private static final String MISSING_RIGHTS = """
            select needed || ' on ' || relname
            from pg_class, unnest(array['select', 'insert', 'update', 'delete']) needed
            where relnamespace = to_regnamespace(?) and not has_table_privilege(oid, needed)
              and relname in ('locker_lock', 'locker_inbox', 'locker_session')
            union all
            select 'usage on ' || relname from pg_class
            where relnamespace = to_regnamespace(?)
              and case when relname = 'locker_revision' then not has_sequence_privilege(oid, 'usage') end
            union all
            select 'usage on the schema' where not has_schema_privilege(to_regnamespace(?)::oid, 'usage')
            order by 1""";

    private static final String MAY_CREATE = """
            select coalesce(has_schema_privilege(to_regnamespace(?)::oid, 'create'),
                            has_database_privilege(current_database(), 'create'))""";

    private static final String UNLOGGED = """
            select relname from pg_class
            where relnamespace = to_regnamespace(?) and relname like 'locker%' and relpersistence = 'u'
              and relkind in ('r', 'S')
            order by 1""";

    /** Has a row only if 90 % are used. The last value is null for a user without a privilege on the sequence. */
    private static final String LAST_REVISIONS = """
            select max_value - last_value from pg_sequences
            where schemaname = ? and sequencename = 'locker_revision' and last_value >= max_value * 0.9""";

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
                     where schemaname = ? and relname like 'locker%') >= 1000
            order by behind desc limit 3""";

    private final PostgresRequestSender calls;
    private final PostgresOptions options;
    private final String schema;
    private final Checkup checkup;

    private PostgresExaminer(PostgresRequestSender calls, PostgresOptions options, Checkup checkup) {
        this.calls = calls;
        this.options = options;
        schema = PostgresSchema.quoted(options.schema());
        this.checkup = checkup;
    }

    static void examine(OpenRequest request, Checkup checkup) {
        PostgresAddress address = PostgresAddress.of(request.uri(), PasswordSource.of(request));
        List<HostPort> servers = address.urls().stream()
                .flatMap(url -> HostPort.parse(url.split("/", -1)[2], PORT).stream())
                .toList();
        if (verifiesServer(address.settings())) {
            new CertificateExaminer(request.uri(), request.requestTimeout(), checkup)
                    .examine(servers, PostgresExaminer::requestTls);
        }
        SqlTarget target = PostgresConnector.target(address, request);
        if (StoreKind.selectsPortable(request.uri())) {
            SqlStoreProvider.of("jdbc").examineStore(target, checkup);
        } else {
            examine(target, address.options(), checkup);
        }
        checkup.membersDown(SilentHosts.among(servers, request.requestTimeout()));
        PostgresConnector.servers(address, request.requestTimeout()).examine(checkup);
    }

    static void examine(SqlTarget target, PostgresOptions options, Checkup checkup) {
        PostgresRequestSender calls = new PostgresRequestSender(
                PostgresStores.pool(target),
                new PostgresErrors(target.shown()),
                target.request().requestTimeout());
        try {
            calls.findOutWhetherDirect();
            if (new PostgresSchema(options.schema(), calls).survey().examine(StoreKind.NATIVE, checkup)) {
                new PostgresExaminer(calls, options, checkup).examineServer();
            }
        } finally {
            calls.close();
        }
    }

    /** An expired certificate stops only a client that verifies it. */
    private static boolean verifiesServer(Map<String, String> settings) {
        boolean byDefault = settings.getOrDefault("ssl", "false").matches("(?i)|true");
        return settings.getOrDefault("sslmode", byDefault ? "verify-full" : "").startsWith("verify-");
    }

    private static void requestTls(Socket socket) throws IOException {
        socket.getOutputStream()
                .write(ByteBuffer.allocate(8).putInt(8).putInt(SSL_REQUEST).array());
        if (socket.getInputStream().read() != 'S') {
            throw new IOException("The server does not offer TLS.");
        }
    }

    private void examineServer() {
        checkup.claim(Question.RESTART);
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
        checkup.version("PostgreSQL", setting("server_version"), OLDEST);
        examineRights(isReadOnly);
        examineDurability();
        checkup.clock(this::serverTime, Guarantee.LINEARIZABLE);
        if (!isReadOnly) {
            examineReplication();
            examineSequence();
            examineOldSnapshots();
            examineWakeUps();
        }
    }

    private void examineRights(boolean isReadOnly) {
        String field = " schema=" + options.schema();
        if (texts(
                        "select 1 from pg_class where relnamespace = to_regnamespace(?) and relname = 'locker_schema'",
                        schema)
                .isEmpty()) {
            checkup.reportNotSetUp();
            if (texts(MAY_CREATE, schema).equals(List.of("t"))) {
                if (!isReadOnly) {
                    new PostgresSchema(options.schema(), calls).rehearse();
                }
                checkup.sound(Check.RIGHTS, "Locker's tables do not exist, and this user may create them." + field);
            } else {
                checkup.finding(
                        Check.RIGHTS,
                        "Locker's tables do not exist, and this user may not create them." + field,
                        Guarantee.PROGRESS,
                        "Have an administrator run the script that locker schema prints, with its grants.");
            }
            return;
        }
        List<String> missing = texts(MISSING_RIGHTS, schema, schema, schema);
        if (missing.isEmpty()) {
            new PostgresSchema(options.schema(), calls)
                    .advice()
                    .ifPresent(advice -> checkup.notChecked(Check.VERSION, advice));
        } else {
            checkup.finding(
                    Check.RIGHTS,
                    "This user lacks privileges that a client needs." + field + " missing=" + missing,
                    Guarantee.PROGRESS,
                    "Run the grants at the end of the script that locker schema prints.");
        }
    }

    /** Locker overrides {@code synchronous_commit=off}, so that setting does not count. */
    private void examineDurability() {
        boolean flushes = setting("fsync").equals("on");
        if (!flushes) {
            checkup.finding(
                    Check.DURABILITY,
                    "The server does not sync commits to disk, so a power failure can undo grants and repeat tokens."
                            + " fsync=off",
                    Guarantee.DURABLE,
                    "Set fsync = on in the server's configuration.");
        }
        List<String> unlogged = texts(UNLOGGED, schema);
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

    private void examineReplication() {
        List<String> standbys;
        try {
            standbys = texts(STANDBYS);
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

    private void examineSequence() {
        for (String remaining : texts(LAST_REVISIONS, options.schema())) {
            checkup.finding(
                    Check.CAPACITY,
                    "The sequence locker_revision is almost exhausted; writes fail when it ends. remaining="
                            + remaining,
                    Guarantee.PROGRESS,
                    "Raise base in locker_epoch by one, and then run ALTER SEQUENCE locker_revision RESTART.");
        }
    }

    private void examineOldSnapshots() {
        try {
            for (String holder : texts(OLD_SNAPSHOTS, options.schema())) {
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

    private void examineWakeUps() {
        if (!options.listening()) {
            checkup.notChecked(Check.WAKE_UPS, "The address turns wake-ups off, so waiters poll. listen=false");
        } else if (hearsNotification()) {
            checkup.sound(Check.WAKE_UPS, "A notification reached its listener. pooler=" + calls.arePooled());
        } else {
            checkup.finding(
                    Check.WAKE_UPS,
                    "Notifications are not delivered, so waiters poll; a typical cause is a pooler in transaction mode."
                            + " pooler=" + calls.arePooled(),
                    Guarantee.PROMPT_WAKE_UP,
                    "Connect directly, or set pool_mode = session. To accept polling, add listen=false to the"
                            + " address.");
        }
    }

    private boolean hearsNotification() {
        BorrowedConnection listener = calls.openToKeep();
        try {
            return new NotificationProbe(calls, listener.connection(), "locker_doctor_" + UUID.randomUUID()).succeeds();
        } catch (SQLException e) {
            throw calls.errors().failed(e, false);
        } finally {
            listener.end(false);
        }
    }

    private Instant serverTime() {
        return Instant.ofEpochMilli(
                Long.parseLong(texts("select (extract(epoch from clock_timestamp()) * 1000)::bigint")
                        .get(0)));
    }

    private String setting(String name) {
        return texts("select current_setting(?)", name).get(0);
    }

    /** Returns the first column of each row, with an empty text for null. */
    private List<String> texts(String query, Object... values) {
        return calls.ask(
                Purpose.REQUEST,
                (sql, lockTimeoutMillis) ->
                        sql.all(row -> Objects.requireNonNullElse(row.getString(1), ""), query, values));
    }
}
