package io.locker.frameworks;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.api.Hold;
import io.locker.spring.boot.LockerAutoConfiguration;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import io.r2dbc.spi.ConnectionFactories;
import io.r2dbc.spi.ConnectionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.r2dbc.autoconfigure.R2dbcAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

@Tag("ci")
class R2dbcOnNewestBootTest {
    /** The application's own factory does not tell its options, so Locker reads the connection details. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theLocksAreInTheApplicationsDatabase(boolean ownFactory) {
        TestServer server = TestServers.shared(PostgresLaunchConfig.PLAIN);
        String url = "r2dbc:" + server.url();
        String name = "r2dbc/" + ownFactory;
        ApplicationContextRunner application = new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(LockerAutoConfiguration.class, R2dbcAutoConfiguration.class))
                .withPropertyValues("locker.use=r2dbc", "locker.request-timeout=30s", "spring.r2dbc.url=" + url);

        (ownFactory ? application.withBean(ConnectionFactory.class, () -> ConnectionFactories.get(url)) : application)
                .run(context -> {
                    try (Locker other = Locker.open(server.url());
                            Hold hold = context.getBean(Locker.class).lock(name).acquire()) {
                        assertThat(other.lock(hold.name().value()).tryAcquire()).isEmpty();
                    }
                });
    }
}
