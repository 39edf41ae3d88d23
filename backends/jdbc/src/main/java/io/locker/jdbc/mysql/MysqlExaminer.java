package io.locker.jdbc.mysql;

import io.locker.api.BackendUnavailableException;
import io.locker.api.NotPermittedException;
import io.locker.internal.credentials.PasswordSource;
import io.locker.internal.hosts.SilentHosts;
import io.locker.internal.tls.CertificateExaminer;
import io.locker.jdbc.choice.SqlStoreProvider;
import io.locker.jdbc.choice.SqlTarget;
import io.locker.jdbc.choice.StoreKind;
import io.locker.jdbc.connection.ConnectionSource.Purpose;
import io.locker.jdbc.connection.SchemaRepair.Policy;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.Check;
import io.locker.spi.Checkup;
import io.locker.spi.Guarantee;
import io.locker.spi.HostPort;
import io.locker.spi.Question;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Examines the server for {@code locker doctor}. It creates no table, and changes no row. */
final class MysqlExaminer {
    private static final int PORT = 3306;
    private static final int HEADER_BYTES = 4;
    private static final int SSL_REQUEST_BYTES = 32;

    /** The capabilities CLIENT_PROTOCOL_41, CLIENT_SSL and CLIENT_SECURE_CONNECTION. */
    private static final int TLS_CAPABILITIES = 0x200 | 0x800 | 0x8000;

    private static final MysqlStatement VARIABLES = MysqlStatement.of("""
            show global variables where variable_name in ('version', 'innodb_flush_log_at_trx_commit', 'log_bin',
              'sync_binlog', 'binlog_format', 'group_replication_group_name', 'group_replication_consistency')""");

    private static final MysqlStatement TIME =
            MysqlStatement.of("select timestampdiff(microsecond, '1970-01-01', utc_timestamp(6))");

    private final MysqlRequestSender sender;
    private final Checkup checkup;
    private final Map<String, String> variables = new HashMap<>();

    private MysqlExaminer(MysqlRequestSender sender, Checkup checkup) {
        this.sender = sender;
        this.checkup = checkup;
    }

    static void examine(OpenRequest request, Checkup checkup) {
        MysqlAddress address = new MysqlAddress(request.uri(), PasswordSource.of(request));
        List<HostPort> servers = address.hosts().stream()
                .flatMap(host -> HostPort.parse(host, PORT).stream())
                .toList();
        // An expired certificate stops only a client that verifies it.
        if (address.properties().getProperty("sslMode", "").startsWith("verify-")) {

            new CertificateExaminer(request.uri(), request.requestTimeout(), checkup)
                    .examine(servers, MysqlExaminer::requestTls);
        }
        SqlTarget target = MysqlConnector.target(address.withoutCreatingDatabase(), request);
        try {
            if (StoreKind.selectsPortable(request.uri())) {
                SqlStoreProvider.of("jdbc").examineStore(target, checkup);
            } else {
                examine(target, checkup);
            }
            // The logins that follow reset the count of aborted connections, for which a server blocks a client.
            checkup.membersDown(SilentHosts.among(servers, request.requestTimeout()));
            MysqlConnector.servers(address, request.requestTimeout()).examine(checkup);
        } catch (BackendUnavailableException e) {
            if (!address.wouldCreateDatabase(e)) {
                throw e;
            }
            checkup.reportNotSetUp();
        }
    }

    static void examine(SqlTarget target, Checkup checkup) {
        MysqlRequestSender sender = new MysqlRequestSender(
                MysqlStores.pool(target),
                new MysqlErrors(target.shown()),
                target.request().requestTimeout());
        try {
            if (sender.survey(target.prefix()).examine(StoreKind.NATIVE, checkup)) {
                new MysqlExaminer(sender, checkup).examineServer(target.prefix());
            }
        } finally {
            sender.close();
        }
    }

    /** Skips the server's greeting, and sends an SSLRequest packet, which has the sequence number 1. */
    private static void requestTls(Socket socket) throws IOException {
        InputStream in = socket.getInputStream();
        byte[] header = in.readNBytes(HEADER_BYTES);
        if (header.length < HEADER_BYTES) {
            throw new IOException("The server sent no greeting.");
        }
        in.skipNBytes(ByteBuffer.wrap(header).order(ByteOrder.LITTLE_ENDIAN).getInt() & 0xffffff);
        ByteBuffer packet =
                ByteBuffer.allocate(HEADER_BYTES + SSL_REQUEST_BYTES).order(ByteOrder.LITTLE_ENDIAN);
        socket.getOutputStream()
                .write(packet.putInt(SSL_REQUEST_BYTES | (1 << 24))
                        .putInt(TLS_CAPABILITIES)
                        .array());
    }

