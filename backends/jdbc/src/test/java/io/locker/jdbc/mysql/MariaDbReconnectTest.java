package io.locker.jdbc.mysql;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.LockName;
import io.locker.api.OutcomeUnknownException;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.spi.StoreBackend;
import io.locker.testkit.Await;
import io.locker.testsupport.server.MariaDbLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A program's data source may use a driver's modes for failover, which reconnect and even repeat statements. */
@Tag("ci")
final class MariaDbReconnectTest {
    private static final LockName NAME = new LockName("a");
    private static final String CLAIM = "the only claim";

    private final TestServer server = TestServers.shared(new MariaDbLaunchConfig());
    private final int port = URI.create(server.url()).getPort();
    private final AtomicBoolean broken = new AtomicBoolean();

    @ParameterizedTest
    @CsvSource({
        "mariadb:sequential, transactionReplay=true",
        "mariadb:sequential, transactionReplay=true&useServerPrepStmts=true",
        "mariadb:sequential, transactionReplay=false",
        "mysql, autoReconnect=true&sslMode=DISABLED",
        "mysql:loadbalance, sslMode=DISABLED"
    })
    void aPostWhoseResponseBreaksOffIsAppliedOnce(String driver, String parameters) throws IOException {
        try (MysqlTestSchema schema = MysqlTestSchema.on(server);
                ServerSocket proxy = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            DaemonThreads.start("proxy", () -> forward(proxy));
            String url = schema.jdbcUrl(driver).replace(":" + port, ":" + proxy.getLocalPort()) + "&" + parameters;
            try (StoreBackend store = MysqlOptions.defaults()
                    .open(BackendBehavior.opaque(() -> DriverManager.getConnection(url)), Await.SOON)) {
                assertThatThrownBy(() -> store.post(NAME, List.of(CLAIM), Set.of()))
                        .isInstanceOf(OutcomeUnknownException.class);

                assertThat(store.read(NAME).inbox()).hasSize(1);
            }
        }
    }

    @Test
    void aSilentReconnectCountsAsALostConnection() throws SQLException {
        try (MysqlTestSchema schema = MysqlTestSchema.on(server);
                Connection connection = DriverManager.getConnection(schema.jdbcUrl("mysql") + "&autoReconnect=true");
                Statement statement = connection.createStatement()) {
            // After any error, this driver checks its connection before the next statement.
            assertThatThrownBy(() -> statement.execute("select missing")).isInstanceOf(SQLException.class);
            long thread = DriverConnection.threadId(connection);
            schema.run("kill " + thread);
            Await.until(
                    "the thread ends",
                    () -> schema.run("select id from information_schema.processlist where id = " + thread)
                            .isEmpty());

            assertThatThrownBy(() -> MysqlStatement.of("select 1").run(connection, 1_000, row -> true))
                    .hasMessageContaining("replaced the connection");
        }
    }

    private void forward(ServerSocket proxy) {
        try {
            while (true) {
                Socket client = proxy.accept();
                Socket database = new Socket(InetAddress.getLoopbackAddress(), port);
                DaemonThreads.start("requests", () -> copy(client, database, false));
                DaemonThreads.start("responses", () -> copy(database, client, true));
            }
        } catch (IOException closed) {
            // The test has ended.
        }
    }

    /** Copies packets. Of the first response that shows the claim, it withholds the confirmation of the commit. */
    private void copy(Socket from, Socket to, boolean isResponse) {
        try (from;
                to) {
            to.setTcpNoDelay(true);
            InputStream in = from.getInputStream();
            boolean breaking = false;
            for (byte[] header = in.readNBytes(4); header.length == 4; header = in.readNBytes(4)) {
                byte[] body = in.readNBytes((header[0] & 0xff) | (header[1] & 0xff) << 8 | (header[2] & 0xff) << 16);
                if (breaking && body[0] == 0) {
                    return;
                }
                breaking |= isResponse && new String(body, ISO_8859_1).contains(CLAIM) && !broken.getAndSet(true);
                to.getOutputStream().write(header);
                to.getOutputStream().write(body);
            }
        } catch (IOException closed) {
            // One side has closed the connection.
        }
    }
}
