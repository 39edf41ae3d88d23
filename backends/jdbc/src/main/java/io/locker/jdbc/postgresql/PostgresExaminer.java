package io.locker.jdbc.postgresql;

import io.locker.internal.credentials.PasswordSource;
import io.locker.internal.hosts.SilentHosts;
import io.locker.internal.store.PauseReport;
import io.locker.internal.tls.CertificateExaminer;
import io.locker.internal.tls.UnenforcedTls;
import io.locker.jdbc.choice.SqlStoreProvider;
import io.locker.jdbc.choice.SqlTarget;
import io.locker.jdbc.choice.StoreKind;
import io.locker.jdbc.connection.ConnectionSource.BorrowedConnection;
import io.locker.jdbc.connection.ConnectionSource.Purpose;
import io.locker.jdbc.product.PostgresServerChecks;
import io.locker.jdbc.product.ServerQueries;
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
import java.util.Objects;
import java.util.Set;
import java.util.UUID;

/**
 * Examines the server for {@code locker doctor}. It leaves no schema, and changes no row.
 *
 * <p>It examines the user's privileges, {@code LISTEN}, the settings for durability, the standbys, and Locker's tables
 * and sequences. A transaction is a finding if it has a row of {@code locker_guard}, and either has been idle for three
 * seconds or blocks a later holder. It does not check:
 *
 * <ul>
 *   <li>the disk;
 *   <li>on Neon, durability and replicas;
 *   <li>behind a pooler, the number of connections;
 *   <li>whether tools for change data capture filter Locker's messages;
 *   <li>whether the subscribers of a publication have Locker's tables;
 *   <li>whether clients keep the same locks in a database from which this one copies other tables by logical
 *       replication;
 *   <li>which standbys are synchronous, unless the user has the role {@code pg_read_all_stats}.
 * </ul>
 */
final class PostgresExaminer {
    private static final int SSL_REQUEST = 80_877_103;

    /** The states of a server without TLS, and of a login that {@code pg_hba.conf} rejects. */
    private static final Set<String> REFUSALS = Set.of("08004", "28000");

    /** The oldest supported version. */
    private static final String OLDEST = "14";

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

    /** Has a row only if 90 % are used. The last value is null for a user without a privilege on the sequence. */
    private static final String LAST_REVISIONS = """
            select max_value - last_value from pg_sequences
            where schemaname = ? and sequencename = 'locker_revision' and last_value >= max_value * 0.9""";

    private final PostgresRequestSender calls;
    private final PostgresOptions options;
    private final PostgresSchema tables;
    private final String schema;
    private final Checkup checkup;

    private PostgresExaminer(
            PostgresRequestSender calls, PostgresOptions options, PostgresSchema tables, Checkup checkup) {
        this.tables = tables;
        this.calls = calls;
        this.options = options;
        schema = PostgresSchema.quoted(options.schema());
        this.checkup = checkup;
    }

    static void examine(OpenRequest request, Checkup checkup) {
        PostgresAddress address = PostgresAddress.of(request.uri(), PasswordSource.of(request));
        List<HostPort> servers = address.hosts();
        // An expired certificate stops only a client that verifies it.
        if (address.sslMode().startsWith("verify-")) {
            new CertificateExaminer(request, checkup).examine(servers, PostgresExaminer::requestTls);
        }
        SqlTarget target = PostgresConnector.target(address, request);
        if (StoreKind.selectsPortable(request.uri())) {
            SqlStoreProvider.of("jdbc").examineStore(target, checkup);
        } else {
            examine(target, address.options(), checkup);
        }
        examineEncryption(address, target, checkup);
        checkup.membersDown(SilentHosts.among(servers, request.requestTimeout()));
        PostgresConnector.servers(address, request.requestTimeout()).examine(checkup);
    }

    static void examine(SqlTarget target, PostgresOptions options, Checkup checkup) {
        PostgresRequestSender calls = PostgresBackendProvider.sender(target);
        PostgresSchema tables = new PostgresSchema(PostgresBackendProvider.storeName(target), calls);
        try {
            calls.findOutWhetherDirect();
            if (tables.survey().examine(StoreKind.NATIVE, checkup)) {
                new PostgresExaminer(calls, options, tables, checkup).examineServer();
            }
        } finally {
            calls.close();
        }
    }

