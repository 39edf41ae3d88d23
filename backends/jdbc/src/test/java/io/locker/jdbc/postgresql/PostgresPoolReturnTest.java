package io.locker.jdbc.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import io.locker.spi.StoreBackend;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a program's pool gets back when a client closes. A pool warns of a connection that comes back broken. */
final class PostgresPoolReturnTest {
    @Test
    void theListeningConnectionIsReturnedIntactAndUnsubscribed() throws SQLException {
        try (PostgresTestSchema testSchema = PostgresTestSchema.shared();
                HikariDataSource pool = new HikariDataSource()) {
            pool.setJdbcUrl("jdbc:" + testSchema.address().replace("postgres@", ""));
            pool.setUsername("postgres");
            pool.setMaximumPoolSize(4);
            List<String> before = processesAndChannels(pool);

            try (StoreBackend store = PostgresOptions.defaults()
                    .withSchema(testSchema.schema())
                    .open(PostgresDataSourceTest.opaque(pool), Duration.ofMinutes(2))) {
                PostgresTestSchema.requirePush(store.capabilities());
            }

            assertThat(processesAndChannels(pool)).containsExactlyInAnyOrderElementsOf(before);
        }
    }

    private static List<String> processesAndChannels(HikariDataSource pool) throws SQLException {
        try (Connection one = pool.getConnection();
                Connection two = pool.getConnection();
                Connection three = pool.getConnection();
                Connection four = pool.getConnection()) {
            return List.of(describe(one), describe(two), describe(three), describe(four));
        }
    }

    private static String describe(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(
                        "select pg_backend_pid() || ' ' || count(*) from pg_listening_channels()")) {
            row.next();
            return row.getString(1);
        }
    }
}
