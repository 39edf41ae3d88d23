package io.locker.spring;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.zaxxer.hikari.HikariDataSource;
import io.locker.testsupport.server.MongoLaunchConfig;
import io.locker.testsupport.server.TestServers;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.Bean;
import org.springframework.data.mongodb.MongoTransactionManager;
import org.springframework.data.mongodb.core.SimpleMongoClientDatabaseFactory;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.reactive.TransactionContext;
import org.springframework.transaction.reactive.TransactionContextManager;
import org.springframework.transaction.support.TransactionTemplate;
import reactor.core.publisher.Mono;

class CallersTransactionTest {
    @AutoClose
    private final LoggedWarnings warnings = new LoggedWarnings();

    @AutoClose
    private final TestApplication application = new TestApplication(Work.class);

    private final Work work = application.bean(Work.class);

    static class Work {
        @Bean
        static HikariDataSource dataSource() {
            HikariDataSource pool = new HikariDataSource();
            pool.setJdbcUrl("jdbc:h2:mem:" + UUID.randomUUID());
            pool.setTransactionIsolation("TRANSACTION_REPEATABLE_READ");
            return pool;
        }

        @Locked("a")
        public void blocking() {}

        @Locked("a")
        public Mono<String> reactive() {
            return Mono.just("done");
        }
    }

    @Test
    void anOlderSnapshotIsReportedOnceForEachMethod() {
        var transaction = new TransactionTemplate(new DataSourceTransactionManager(application.bean(DataSource.class)));
        work.blocking();
        transaction.setIsolationLevel(TransactionDefinition.ISOLATION_READ_COMMITTED);
        transaction.executeWithoutResult(status -> work.blocking());
        assertThat(warnings.all()).isEmpty();

        transaction.setIsolationLevel(TransactionDefinition.ISOLATION_DEFAULT);
        transaction.executeWithoutResult(status -> work.blocking());
        transaction.setIsolationLevel(TransactionDefinition.ISOLATION_REPEATABLE_READ);
        transaction.executeWithoutResult(status -> work.blocking());
        assertThat(warnings.all()).singleElement().asString().contains("REPEATABLE READ", "Work.blocking");
    }

    @Test
    void anOuterReactiveTransactionIsReportedOnce() {
        assertThat(work.reactive().block()).isEqualTo("done");
        assertThat(warnings.all()).isEmpty();

        Mono<String> inTransaction = Mono.deferContextual(context -> {
                    context.get(TransactionContext.class).setActualTransactionActive(true);
                    return work.reactive().then(work.reactive());
                })
                .contextWrite(TransactionContextManager.getOrCreateContext())
                .contextWrite(TransactionContextManager.getOrCreateContextHolder());
        assertThat(inTransaction.block()).isEqualTo("done");
        assertThat(warnings.all()).singleElement().asString().contains("reactive transaction", "Work.reactive");
    }

    /** The driver sends nothing for a transaction without operations, so a standalone server suffices. */
    @Test
    @Tag("ci")
    void anOuterMongoTransactionIsReportedOnce() {
        try (MongoClient client = MongoClients.create(
                TestServers.shared(MongoLaunchConfig.STANDALONE).url())) {
            var transaction = new TransactionTemplate(
                    new MongoTransactionManager(new SimpleMongoClientDatabaseFactory(client, "shop")));
            transaction.executeWithoutResult(status -> work.blocking());
            transaction.executeWithoutResult(status -> work.blocking());
        }
        assertThat(warnings.all()).singleElement().asString().contains("MongoDB transaction", "Work.blocking");
    }
}
