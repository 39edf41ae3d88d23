package io.locker.cli.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.testkit.Await;
import io.locker.testkit.TestProcess;
import io.locker.testsupport.server.H2LaunchConfig;
import io.locker.testsupport.server.TestServers;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The command on a {@code jdbc:} address, with the driver that it includes. */
@Tag("ci")
final class H2CommandTest extends VersionedStoreCommandTest {
    private final int port = TestServers.shared(new H2LaunchConfig()).port();

    @Override
    String at() {
        return "jdbc:h2:tcp://127.0.0.1:" + port + "/" + directory.getFileName()
                + ";DB_CLOSE_DELAY=-1;USER=me;PASSWORD=" + secret();
    }

    @Override
    String secret() {
        return "hush-hush";
    }

    @Test
    void aClientUsesTheTableWhoseSqlWasPrinted() throws SQLException {
        TestProcess printed = locker("schema", "--jdbc", "h2", "--prefix", "shop");
        assertThat(printed.exitCode()).as(printed.err()).isZero();

        try (Connection connection = DriverManager.getConnection(at());
                Statement statement = connection.createStatement()) {
            statement.execute(printed.out());
            statement.execute(printed.out()); // the script is repeatable
            Locker.open(at() + ";locker.prefix=shop", LockerOptions.defaults().withRequestTimeout(Await.SOON))
                    .close();
            try (ResultSet items = statement.executeQuery("select 1 from shop_item")) {
                assertThat(items.next()).isTrue();
            }
        }
        assertThat(printed.out()).contains("shop_item");
    }
}
