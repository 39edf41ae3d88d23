package io.locker.jdbc.mysql;

import io.locker.internal.failure.Causes;
import io.locker.internal.hosts.AddressRotation;
import io.locker.internal.hosts.HostAddress;
import io.locker.internal.hosts.HostRotation.Failure;
import io.locker.internal.hosts.SeparateServers;
import io.locker.internal.tls.UnenforcedTls;
import io.locker.jdbc.choice.SqlTarget;
import io.locker.jdbc.connection.ConnectionOpener;
import io.locker.jdbc.connection.Connections;
import io.locker.jdbc.connection.HostChoice;
import io.locker.jdbc.connection.HostChoice.LockReader;
import io.locker.jdbc.connection.HostChoice.Login;
import io.locker.jdbc.connection.LoginHints;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.HostPort;
import java.net.ConnectException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.mariadb.jdbc.Driver;

/** Connects to the writable host of an address, with MariaDB's driver. */
final class MysqlConnector implements ConnectionOpener {
    private static final MysqlStatement IDENTITY =
            MysqlStatement.of("select concat_ws(' ', @@hostname, @@port, @@server_id, @@datadir)");

    private final Driver driver = new Driver();
    private final MysqlAddress address;
    private final HostChoice hosts;

    /** The hosts without TLS, if the driver cannot use a {@link GreetedSocket}. A host that was down is asked again. */
    private final Set<String> withoutTls = ConcurrentHashMap.newKeySet();

    private volatile boolean wasEncrypted;

    MysqlConnector(MysqlAddress address) {
        this(address, null);
    }

    private MysqlConnector(MysqlAddress address, @Nullable LockReader reader) {
        this.address = address;
        hosts = new HostChoice(
                new AddressRotation(hostsOf(address), System::nanoTime),
                MysqlConnector::kind,
                MysqlConnector::identify,
                reader);
    }

    static List<HostPort> hostsOf(MysqlAddress address) {
        return address.hosts().stream()
                .map(host -> HostPort.parse(host, 0).orElseThrow())
                .toList();
    }

    /** Returns a target that compares the writable hosts, unless the reader is null. */
    static SqlTarget target(MysqlAddress address, OpenRequest request, @Nullable LockReader reader) {
        if (!address.enforcesTls()) {
            UnenforcedTls.check(request.uri(), request.uri().parameters(), "sslMode=VERIFY_IDENTITY");
        }
        return new SqlTarget(
                new MysqlConnector(address, reader),
                address.options().prefix(),
                address.options().connections(),
                request);
    }

    @Override
    public Opened open(long deadline) throws SQLException {
        try {
            return hosts.open(
                    deadline,
                    this::logInToWriter,
                    e -> e.getErrorCode() == MysqlErrors.NO_SUCH_DATABASE
                            && address.properties().containsKey("createDatabaseIfNotExist"));
        } catch (SQLException e) {
            throw LoginHints.addTo(e, address.passwordSource());
        }
    }

    private Login logInToWriter(HostAddress host, long deadline, boolean atAllHosts) throws SQLException {
        Connection connection =
                connect(host, (atAllHosts ? address.withoutCreatingDatabase() : address).properties(), deadline);
        try {
            requireOnlyWriter(connection, deadline);
            // The driver knows the effect of init_connect only after a statement.
            connection.setAutoCommit(true);
            return new Login(connection, true);
        } catch (SQLException e) {
            Connections.closeQuietly(connection);
            throw e;
        }
    }

    private static Failure kind(SQLException e) {
        if (MysqlErrors.isReadOnly(e)) {
            return Failure.UNSUITABLE;
        }
        return e.getErrorCode() > 0 || MysqlErrors.UNSUPPORTED.equals(e.getSQLState())
                ? Failure.REFUSED
                : Failure.UNREACHABLE;
    }

    private Connection connect(HostAddress server, Properties properties, long deadline) throws SQLException {
        String host = server.name().toString();
        if (!address.isTlsOptional() && (server.ip() == null || !GreetedSocket.isVisibleToDriver())) {
            return logIn(host, properties, deadline);
        }
        if (!GreetedSocket.isVisibleToDriver()) {
            return logInByTrial(host, properties, deadline);
        }
        GreetedSocket socket = GreetedSocket.connect(server, deadline);
        boolean handedOver = false;
        try {
            socket.configure(properties, address.isTlsOptional());
            Connection connection = logIn(host, properties, deadline);
            handedOver = true;
            return connection;
        } finally {
            if (!handedOver) {
                socket.closeQuietly();
            }
        }
    }

    /** A trial of TLS that fails is a broken handshake, so a refused login does not cause another one. */
    private Connection logInByTrial(String host, Properties properties, long deadline) throws SQLException {
        boolean plain = withoutTls.contains(host);
        if (plain) {
            properties.setProperty("sslMode", "disable");
        }
        try {
            return logIn(host, properties, deadline);
        } catch (SQLException e) {
            if (!plain && String.valueOf(e.getMessage()).contains("ssl not enabled in the server")) {
                withoutTls.add(host);
                return logInByTrial(host, properties, deadline);
            }
            if (Causes.include(e, ConnectException.class)) {
                withoutTls.remove(host);
            }
            throw e;
        }
    }

    private Connection logIn(String host, Properties properties, long deadline) throws SQLException {
        properties.setProperty("connectTimeout", Integer.toString(Connections.millisUntil(deadline)));
        Connection connection = Objects.requireNonNull(driver.connect("jdbc:mariadb://" + host + "/", properties));
        wasEncrypted = !"disable".equals(properties.getProperty("sslMode"));
        return connection;
    }

    /** Returns whether the last login used TLS. */
    boolean wasEncrypted() {
        return wasEncrypted;
    }

    @Override
    public void reportSilent(String host) {
        hosts.reportSilent(host);
    }

    @Override
    public void reportDisconnected() {
        hosts.reportDisconnected();
    }

    /** Returns the check of the address's writable servers. */
    static SeparateServers<HostAddress> servers(MysqlAddress address, Duration timeout) {
        MysqlConnector connector = new MysqlConnector(address.withoutCreatingDatabase());
        return SeparateServers.atEachAddress(hostsOf(address), host -> {
            long deadline = System.nanoTime() + timeout.toNanos();
            try (Connection connection = connector.connect(host, connector.address.properties(), deadline)) {
                requireOnlyWriter(connection, deadline);
                return identify(connection, deadline);
            } catch (SQLException e) {
                return Optional.empty();
            }
        });
    }

    /** Identifies a server by its own name, port, id and directory. */
    private static Optional<String> identify(Connection connection, long deadline) throws SQLException {
        return IDENTITY.run(connection, Connections.setDeadline(connection, deadline), row -> row.getString(1)).stream()
                .findFirst();
    }

    private static void requireOnlyWriter(Connection connection, long deadline) throws SQLException {
        int millis = Connections.setDeadline(connection, deadline);
        new ServerSettings(ServerSettings.QUERY.run(connection, millis, ServerSettings::read)).requireOnlyWriter();
    }
}
