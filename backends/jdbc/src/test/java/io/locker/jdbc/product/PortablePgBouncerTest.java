package io.locker.jdbc.product;

import static io.locker.jdbc.product.SqlServers.PATIENT;
import static io.locker.jdbc.product.SqlServers.run;
import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.druid.pool.DruidDataSource;
import io.locker.Locker;
import io.locker.api.Hold;
import io.locker.jdbc.portable.JdbcOptions;
import io.locker.testkit.Await;
import io.locker.testsupport.server.PgBouncerLaunchConfig;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.postgresql.PGConnection;

/** The portable store behind PgBouncer in transaction mode, where all clients share one connection to the server. */
@Tag("ci")
final class PortablePgBouncerTest {
    /** More than the five executions after which pgjdbc names a statement. */
    private static final int ROUNDS = 8;

    private final TestServer server = TestServers.shared(PostgresLaunchConfig.PLAIN);

    @AutoClose
    private final TestServer pooler = TestServers.own(PgBouncerLaunchConfig.inFrontOf(server));

    private final String prefix = "pooled_" + pooler.port();

    private Locker open() {
        return Locker.open(pooler.url() + "?store=portable&schema=" + prefix, PATIENT.withKeptLocks(false));
    }

    @Test
    void clientsExcludeEachOtherAndLeaveNoNamedStatement() throws SQLException {
        try (DruidDataSource pool = new DruidDataSource()) {
            pool.setUrl("jdbc:postgresql://127.0.0.1:" + pooler.port() + "/postgres?user=postgres");
            try (Locker first = open();
                    Locker second = open();
                    Locker borrowing = Locker.using(
                            JdbcOptions.defaults().withPrefix(prefix).open(pool, Await.SOON),
                            PATIENT.withKeptLocks(false))) {
                takeTurns(List.of(first, second, borrowing));
            }

            assertThat(run(pooler, "select count(*) from pg_prepared_statements"))
                    .isEqualTo("0");
            try (Connection returned = pool.getConnection()) {
                assertThat(returned.unwrap(PGConnection.class).getPrepareThreshold())
                        .isEqualTo(5);
            }
        } finally {
            run(server, "drop table if exists " + prefix + "_item");
        }
    }

    private static void takeTurns(List<Locker> clients) {
        long lastToken = 0;
        for (int turn = 0; turn < ROUNDS * clients.size(); turn++) {
            Locker next = clients.get((turn + 1) % clients.size());
            try (Hold hold = clients.get(turn % clients.size())
                    .lock("orders")
                    .tryAcquire()
                    .orElseThrow()) {
                assertThat(hold.token().value()).isGreaterThan(lastToken);
                assertThat(next.lock("orders").tryAcquire()).isEmpty();
                lastToken = hold.token().value();
            }
        }
    }
}
