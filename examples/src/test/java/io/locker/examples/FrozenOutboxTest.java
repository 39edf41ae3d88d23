package io.locker.examples;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.guards.jdbc.JdbcGuard;
import io.locker.testkit.Await;
import io.locker.testkit.ChildJvm;
import io.locker.testkit.TestProcess;
import io.locker.testsupport.server.FaultProxy;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.TestDataSources;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two instances of an outbox on PostgreSQL, whose leader stops inside the transaction of a row. */
@Tag("slow")
final class FrozenOutboxTest {
    private static TestProcess start(int port, String stopsAt) {
        return TestProcess.java(ChildJvm.QUICK_START, OutboxInstance.class, Integer.toString(port), stopsAt)
                .start();
    }

    private static void fillOutbox(TestServer server) throws SQLException {
        DataSource database =
                TestDataSources.of("jdbc:postgresql://127.0.0.1:" + server.port() + "/postgres?user=postgres");
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("create table outbox as select generate_series(1, 5) as id");
            new JdbcGuard().createTable(connection);
        }
    }

    @ParameterizedTest(name = "cut off: {0}")
    @ValueSource(booleans = {false, true})
    void theSuccessorSendsAllTheRestWithinALeaseAndTenSeconds(boolean isCutOff) throws Exception {
        try (TestServer server = TestServers.own(PostgresLaunchConfig.PLAIN);
                FaultProxy network = new FaultProxy(server.port())) {
            fillOutbox(server);
            try (TestProcess leader = start(network.port(), "3").awaitOut("inside");
                    TestProcess successor = start(server.port(), "none").awaitOut("joined")) {
                long stoppedAt = System.nanoTime();
                if (isCutOff) {
                    network.freeze();
                } else {
                    leader.signal("STOP");
                }

                successor.awaitOut("sent 3");
                Await.inTime(stoppedAt, OutboxInstance.LEASE.plusSeconds(10), "the successor sends");

                assertThat(leader.out()).contains("sent 1", "sent 2").doesNotContain("sent 3");
                assertThat(successor.awaitOut("empty").out())
                        .containsSubsequence("has ended the database session", "sent 3", "sent 4", "sent 5");
                leader.kill();
            }
        }
    }
}
