package io.locker.jdbc.product;

import static io.locker.jdbc.product.SqlServers.PATIENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alibaba.druid.pool.DruidDataSource;
import io.locker.Locker;
import io.locker.api.BackendUnavailableException;
import io.locker.api.Hold;
import io.locker.jdbc.mysql.MysqlOptions;
import io.locker.jdbc.portable.JdbcOptions;
import io.locker.jdbc.postgresql.PostgresOptions;
import io.locker.spi.Backend;
import io.locker.testkit.Await;
import io.locker.testsupport.server.MariaDbLaunchConfig;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Function;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each store names Druid's SQL firewall when that rejects a statement, and works on the same pool without it. */
@Tag("ci")
final class DruidFirewallTest {
    @ParameterizedTest
    @CsvSource({"postgresql, native", "postgresql, portable", "mariadb, native"})
    void theErrorNamesTheFirewallAndARemedyThatWorks(String product, String store) throws SQLException {
        boolean isPostgres = product.equals("postgresql");
        TestServer server = TestServers.shared(isPostgres ? PostgresLaunchConfig.PLAIN : new MariaDbLaunchConfig());
        String url = newDatabase(server, store);
        Function<DataSource, Backend> opener = pool -> store.equals("portable")
                ? JdbcOptions.defaults().open(pool, Await.SOON)
                : isPostgres
                        ? PostgresOptions.defaults().open(pool, Await.SOON)
                        : MysqlOptions.defaults().open(pool, Await.SOON);

        assertThatThrownBy(() -> takeLock(url, "wall", opener))
                .isInstanceOfSatisfying(
                        BackendUnavailableException.class,
                        e -> assertThat(e.mayPass()).isFalse())
                .hasMessageStartingWith("Druid's SQL firewall rejects")
                .hasMessageContaining("without the filter \"wall\"");

        takeLock(url, "stat", opener);
    }

    @Test
    void mariaDbWorksWithThePortableStoreOrAnInstalledNativeOne() throws SQLException {
        TestServer server = TestServers.shared(new MariaDbLaunchConfig());
        takeLock(
                newDatabase(server, "table"),
                "wall",
                pool -> JdbcOptions.defaults().open(pool, Await.SOON));

        String installed = newDatabase(server, "installed");
        for (String filters : List.of("stat", "wall")) {
            takeLock(installed, filters, pool -> MysqlOptions.defaults().open(pool, Await.SOON));
        }
    }

    private static String newDatabase(TestServer server, String name) {
        String database = "druid_" + name + "_" + ProcessHandle.current().pid();
        SqlServers.run(server, "create database " + database);
        return SqlServers.jdbcUrl(server, "/" + database);
    }

    private static void takeLock(String url, String filters, Function<DataSource, Backend> opener) throws SQLException {
        try (DruidDataSource pool = new DruidDataSource()) {
            pool.setUrl(url);
            pool.setFilters(filters);
            try (Locker locker = Locker.using(opener.apply(pool), PATIENT)) {
                try (Hold hold = locker.lock("a").tryAcquire().orElseThrow()) {
                    assertThat(locker.names("", "", 10)).contains(hold.name());
                    assertThat(locker.lock("a").tryAcquire()).isEmpty();
                }
            }
        }
    }
}
