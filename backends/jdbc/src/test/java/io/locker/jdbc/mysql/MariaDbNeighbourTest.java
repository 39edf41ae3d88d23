package io.locker.jdbc.mysql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.BackendUnavailableException;
import io.locker.testkit.Await;
import io.locker.testsupport.server.MariaDbLaunchConfig;
import io.locker.testsupport.server.TestServers;
import java.sql.DriverManager;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("ci")
final class MariaDbNeighbourTest extends NeighbourBehavior {
    MariaDbNeighbourTest() {
        super(new MariaDbLaunchConfig());
    }

    @Test
    void aServerThatRejectsLockersSqlIsReportedAndLeftUnchanged() {
        MysqlTestSchema schema = MysqlTestSchema.empty(TestServers.shared(new MariaDbLaunchConfig()));
        DataSource source = BackendBehavior.opaque(
                () -> DriverManager.getConnection(schema.jdbcUrl("mariadb") + "&initSql=set sql_mode=ORACLE"));

        assertThatThrownBy(() -> MysqlOptions.defaults().open(source, Await.SOON))
                .hasMessageStartingWith("The server rejects Locker's SQL;")
                .isInstanceOfSatisfying(
                        BackendUnavailableException.class,
                        e -> assertThat(e.mayPass()).isFalse());

        assertThat(schema.run("show tables", "show procedure status where db = database()"))
                .isEmpty();
    }
}