    /**
     * The driver does not tell what it has negotiated, and behind a pooler the server knows only the pooler's
     * connection. So this tries a login that insists on the driver's first choice: TLS under {@code prefer}, and
     * otherwise plain text.
     */
    private static void examineEncryption(PostgresAddress address, SqlTarget target, Checkup checkup) {
        if (!UnenforcedTls.allowsPlainText(address.sslMode())) {
            checkup.reportEncryption(true);
            return;
        }
        boolean prefersTls = address.sslMode().equals("prefer");
        try {
            long deadline =
                    System.nanoTime() + target.request().requestTimeout().toNanos();
            ((PostgresConnector) target.opener()).repeatLogin(prefersTls ? "require" : "disable", deadline);
            checkup.reportEncryption(prefersTls);
        } catch (SQLException e) {
            if (REFUSALS.contains(String.valueOf(e.getSQLState()))) {
                checkup.reportEncryption(!prefersTls);
            } else {
                checkup.notChecked(
                        Check.CONNECTION, "The login that tests for encryption failed. sqlState=" + e.getSQLState());
            }
        }
    }

    private static void requestTls(Socket socket) throws IOException {
        socket.getOutputStream()
                .write(ByteBuffer.allocate(8).putInt(8).putInt(SSL_REQUEST).array());
        if (socket.getInputStream().read() != 'S') {
            throw new IOException("The server does not offer TLS.");
        }
    }

    private void examineServer() {
        PostgresServerChecks server = new PostgresServerChecks(
                query -> calls.ask(Purpose.REQUEST, (sql, lockTimeoutMillis) -> sql.all(ServerQueries::texts, query)),
                "relnamespace = to_regnamespace('" + schema + "') and relname like 'locker%'",
                checkup);
        checkup.claim(Question.RESTART);
        boolean isReadOnly = !server.examineWritable();
        checkup.version("PostgreSQL", server.setting("server_version"), OLDEST);
        boolean mayUseTables = examineRights(isReadOnly);
        server.examineDurability();
        server.examinePassword();
        if (calls.arePooled()) {
            // A pooler may use all the connections that it is allowed, and still accept further clients.
            checkup.leaveOpen(Question.SPACE, "The checks do not show the free disk space, or a pooler's limits.");
        } else {
            server.examineConnections();
        }
        checkup.clock(this::serverTime, Guarantee.LINEARIZABLE);
        if (!isReadOnly) {
            server.examineReplication(tables.publications(), PauseReport.consequence(options.maxGrantPause()));
            if (mayUseTables && !checkup.isReplica()) {
                examineCopy();
            }
            examineSequence();
            server.examineOldSnapshots();
            server.examineGuardedTransactions();
            examineWakeUps();
        }
    }

    /** Returns whether the tables exist, and this user has the privileges for them. */
    private boolean examineRights(boolean isReadOnly) {
        String field = " schema=" + options.schema();
        if (texts(
                        "select 1 from pg_class where relnamespace = to_regnamespace(?) and relname = 'locker_schema'",
                        schema)
                .isEmpty()) {
            checkup.reportNotSetUp();
            if (texts(MAY_CREATE, schema).equals(List.of("t"))) {
                if (!isReadOnly) {
                    tables.rehearse();
                }
                checkup.sound(Check.RIGHTS, "Locker's tables do not exist, and this user may create them." + field);
            } else {
                checkup.finding(
                        Check.RIGHTS,
                        "Locker's tables do not exist, and this user may not create them." + field,
                        Guarantee.PROGRESS,
                        "Have an administrator run the script that locker schema prints, with its grants.");
            }
            return false;
        }
        List<String> missing = texts(MISSING_RIGHTS, schema, schema, schema);
        if (missing.isEmpty()) {
            tables.advice().ifPresent(advice -> checkup.notChecked(Check.VERSION, advice));
        } else {
            checkup.finding(
                    Check.RIGHTS,
                    "This user lacks privileges that a client needs." + field + " missing=" + missing,
                    Guarantee.PROGRESS,
                    "Run the grants at the end of the script that locker schema prints.");
        }
        return missing.isEmpty();
    }

    /** A trial cannot use empty tables, and would hide an unused sequence from the first client. */
    private void examineCopy() {
        PostgresSchema.FixedRows rows = tables.fixedRows();
        if (!rows.hasEpoch() || rows.lacksSequence()) {
            checkup.reportNotSetUp();
            for (Check trial : List.of(Check.RIGHTS, Check.ACQUIRE, Check.HAND_OVER)) {
                checkup.notChecked(trial, "This store is a copy; run locker setup once it has replaced its source.");
            }
        }
        if (!rows.hasEpoch()) {
            checkup.finding(
                    Check.VERSION,
                    "Locker's tables are empty, as after a copy without rows, so they do not show which tokens"
                            + " were issued. schema=" + options.schema(),
                    Guarantee.TOKENS_INCREASE,
                    "Once this database has replaced its source, and before clients connect, run locker setup as the"
                            + " owner of the tables.");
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
                        .getFirst()));
    }

    /** Returns the first column of each row, with an empty text for null. */
    private List<String> texts(String query, Object... values) {
        return calls.ask(
                Purpose.REQUEST,
                (sql, lockTimeoutMillis) ->
                        sql.all(row -> Objects.requireNonNullElse(row.getString(1), ""), query, values));
    }
}
