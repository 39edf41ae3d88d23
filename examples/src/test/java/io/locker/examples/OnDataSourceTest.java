package io.locker.examples;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.api.Hold;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

@Tag("ci")
final class OnDataSourceTest {

    @Test
    void aLockIsTakenOnADataSource() throws Exception {
        try (TestServer server = TestServers.own(PostgresLaunchConfig.PLAIN)) {
            PGSimpleDataSource dataSource = new PGSimpleDataSource();
            dataSource.setURL("jdbc:" + server.url().replace("postgres@", ""));
            dataSource.setUser("postgres");

            try (Locker locker = OnDataSource.open(dataSource);
                    Hold hold = locker.lock("orders/42").acquire()) {
                assertThat(hold.isValid()).isTrue();
            }
        }
    }
}
