package io.locker.spring;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.reactive.TransactionContext;
import org.springframework.transaction.reactive.TransactionContextManager;
import org.springframework.transaction.support.TransactionTemplate;
import reactor.core.publisher.Mono;

class CallersTransactionTest {
    private final Logger logger = Logger.getLogger(Locked.class.getName());
    private final List<String> warnings = new CopyOnWriteArrayList<>();
    private final Handler handler = new Handler() {
        @Override
        public void publish(LogRecord record) {
            if (record.getMessage().contains(Work.class.getName())) {
                warnings.add(record.getMessage());
            }
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    };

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

    @BeforeEach
    void listen() {
        logger.addHandler(handler);
    }

    @AfterEach
    void stopListening() {
        logger.removeHandler(handler);
    }

    @Test
    void anOlderSnapshotIsReportedOnceForEachMethod() {
        var transaction = new TransactionTemplate(new DataSourceTransactionManager(application.bean(DataSource.class)));
        work.blocking();
        transaction.setIsolationLevel(TransactionDefinition.ISOLATION_READ_COMMITTED);
        transaction.executeWithoutResult(status -> work.blocking());
        assertThat(warnings).isEmpty();

        transaction.setIsolationLevel(TransactionDefinition.ISOLATION_DEFAULT);
        transaction.executeWithoutResult(status -> work.blocking());
        transaction.setIsolationLevel(TransactionDefinition.ISOLATION_REPEATABLE_READ);
        transaction.executeWithoutResult(status -> work.blocking());
        assertThat(warnings).singleElement().asString().contains("REPEATABLE READ", "Work.blocking");
    }

    @Test
    void anOuterReactiveTransactionIsReportedOnce() {
        assertThat(work.reactive().block()).isEqualTo("done");
        assertThat(warnings).isEmpty();

        Mono<String> inTransaction = Mono.deferContextual(context -> {
                    context.get(TransactionContext.class).setActualTransactionActive(true);
                    return work.reactive().then(work.reactive());
                })
                .contextWrite(TransactionContextManager.getOrCreateContext())
                .contextWrite(TransactionContextManager.getOrCreateContextHolder());
        assertThat(inTransaction.block()).isEqualTo("done");
        assertThat(warnings).singleElement().asString().contains("reactive transaction", "Work.reactive");
    }
}
