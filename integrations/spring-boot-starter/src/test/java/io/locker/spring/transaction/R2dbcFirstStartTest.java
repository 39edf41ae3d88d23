package io.locker.spring.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.guards.jdbc.GuardTable;
import io.locker.guards.jdbc.JdbcGuard;
import io.locker.testsupport.Together;
import io.locker.testsupport.server.MariaDbLaunchConfig;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import io.r2dbc.spi.ConnectionFactories;
import io.r2dbc.spi.ConnectionFactory;
import java.util.Collections;
import java.util.concurrent.Phaser;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Three reactive instances that create the guard's table at the same moment. */
@Tag("slow")
final class R2dbcFirstStartTest {
    @Test
    void eachInstanceFindsTheTableOnPostgres() throws Exception {
        try (TestServer server = TestServers.own(PostgresLaunchConfig.PLAIN)) {
            startTogether("r2dbc:postgresql://postgres@127.0.0.1:" + server.port() + "/postgres");
        }
    }

    @Test
    void eachInstanceFindsTheTableOnMariaDb() throws Exception {
        try (TestServer server = TestServers.own(new MariaDbLaunchConfig())) {
            startTogether("r2dbc:mariadb://root@127.0.0.1:" + server.port() + "/mysql");
        }
    }

    private static void startTogether(String url) throws Exception {
        ConnectionFactory factory = ConnectionFactories.get(url);
        for (int round = 0; round < 30; round++) {
            String table = "guard" + round;
            Phaser connected = new Phaser(3);
            Together.run(
                    Collections.nCopies(3, factory),
                    instance -> R2dbcGuard.withConnection(instance, statements -> {
                        connected.arriveAndAwaitAdvance();
                        new GuardTable(new JdbcGuard(table), statements).create();
                        assertThat(statements.query(1, "select token from " + table))
                                .hasSize(1);
                    }));
        }
    }
}
