package io.locker.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.guards.jdbc.JdbcGuard;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.objenesis.ObjenesisStd;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;

/** An application's test replaces the guard. */
class MockedGuardTest {
    @EnableTransactionManagement
    static class Beans {
        /** As with Mockito, no constructor runs. */
        @Bean
        JdbcGuard guard() {
            return new ObjenesisStd().newInstance(JdbcGuard.class);
        }

        @Bean
        DataSourceTransactionManager manager() {
            return new DataSourceTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:"));
        }
    }

    static class Work {
        @Locked(value = "a", guard = true)
        @Transactional
        public String run() {
            return "done";
        }
    }

    @Test
    void aGuardedMethodRunsWithoutTheTable() {
        try (TestApplication application = new TestApplication(Beans.class, Work.class)) {
            assertThat(application.bean(Work.class).run()).isEqualTo("done");
        }
    }
}
