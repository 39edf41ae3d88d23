package io.locker.jdbc.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.spi.BackendUri;
import io.locker.testkit.Await;
import io.locker.testkit.TestProcess;
import io.locker.testsupport.outage.NamedHost;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.Driver;

/** An address with several hosts, of which the first does not answer. */
final class PostgresConnectorTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(6);

    private final PostgresTestSchema testSchema = PostgresTestSchema.shared();
    private final int port = URI.create(testSchema.address()).getPort();
    private final List<Integer> tried = new ArrayList<>();

    @AfterEach
    void removeTheSchema() {
        testSchema.close();
    }

    private PostgresConnector connector(int first, int second, boolean firstTryIsSlow) {
        String hosts = ":" + first + ",127.0.0.1:" + second + "/";
        BackendUri address = BackendUri.parse(testSchema.address().replace(":" + port + "/", hosts));
        return new PostgresConnector(PostgresAddress.of(address, null), new Driver() {
            @Override
            public @Nullable Connection connect(String url, @Nullable Properties given) throws SQLException {
                tried.add(URI.create(url.substring("jdbc:".length())).getPort());
                if (firstTryIsSlow && tried.size() == 1) {
                    Await.letPass(TIMEOUT.dividedBy(3));
                    throw new SQLException("Connection attempt timed out.", "08001");
                }
                return super.connect(url, given);
            }
        });
    }

    private static void connect(PostgresConnector connector) {
        try {
            connector.open(System.nanoTime() + TIMEOUT.toNanos()).connection().close();
        } catch (SQLException e) {
            throw new Await.OutOfTime("No host was reached in time. atMost=" + TIMEOUT, e);
        }
    }

    /** The kernel accepts connections for a frozen server, as it does for this socket. */
    @Test
    void aFrozenHostLeavesTimeForTheNextAndThenGoesLast() throws Exception {
        try (ServerSocket frozen = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            PostgresConnector connector = connector(frozen.getLocalPort(), port, false);

            connect(connector);
            connect(connector);

            assertThat(tried).containsExactly(frozen.getLocalPort(), port, port);
        }
    }

    @Test
    void aSlowHostGetsTheTimeThatOthersDidNotNeed() throws Exception {
        int down = TestServers.freePort();

        connect(connector(port, down, true));

        assertThat(tried).containsExactly(port, down, port);
    }

    @Test
    @Tag("ci")
    void aClientSkipsTheDeadAndStandbyAddressesOfAHostName(@TempDir Path folder) throws Exception {
        try (TestServer primary = TestServers.own(PostgresLaunchConfig.PLAIN);
                TestServer standby = TestServers.own(PostgresLaunchConfig.PLAIN.standbyOf(primary));
                NamedHost host = new NamedHost(folder, standby.port(), primary.port());
                TestProcess client = host.startClient(primary.url())) {
            NamedHost.assertTakesLock(client);

            host.second().leadTo(primary.port());
            host.third().leadTo(standby.port());
            host.third().cut();

            NamedHost.assertTakesLock(client);
        }
    }
}
