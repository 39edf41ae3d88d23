package io.locker.jdbc.product;

import static org.assertj.core.api.Assertions.assertThat;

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
import java.util.concurrent.FutureTask;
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

    /** Runs a statement of many minutes, and ends it once the doctor has named its session without a finding. */
    static void requireNoFindingDuring(TestServer server, String address, String sessionQuery, String longStatement)
            throws SQLException {
        try (Connection working = connect(server);
                Statement statement = working.createStatement()) {
            working.setAutoCommit(false);
            ResultSet id = statement.executeQuery(sessionQuery);
            id.next();
            String session = "session=" + id.getString(1) + " ";
            statement.execute("create table if not exists locker_guard (token bigint)");
            working.commit();
            statement.execute("insert into locker_guard values (1)");
            FutureTask<Boolean> work = new FutureTask<>(() -> statement.execute(longStatement));
            new Thread(work).start();
            try {
                Await.until(
                        "the session is named",
                        () -> results(address, Checkup.Status.NOT_CHECKED).contains(session));
                assertThat(findings(address)).doesNotContain(session);
            } finally {
                statement.cancel();
            }
            Await.until("the statement has ended", work::isDone);
            working.rollback();
            statement.execute("drop table locker_guard");
            working.commit();
        }
    }

    static OpenRequest request(String address) {
        return new OpenRequest(BackendUri.parse(address), Await.SOON, TimeSource.system());
    }

    static BackendProvider provider(String address) {
        return BackendProviderLookup.forScheme(BackendUri.parse(address));
    }

    /** Returns the findings of {@code locker doctor}, one on each line. */
    static String findings(String address) {
        return results(address, Checkup.Status.FINDING);
    }

    static String results(String address, Checkup.Status status) {
        Checkup checkup = new Checkup(Clock.systemUTC());
        provider(address).examine(request(address), checkup);
        return checkup.results().stream()
                .filter(result -> result.status() == status)
                .map(Checkup.Result::detail)
                .collect(Collectors.joining("\n"));
    }
}
