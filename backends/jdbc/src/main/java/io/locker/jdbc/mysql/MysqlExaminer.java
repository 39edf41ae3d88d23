package io.locker.jdbc.mysql;

import io.locker.api.BackendUnavailableException;
import io.locker.internal.credentials.PasswordSource;
import io.locker.internal.hosts.SilentHosts;
import io.locker.internal.store.PauseReport;
import io.locker.internal.tls.CertificateExaminer;
import io.locker.jdbc.choice.SqlStoreProvider;
import io.locker.jdbc.choice.SqlTarget;
import io.locker.jdbc.choice.StoreKind;
import io.locker.jdbc.connection.ConnectionSource.Purpose;
import io.locker.jdbc.connection.SchemaRepair.Policy;
import io.locker.jdbc.product.MysqlServerChecks;
import io.locker.jdbc.product.ServerQueries;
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
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Examines the server for {@code locker doctor}. It creates no table, and changes no row.
 *
 * <p>It examines the settings for durability and replication, and the engine of Locker's tables. A connected replica is
 * a finding, because it can miss the latest grants in a failover. So is a user who is limited to less than 360,000
 * queries, 36,000 updates or 600 connections an hour. If a database has the table {@code locker_guard}, a transaction
 * there is a finding once it has changed rows and has been idle for three seconds.
 *
 * <p>It does not check the disk, how much of the user's hourly limits is used up, or whether the storage writes each
 * page atomically, which matters if {@code innodb_doublewrite} is off. It checks the replicas only if the user may list
 * them.
 */
final class MysqlExaminer {
    private static final int HEADER_BYTES = 4;
    private static final int SSL_REQUEST_BYTES = 32;

    /** The capabilities CLIENT_PROTOCOL_41, CLIENT_SSL and CLIENT_SECURE_CONNECTION. */
    private static final int TLS_CAPABILITIES = 0x200 | 0x800 | 0x8000;

    private static final MysqlStatement TIME =
            MysqlStatement.of("select timestampdiff(microsecond, '1970-01-01', utc_timestamp(6))");

    private final MysqlRequestSender sender;
    private final Checkup checkup;

    private MysqlExaminer(MysqlRequestSender sender, Checkup checkup) {
        this.sender = sender;
        this.checkup = checkup;
    }

    static void examine(OpenRequest request, Checkup checkup) {
        MysqlAddress address = new MysqlAddress(request.uri(), PasswordSource.of(request));
        List<HostPort> servers = MysqlConnector.hostsOf(address);
        // An expired certificate stops only a client that verifies it.
        if (address.properties().getProperty("sslMode", "").startsWith("verify-")) {
            new CertificateExaminer(request, checkup).examine(servers, MysqlExaminer::requestTls);
        }
        SqlTarget target = MysqlConnector.target(address.withoutCreatingDatabase(), request, null);
        try {
            if (StoreKind.selectsPortable(request.uri())) {
                SqlStoreProvider.of("jdbc").examineStore(target, checkup);
            } else {
                examine(target, address.options().maxGrantPause(), checkup);
            }
            checkup.reportEncryption(((MysqlConnector) target.opener()).wasEncrypted());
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

    static void examine(SqlTarget target, @Nullable Duration maxGrantPause, Checkup checkup) {
        MysqlRequestSender sender = new MysqlRequestSender(
                MysqlBackendProvider.pool(target),
                new MysqlErrors(target.shown()),
                target.request().requestTimeout());
        try {
            if (sender.survey(target.prefix()).examine(StoreKind.NATIVE, checkup)) {
                new MysqlExaminer(sender, checkup).examineServer(target.prefix(), maxGrantPause);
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

    private String consequenceOfLoss(@Nullable Duration maxGrantPause) {
        return MysqlServerRecord.waitsForReplica(sender)
                ? " Commits wait for one replica, so grants do not pause; promote only the most advanced replica."
                : PauseReport.consequence(maxGrantPause);
    }

    private void examineServer(String prefix, @Nullable Duration maxGrantPause) {
        checkup.claim(Question.RESTART);
        MysqlServerChecks server = new MysqlServerChecks(
                query -> sender.ask(Purpose.REQUEST, MysqlStatement.of(query), ServerQueries::texts),
                consequenceOfLoss(maxGrantPause),
                checkup);
        checkup.sound(Check.CONNECTION, "A writable server accepts the login.");
        boolean isMariaDb = server.isMariaDb();
        checkup.version(isMariaDb ? "MariaDB" : "MySQL", server.variable("version"), isMariaDb ? "10.6" : "8.0.29");
        server.examine(prefix, true);
        checkup.sound(Check.WAKE_UPS, "Clients poll a table for wake-ups, which works through any pooler.");
        checkup.clock(this::serverTime, Guarantee.TOKENS_INCREASE);
        new MysqlSchema(sender, prefix, Policy.NEVER_INSTALL).examine(checkup);
    }

    private Instant serverTime() {
        return Instant.ofEpochMilli(
                sender.ask(Purpose.REQUEST, TIME, row -> row.getLong(1)).getFirst() / 1_000);
    }
}
