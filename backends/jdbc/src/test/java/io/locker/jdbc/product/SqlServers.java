package io.locker.jdbc.product;

import io.locker.LockerOptions;
import io.locker.internal.provider.BackendProviderLookup;
import io.locker.spi.BackendProvider;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.Checkup;
import io.locker.spi.TimeSource;
import io.locker.testkit.Await;
import io.locker.testsupport.server.TestServer;
import java.net.URI;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.time.Duration;
import java.util.stream.Collectors;

/** Reaches a PostgreSQL or MariaDB server as an administrator, a client and {@code locker doctor}. */
final class SqlServers {
    static final LockerOptions PATIENT =
            LockerOptions.defaults().withLease(Duration.ofMinutes(5)).withRequestTimeout(Await.SOON);

    private SqlServers() {}

    static Connection connect(TestServer server) throws SQLException {
        return DriverManager.getConnection(
                jdbcUrl(server, URI.create(server.url()).getPath()));
    }

    /** Returns the administrator's URL for a database, whose name follows a slash. */
    static String jdbcUrl(TestServer server, String path) {
        URI uri = URI.create(server.url());
        return "jdbc:" + uri.getScheme().replace("mysql", "mariadb") + "://" + uri.getHost() + ":" + uri.getPort()
                + path + "?user=" + uri.getUserInfo().replaceFirst(":", "&password=");
    }

    /** Runs a statement, and returns its first value; an empty text if there is none. */
    static String run(TestServer server, String sql) {
        try (Connection connection = connect(server);
                Statement statement = connection.createStatement();
                ResultSet row = statement.execute(sql) ? statement.getResultSet() : null) {
            return row != null && row.next() ? row.getString(1) : "";
        } catch (SQLException e) {
            throw new IllegalStateException("A statement failed. sql=" + sql, e);
        }
    }

    static void awaitReplay(TestServer primary, TestServer standby) {
        String arrived = "select pg_last_wal_replay_lsn() >= '" + run(primary, "select pg_current_wal_lsn()") + "'";
        Await.until("the standby has caught up", () -> run(standby, arrived).equals("t"));
    }

    static OpenRequest request(String address) {
        return new OpenRequest(BackendUri.parse(address), Await.SOON, TimeSource.system());
    }

    static BackendProvider provider(String address) {
        return BackendProviderLookup.forScheme(BackendUri.parse(address));
    }

    /** Returns the findings of {@code locker doctor}, one on each line. */
    static String findings(String address) {
        Checkup checkup = new Checkup(Clock.systemUTC());
        provider(address).examine(request(address), checkup);
        return checkup.results().stream()
                .filter(result -> result.status() == Checkup.Status.FINDING)
                .map(Checkup.Result::detail)
                .collect(Collectors.joining("\n"));
    }
}
