package io.locker.jdbc.postgresql;

import io.locker.internal.HostRotation;
import io.locker.internal.HostRotation.Failure;
import io.locker.internal.SeparateServers;
import io.locker.jdbc.choice.SqlTarget;
import io.locker.jdbc.connection.ConnectionOpener;
import io.locker.jdbc.connection.ConnectionPool;
import io.locker.jdbc.connection.Connections;
import io.locker.jdbc.connection.LoginHints;
import io.locker.spi.BackendProvider.OpenRequest;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import org.postgresql.Driver;
import org.postgresql.PGProperty;

/**
 * Opens connections, and gives the driver one host at a time. With all hosts at once, the driver would let a silent one
 * use up the time of the others, and would look in {@code ~/.pgpass} for one line that names them all.
 */
final class PostgresConnector implements ConnectionOpener {
    private final PostgresAddress address;
    private final Driver driver;
    private final HostRotation<String> hosts;

    PostgresConnector(PostgresAddress address, Driver driver) {
        this.address = address;
        this.driver = driver;
        hosts = new HostRotation<>(address.urls(), System::nanoTime);
    }

    static ConnectionPool pool(PostgresAddress address) {
        return new ConnectionPool(
                new PostgresConnector(address, new Driver()),
                new PostgresDialect(address.options().schema()),
                address.connections());
    }

    static SqlTarget target(PostgresAddress address, OpenRequest request) {
        return new SqlTarget(
                new PostgresConnector(address, new Driver()),
                address.options().schema(),
                address.connections(),
                request);
    }

    @Override
    public Opened open(long deadline) throws SQLException {
        return connect(deadline, Map.of());
    }

    /** A driver from another class loader cannot find our socket factory, and uses its default instead. */
    @Override
    public Opened openListener(long deadline) throws SQLException {
        try {
            return connect(deadline, Map.of(PGProperty.SOCKET_FACTORY.getName(), NotificationSockets.factory()));
        } catch (SQLException e) {
            if (e.getCause() instanceof ReflectiveOperationException) {
                return open(deadline);
            }
            throw e;
        }
    }

    @Override
    public void reportSilent(String host) {
        hosts.reportSilent(host);
    }

    private Opened connect(long deadline, Map<String, String> defaults) throws SQLException {
        // If the address lets a standby accept the connection, that host must not stay in front.
        boolean onlyPrimary =
                PostgresAddress.PRIMARY.equals(address.settings().get(PGProperty.TARGET_SERVER_TYPE.getName()));
        HostRotation<String> order = onlyPrimary ? hosts : new HostRotation<>(address.urls(), System::nanoTime);
        HostRotation.Round<String, SQLException> round = order.round(deadline);
        while (round.next()) {
            Properties properties = address.properties(Duration.ofMillis(Connections.millisUntil(round.deadline())));
            defaults.forEach(properties::putIfAbsent);
            try {
                Connection connection = driver.connect(round.host(), properties);
                if (connection == null) {
                    throw new SQLException("The driver does not accept the URL.");
                }
                round.succeeded();
                return new Opened(connection, round.host());
            } catch (SQLException e) {
                round.failed(e, PostgresErrors.isBroken(e) ? Failure.UNREACHABLE : Failure.REFUSED);
            }
        }
        throw LoginHints.addTo(round.error(), address.password());
    }

    /** Identifies each primary by the time of its start, which a pooler in front of it does not change. */
    static SeparateServers<String> servers(PostgresAddress address, Duration timeout) {
        return new SeparateServers<>(address.urls(), url -> {
            try (Connection connection = new Driver().connect(url, address.properties(timeout));
                    Statement statement = Objects.requireNonNull(connection).createStatement();
                    ResultSet row = statement.executeQuery(
                            "select extract(epoch from pg_postmaster_start_time()) where not pg_is_in_recovery()")) {
                return row.next() ? Optional.of(row.getString(1)) : Optional.empty();
            } catch (SQLException e) {
                return Optional.empty();
            }
        });
    }
}
