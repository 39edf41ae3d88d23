package io.locker.jdbc.postgresql;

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
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import org.jspecify.annotations.Nullable;
import org.postgresql.Driver;
import org.postgresql.PGProperty;

/**
 * Opens connections, and gives the driver one host at a time. With all hosts at once, the driver would let a silent one
 * use up the time of the others, and would look in {@code ~/.pgpass} for one line that names them all.
 *
 * <p>Prepared statements save a third of a request's time, but break behind PgBouncer before 1.21. The client turns
 * them off when it detects a pooler.
 */
final class PostgresConnector implements ConnectionOpener {
    private final PostgresAddress address;
    private final Driver driver;
    private final HostChoice hosts;
    private volatile @Nullable HostAddress lastLogin;

    PostgresConnector(PostgresAddress address, Driver driver) {
        this(address, driver, null);
    }

    private PostgresConnector(PostgresAddress address, Driver driver, @Nullable LockReader reader) {
        this.address = address;
        this.driver = driver;
        hosts = newChoice(reader);
    }

    private HostChoice newChoice(@Nullable LockReader reader) {
        AddressRotation rotation = choosesSockets()
                ? new AddressRotation(address.hosts(), System::nanoTime)
                : new AddressRotation(address.hosts(), System::nanoTime, host -> List.of(HostAddress.of(host)));
        return new HostChoice(
                rotation,
                e -> PostgresErrors.isBroken(e) ? Failure.UNREACHABLE : Failure.REFUSED,
                PostgresConnector::identify,
                reader);
    }

    /** The user's own socket factory decides where it connects. */
    private boolean choosesSockets() {
        return !address.settings().containsKey(PGProperty.SOCKET_FACTORY.getName())
                && PostgresSockets.areVisibleToDriver();
    }

    static SqlTarget target(PostgresAddress address, OpenRequest request) {
        return target(address, request, null);
    }

    /** Returns a target that compares the writable hosts, unless the reader is null. */
    static SqlTarget target(PostgresAddress address, OpenRequest request, @Nullable LockReader reader) {
        if (UnenforcedTls.allowsPlainText(address.sslMode())) {
            Map<String, String> settings = new HashMap<>(request.uri().parameters());
            // The driver ignores this variable, which libpq applies unless the address has a mode.
            if (!settings.containsKey(PGProperty.SSL_MODE.getName())) {
                settings.computeIfAbsent("PGSSLMODE", System::getenv);
            }
            UnenforcedTls.check(request.uri(), settings, "sslmode=verify-full");
        }
        return new SqlTarget(
                new PostgresConnector(address, new Driver(), reader),
                address.options().schema(),
                address.connections(),
                request);
    }

    @Override
    public Opened open(long deadline) throws SQLException {
        return connect(deadline, false);
    }

    @Override
    public Opened openListener(long deadline) throws SQLException {
        return connect(deadline, true);
    }

    @Override
    public void reportSilent(String host) {
        hosts.reportSilent(host);
    }

    @Override
    public void reportDisconnected() {
        hosts.reportDisconnected();
    }

    /** Unless the address asks for a kind of server, a standby is the last resort among the addresses of a name. */
    private Opened connect(long deadline, boolean listens) throws SQLException {
        String wanted = address.settings().get(PGProperty.TARGET_SERVER_TYPE.getName());
        boolean prefersPrimary = wanted == null || wanted.equals("preferPrimary");
        // If the address lets a standby accept the connection, that host must not stay in front.
        HostChoice choice = prefersPrimary || PostgresAddress.PRIMARY.equals(wanted) || "master".equals(wanted)
                ? hosts
                : newChoice(null);
        try {
            return choice.open(deadline, (host, end, atAllHosts) -> {
                Connection connection = logIn(host, end, listens);
                return new Login(connection, !prefersPrimary || host.ip() == null || isWritable(connection, end));
            });
        } catch (SQLException e) {
            throw LoginHints.addTo(e, address.password());
        }
    }

    private Connection logIn(HostAddress host, long deadline, boolean listens) throws SQLException {
        Properties properties = address.properties(Duration.ofMillis(Connections.millisUntil(deadline)));
        if ((listens || host.ip() != null) && choosesSockets()) {
            PostgresSockets.configure(properties, host.ip(), listens);
        }
        Connection connection = driver.connect(address.urlOf(host.name()), properties);
        if (connection == null) {
            throw new SQLException("The driver does not accept the URL.");
        }
        lastLogin = host;
        return connection;
    }

    /** Repeats the last successful login with another {@code sslMode}, and closes the connection. */
    void repeatLogin(String sslMode, long deadline) throws SQLException {
        PostgresConnector changed = new PostgresConnector(address.withSslMode(sslMode), driver);
        Connections.closeQuietly(changed.logIn(Objects.requireNonNull(lastLogin), deadline, false));
    }

    /** Closes the connection if the query fails. */
    private static boolean isWritable(Connection connection, long deadline) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            Connections.setDeadline(connection, deadline);
            try (ResultSet row = statement.executeQuery("show transaction_read_only")) {
                return row.next() && "off".equals(row.getString(1));
            }
        } catch (SQLException e) {
            Connections.closeQuietly(connection);
            throw e;
        }
    }

    /** Returns the check of the address's primaries. */
    static SeparateServers<HostAddress> servers(PostgresAddress address, Duration timeout) {
        PostgresConnector connector = new PostgresConnector(address, new Driver());
        return SeparateServers.atEachAddress(address.hosts(), host -> {
            long deadline = System.nanoTime() + timeout.toNanos();
            try (Connection connection = connector.logIn(host, deadline, false)) {
                return identify(connection, deadline);
            } catch (SQLException e) {
                return Optional.empty();
            }
        });
    }

    /** Identifies a primary by the time of its start, which a pooler in front of it does not change. */
    private static Optional<String> identify(Connection connection, long deadline) throws SQLException {
        Connections.setDeadline(connection, deadline);
        String start = Connections.queryText(
                connection, "select extract(epoch from pg_postmaster_start_time()) where not pg_is_in_recovery()");
        return start.isEmpty() ? Optional.empty() : Optional.of(start);
    }
}
