package io.locker.frameworks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.Hold;
import io.locker.jdbc.postgresql.PostgresOptions;
import io.locker.spi.StoreBackend;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import io.micronaut.context.ApplicationContext;
import io.micronaut.context.annotation.Bean;
import io.micronaut.context.annotation.Factory;
import io.micronaut.data.connection.jdbc.advice.DelegatingDataSource;
import io.micronaut.transaction.TransactionOperations;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Map;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the recipe on the data source of a real Micronaut context. The build has no processor for its annotations. */
@Tag("slow")
class MicronautRecipeTest {
    // region micronaut
    @Factory
    static class Locks {
        @Singleton
        @Bean(preDestroy = "close")
        Locker locker(DataSource dataSource) {
            DataSource pool = DelegatingDataSource.unwrapDataSource(dataSource);
            StoreBackend backend = PostgresOptions.defaults().open(pool, Duration.ofSeconds(5));
            return Locker.using(backend, LockerOptions.defaults());
        }
    }
    // endregion

    private final TestServer server = TestServers.shared(PostgresLaunchConfig.PLAIN);

    private ApplicationContext start() {
        return ApplicationContext.builder()
                .deduceEnvironment(false)
                .properties(Map.of(
                        "datasources.default.url", "jdbc:postgresql://127.0.0.1:" + server.port() + "/postgres",
                        "datasources.default.username", "postgres",
                        "datasources.default.driver-class-name", "org.postgresql.Driver"))
                .start();
    }

    @Test
    void aLockOutlastsTheRollbackOfATransactionAndExcludesOthers() throws Exception {
        try (ApplicationContext context = start();
                Locker locker = new Locks().locker(context.getBean(DataSource.class));
                Locker other = Locker.open(server.url())) {
            TransactionOperations<?> transactions = context.getBean(TransactionOperations.class);

            Hold hold = transactions.executeWrite(transaction -> {
                transaction.setRollbackOnly();
                return locker.lock("micronaut").acquire();
            });

            assertThat(other.lock("micronaut").tryAcquire()).isEmpty();
            hold.close();
            other.lock("micronaut").tryAcquire().orElseThrow().close();
        }
    }

    @Test
    void theWrappedDataSourceGivesNoConnectionOutsideATransaction() {
        try (ApplicationContext context = start()) {
            DataSource wrapped = context.getBean(DataSource.class);

            assertThatThrownBy(() -> PostgresOptions.defaults()
                            .open(wrapped, Duration.ofSeconds(5))
                            .close())
                    .hasStackTraceContaining("NoConnectionException");
        }
    }
}