    private void examineServer(String prefix) {
        checkup.claim(Question.RESTART);
        checkup.leaveOpen(Question.SPACE, "The server does not report its free disk space.");
        sender.ask(Purpose.REQUEST, VARIABLES, ServerSettings::read)
                .forEach(row -> variables.put(row.getKey(), row.getValue()));
        checkup.sound(Check.CONNECTION, "A writable server accepts the login.");
        boolean isMariaDb = variable("version").contains("MariaDB");
        checkup.version(isMariaDb ? "MariaDB" : "MySQL", variable("version"), isMariaDb ? "10.6" : "8.0.29");
        examineDurability();
        examineReplication(isMariaDb ? "show slave hosts" : "show replicas");
        examineNeighbours(prefix);
        checkup.sound(Check.WAKE_UPS, "Clients poll a table for wake-ups, which works through any pooler.");
        checkup.clock(this::serverTime, Guarantee.TOKENS_INCREASE);
        new MysqlSchema(sender, prefix, Policy.NEVER_INSTALL).examine(checkup);
    }

    /** The server does not know how it is backed up, so a shared database is not a finding. */
    private void examineNeighbours(String prefix) {
        MysqlStatement others = MysqlStatement.of("select 1 from information_schema.tables"
                + " where table_schema = database() and table_name not like '" + prefix + "_%' limit 1");
        if (!sender.ask(Purpose.REQUEST, others, row -> true).isEmpty()) {
            checkup.notChecked(
                    Check.CAPACITY,
                    "Locker shares this database with other tables, and a dump that locks them for longer than a lease"
                            + " ends every hold; run mysqldump with --single-transaction, or give Locker a database of"
                            + " its own.");
        }
    }

    private void examineDurability() {
        String flush = variable("innodb_flush_log_at_trx_commit");
        String sync = hasBinaryLog() ? variable("sync_binlog") : "1";
        String fields = " innodb_flush_log_at_trx_commit=" + flush + (hasBinaryLog() ? " sync_binlog=" + sync : "");
        if (flush.isEmpty() || sync.isEmpty()) {
            checkup.notChecked(Check.DURABILITY, "The server does not report whether it syncs commits to disk.");
        } else if (List.of("1", "3").contains(flush) && sync.equals("1")) {
            checkup.sound(Check.DURABILITY, "The server writes each commit to disk before it responds." + fields);
        } else {
            checkup.finding(
                    Check.DURABILITY,
                    "The server responds before a grant is on disk, so a power failure can undo the grant." + fields,
                    Guarantee.DURABLE,
                    "Set innodb_flush_log_at_trx_commit=1, and sync_binlog=1 if there is a binary log.");
        }
    }

    private void examineReplication(String listReplicas) {
        if (variable("log_bin").equals("OFF")) {
            checkup.sound(Check.REPLICATION, "The server has no binary log and therefore no replicas.");
        } else if (variable("binlog_format").equals("STATEMENT")) {
            checkup.finding(
                    Check.REPLICATION,
                    "The server cannot log Locker's writes as statements. binlog_format=STATEMENT",
                    Guarantee.PROGRESS,
                    "Set binlog_format=ROW.");
        } else if (!variable("group_replication_group_name").isEmpty()
                && variable("group_replication_consistency").equals("EVENTUAL")) {
            checkup.finding(
                    Check.REPLICATION,
                    "A new primary serves requests before it has applied all grants."
                            + " group_replication_consistency=EVENTUAL",
                    Guarantee.LINEARIZABLE,
                    "Set group_replication_consistency=BEFORE_ON_PRIMARY_FAILOVER.");
        } else {
            examineReplicas(listReplicas);
        }
    }

    private void examineReplicas(String listReplicas) {
        int replicas;
        try {
            replicas = sender.ask(Purpose.REQUEST, MysqlStatement.of(listReplicas), row -> true)
                    .size();
        } catch (NotPermittedException | BackendUnavailableException e) {
            checkup.notChecked(
                    Check.REPLICATION, "The server does not list its replicas for this user. query=" + listReplicas);
            return;
        }
        if (replicas == 0) {
            checkup.sound(Check.REPLICATION, "No replica reads the binary log.");
        } else {
            checkup.finding(
                    Check.REPLICATION,
                    "A replica can miss the latest grants, so a failover can give a lock two holders. replicas="
                            + replicas,
                    Guarantee.LINEARIZABLE,
                    "Protect the resource with a guard. Semi-synchronous replication helps only until it times out.");
        }
    }

    private boolean hasBinaryLog() {
        return variable("log_bin").equals("ON");
    }

    private Instant serverTime() {
        return Instant.ofEpochMilli(
                sender.ask(Purpose.REQUEST, TIME, row -> row.getLong(1)).get(0) / 1_000);
    }

    private String variable(String name) {
        return variables.getOrDefault(name, "");
    }
}
