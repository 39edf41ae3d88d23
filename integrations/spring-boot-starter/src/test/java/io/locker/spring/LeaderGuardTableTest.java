package io.locker.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.spring.boot.LockerAutoConfiguration;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** Which applications get the table of {@link LeaderGuard}. */
class LeaderGuardTableTest {
    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withPropertyValues("locker.at=memory:")
            .withBean(DataSource.class, () -> new SingleConnectionDataSource("jdbc:h2:mem:" + UUID.randomUUID(), true))
            .withConfiguration(AutoConfigurations.of(LockerAutoConfiguration.class));

    record Relay(LeaderGuard guard) {}

    private static boolean hasTable(ApplicationContext context) {
        return !new JdbcTemplate(context.getBean(DataSource.class))
                .queryForList("select 1 from information_schema.tables where lower(table_name) = 'locker_guard'")
                .isEmpty();
    }

    @Test
    void anApplicationThatInjectsTheGuardStartsWithItsTable() {
        application
                .withBean(Relay.class)
                .run(context -> assertThat(hasTable(context)).isTrue());
    }

    @Test
    void gettingEveryBeanCreatesNoTable() {
        application.run(context -> {
            assertThat(context.getBeansOfType(Object.class)).containsKey("lockerLeaderGuard");
            assertThat(hasTable(context)).isFalse();
        });
    }
}
