package io.locker.guards.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.FencingToken;
import io.locker.api.MergePoint;
import io.locker.guards.StaleTokenException;
import io.locker.testsupport.server.PgpoolLaunchConfig;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.TestDataSources;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.sql.Connection;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The guard behind a Pgpool-II that sends reads to a lagging standby even after a write of their transaction. */
@Tag("ci")
final class PgpoolGuardTest {
    private final JdbcMergeGuard guard = new JdbcMergeGuard();

    private static DataSource connections(TestServer server) {
        return TestDataSources.of("jdbc:postgresql://127.0.0.1:" + server.port() + "/postgres?user=postgres");
    }

    @Test
    void aLaggingStandbyRepeatsNoOperationAndAdmitsNoOldToken() throws Exception {
        try (TestServer primary = TestServers.own(PostgresLaunchConfig.PLAIN)) {
            try (Connection connection = connections(primary).getConnection()) {
                guard.createTables(connection);
            }
            PostgresLaunchConfig lagging = PostgresLaunchConfig.PLAIN.with("recovery_min_apply_delay=1h");
            try (TestServer standby = TestServers.own(lagging.standbyOf(primary));
                    TestServer pgpool = TestServers.own(new PgpoolLaunchConfig(
                            primary.port(), standby.port(), "disable_load_balance_on_write = off"))) {
                try {
                    assertGuarded(connections(pgpool));
                } finally {
                    pgpool.terminate(); // A killed Pgpool-II leaves its shared memory behind.
                }
            }
        }
    }

    private void assertGuarded(DataSource connections) throws Exception {
        AtomicInteger applied = new AtomicInteger();
        MergePoint.Worker<Integer, String> worker = guard.worker(
                connections,
                (connection, batch) ->
                        batch.operations().forEach(one -> one.settle("run " + applied.incrementAndGet())));

        worker.apply(FakeOperation.batch(new FencingToken(5), new FakeOperation("a", 1, 1, 10)));
        worker.apply(FakeOperation.batch(new FencingToken(6), new FakeOperation("a", 1, 1, 10)));

        assertThatThrownBy(
                        () -> worker.apply(FakeOperation.batch(new FencingToken(5), new FakeOperation("a", 2, 1, 10))))
                .hasCauseInstanceOf(StaleTokenException.class);
        assertThat(applied).hasValue(1);
    }
}
