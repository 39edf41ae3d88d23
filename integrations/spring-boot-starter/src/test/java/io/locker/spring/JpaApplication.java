package io.locker.spring;

import com.zaxxer.hikari.HikariDataSource;
import io.locker.spring.boot.LockerAutoConfiguration;
import io.locker.spring.wiring.LockedPostProcessor;
import io.locker.test.TestLockerConfiguration;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.hibernate.resource.jdbc.spi.StatementInspector;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.interceptor.TransactionInterceptor;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** One instance of an application with the {@link JpaModel} and a pool of ten connections. */
final class JpaApplication implements AutoCloseable {
    private final AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();

    final HikariDataSource pool = new HikariDataSource();

    /** Hibernate's statements. */
    final List<String> statements = new CopyOnWriteArrayList<>();

    final EntityManagerFactory factory;
    final EntityManager entities;
    final TransactionTemplate transaction;
    final JdbcTemplate sql = new JdbcTemplate(pool);
    final Service service;

    /** Each method has a twin without a lock. The first parameter only carries an entity into the method. */
    @EnableTransactionManagement
    static class Service {
        @Locked("work")
        public void locked(@Nullable Object argument, Runnable work) {
            work.run();
        }

        public void plain(@Nullable Object argument, Runnable work) {
            work.run();
        }

        @Locked("work")
        @Transactional
        public void lockedTransaction(@Nullable Object argument, Runnable work) {
            work.run();
        }

        @Transactional
        public void plainTransaction(@Nullable Object argument, Runnable work) {
            work.run();
        }

        @Locked("work")
        @Transactional(propagation = Propagation.REQUIRES_NEW)
        public void lockedNewTransaction(@Nullable Object argument, Runnable work) {
            work.run();
        }

        @Transactional(propagation = Propagation.REQUIRES_NEW)
        public void plainNewTransaction(@Nullable Object argument, Runnable work) {
            work.run();
        }

        @Locked(value = "work", joinTransaction = true)
        @Transactional
        public void joining(@Nullable Object argument, Runnable work) {
            work.run();
        }

        @Locked(value = "work", returnConnection = true)
        @Transactional
        public void returningConnection(Runnable work) {
            work.run();
        }

        @Locked(value = "work", refresh = false)
        @Transactional
        public void unchecked(Runnable work) {
            work.run();
        }
    }

    /** Starts on H2 with a Locker in memory. */
    JpaApplication() {
        this("jdbc:h2:mem:" + UUID.randomUUID(), true);
    }

    /** Starts on a database. Unless that is H2, it also has the locks. */
    JpaApplication(String url, boolean createTables) {
        this(url, createTables, JpaModel.ENTITIES);
    }

    JpaApplication(String url, boolean createTables, List<Class<?>> model) {
        pool.setJdbcUrl(url);
        pool.setMaximumPoolSize(10);
        pool.setConnectionTimeout(300_000);
        var hibernate = new HibernateJpaVendorAdapter();
        hibernate.setGenerateDdl(createTables);
        var factoryBean = new LocalContainerEntityManagerFactoryBean();
        factoryBean.setDataSource(pool);
        factoryBean.setJpaVendorAdapter(hibernate);
        factoryBean.setManagedTypes(
                PersistenceManagedTypes.of(model.stream().map(Class::getName).toArray(String[]::new)));
        factoryBean.getJpaPropertyMap().put("hibernate.session_factory.statement_inspector", (StatementInspector)
                text -> {
                    statements.add(text);
                    return text;
                });
        factoryBean.getJpaPropertyMap().put("hibernate.cache.region.factory_class", new LocalCache());
        context.registerBean(HikariDataSource.class, () -> pool);
        context.registerBean("entityManagerFactory", LocalContainerEntityManagerFactoryBean.class, () -> factoryBean);
        context.registerBean(
                JpaTransactionManager.class,
                () -> new JpaTransactionManager(context.getBean(EntityManagerFactory.class)));
        if (url.startsWith("jdbc:h2:")) {
            context.register(TestLockerConfiguration.class);
        } else {
            Map<String, Object> properties =
                    Map.of("locker.use", "data-source", "locker.lease", "1h", "locker.request-timeout", "5m");
            context.getEnvironment().getPropertySources().addFirst(new MapPropertySource("test", properties));
        }
        context.register(Service.class, LockerAutoConfiguration.class);
        context.refresh();
        factory = context.getBean(EntityManagerFactory.class);
        entities = SharedEntityManagerCreator.createSharedEntityManager(factory);
        transaction = new TransactionTemplate(context.getBean(JpaTransactionManager.class));
        service = context.getBean(Service.class);
    }

    <T> T bean(Class<T> type) {
        return context.getBean(type);
    }

    /** Returns another service, which has not warned yet. */
    Service newService() {
        var transactional = new ProxyFactory(new Service());
        transactional.addAdvice(bean(TransactionInterceptor.class));
        var advice = new LockedPostProcessor(context.getBeanFactory(), context.getEnvironment());
        return (Service) advice.postProcessAfterInitialization(transactional.getProxy(), "another");
    }

    void resetRows() {
        JpaModel.TABLES.forEach(table -> sql.execute("delete from " + table));
        JpaModel.ROWS.forEach(sql::execute);
        statements.clear();
    }

    /** Runs a request as open-in-view does. */
    void inView(Runnable request) {
        try (EntityManager view = factory.createEntityManager()) {
            TransactionSynchronizationManager.bindResource(factory, new EntityManagerHolder(view));
            try {
                request.run();
            } finally {
                TransactionSynchronizationManager.unbindResource(factory);
            }
        }
    }

    void inTransaction(Runnable work) {
        transaction.executeWithoutResult(status -> work.run());
    }

    /** Commits statements on another connection. */
    void anotherWriter(String... updates) {
        try (var connection = pool.getConnection();
                var statement = connection.createStatement()) {
            for (String update : updates) {
                statement.execute(update);
            }
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    int number(String query) {
        return Objects.requireNonNull(sql.queryForObject(query, Integer.class));
    }

    @Override
    public void close() {
        context.close();
    }
}
