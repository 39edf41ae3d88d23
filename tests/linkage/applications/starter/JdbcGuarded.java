package program;

import io.locker.spring.Locked;
import javax.sql.DataSource;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;

/** A guarded method in a JDBC transaction. */
@Configuration(proxyBeanMethods = false)
@EnableTransactionManagement
class JdbcGuarded implements Style {
    private static final DataSource DATABASE = H2.create();

    @Component
    static class Service {
        @Locked(value = "jdbc", guard = true)
        @Transactional("jdbcManager")
        public Integer countTokens() {
            return new JdbcTemplate(DATABASE).queryForObject("select count(*) from locker_guard", Integer.class);
        }
    }

    @Bean
    DataSourceTransactionManager jdbcManager() {
        return new DataSourceTransactionManager(DATABASE);
    }

    @Override
    public void check(ApplicationContext context) {
        Expect.equal(true, context.getBean(Service.class).countTokens() > 0);
    }
}
