package program;

import io.locker.Locker;
import io.locker.spring.Locked;
import io.r2dbc.spi.ConnectionFactories;
import io.r2dbc.spi.ConnectionFactory;
import java.util.UUID;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.r2dbc.connection.R2dbcTransactionManager;
import org.springframework.r2dbc.core.DatabaseClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import reactor.core.publisher.Mono;

/** Methods in an R2DBC transaction. The guard finds the transaction's connection, and then refuses H2. */
@Configuration(proxyBeanMethods = false)
@EnableTransactionManagement
class R2dbcTransactions implements Style {
    private static final ConnectionFactory DATABASE = ConnectionFactories.get("r2dbc:h2:mem:///" + UUID.randomUUID());

    @Component
    static class Service {
        @Autowired
        private Locker locker;

        @Locked("r2dbc")
        @Transactional("r2dbcManager")
        public Mono<String> query() {
            return DatabaseClient.create(DATABASE)
                    .sql("select 1")
                    .map(row -> Expect.stateOf(locker, "r2dbc"))
                    .one();
        }

        @Locked(value = "r2dbc", guard = true)
        @Transactional("r2dbcManager")
        public Mono<Void> guarded() {
            return Mono.empty();
        }
    }

    @Bean
    R2dbcTransactionManager r2dbcManager() {
        return new R2dbcTransactionManager(DATABASE);
    }

    @Override
    public void check(ApplicationContext context) throws Exception {
        Service service = context.getBean(Service.class);
        Expect.equal("held", service.query().block(Expect.PATIENCE));
        Exception refusal = Expect.failure(
                IllegalStateException.class, () -> service.guarded().block(Expect.PATIENCE));
        Expect.equal(true, refusal.getMessage().endsWith("product=H2"));
    }
}
