package io.locker.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.locker.guards.StaleTokenException;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;

/** The guard in an application with several databases. */
class GuardDataSourcesTest {
    @AutoClose
    private final TestApplication application = new TestApplication(Databases.class, Work.class);

    private final Databases databases = application.bean(Databases.class);
    private final Work work = application.bean(Work.class);

    private static DataSource h2() {
        return new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
    }

    @EnableTransactionManagement
    static class Databases {
        final DataSource second = h2();
        final DataSource entities = h2();
        final DataSource unrelated = h2();
        final DataSource tenant = h2();
        final AtomicReference<@Nullable String> currentTenant = new AtomicReference<>();

        @Bean
        @Primary
        DataSource first() {
            return h2();
        }

        @Bean
        DataSource unrelated() {
            return unrelated;
        }

        @Bean
        DataSourceTransactionManager secondManager() {
            return new DataSourceTransactionManager(second);
        }

        @Bean
        LocalContainerEntityManagerFactoryBean entityManagerFactory() {
            LocalContainerEntityManagerFactoryBean factory = new LocalContainerEntityManagerFactoryBean();
            factory.setDataSource(entities);
            factory.setManagedTypes(PersistenceManagedTypes.of());
            factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
            return factory;
        }

        @Bean
        @Qualifier("jpa")
        JpaTransactionManager jpaManager() {
            return new JpaTransactionManager();
        }

        @Bean
        DataSourceTransactionManager tenantManager() {
            AbstractRoutingDataSource router = new AbstractRoutingDataSource() {
                @Override
                protected Object determineCurrentLookupKey() {
                    return Objects.requireNonNull(currentTenant.get(), "The thread has no tenant.");
                }
            };
            router.setTargetDataSources(Map.of("acme", tenant));
            router.afterPropertiesSet();
            return new DataSourceTransactionManager(router);
        }
    }

    static class Work {
        @Locked(value = "a", guard = true)
        @Transactional("secondManager")
        public void onSecond() {}

        @Locked(value = "a", guard = true)
        @Transactional("jpa")
        public void onEntities() {}

        @Locked(value = "a", guard = true)
        @Transactional("tenantManager")
        public void onTenant() {}
    }

    private static void assertGuards(DataSource database, Runnable call) {
        call.run();
        new JdbcTemplate(database).update("update locker_guard set token = ?", Long.MAX_VALUE);
        assertThatThrownBy(call::run).isInstanceOf(StaleTokenException.class);
    }

    @Test
    void theTableIsCreatedOnlyWhereGuardedMethodsWrite() {
        assertGuards(databases.second, work::onSecond);
        assertGuards(databases.entities, work::onEntities);
        assertThat(new JdbcTemplate(databases.unrelated).queryForList("show tables"))
                .isEmpty();
    }

    @Test
    void aTenantWithoutTheTableGetsTheSqlThatCreatesIt() {
        databases.currentTenant.set("acme");
        String message = String.valueOf(catchThrowable(work::onTenant).getMessage());
        assertThat(message).contains("create it in a migration", "script=\"create table");

        new JdbcTemplate(databases.tenant).execute(message.replaceAll("(?s).*script=\"([^\"]*)\".*", "$1"));

        assertGuards(databases.tenant, work::onTenant);
    }
}
