package io.locker.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.spring.Locked;
import io.locker.spring.boot.LockerPropertiesTest.Job;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.flyway.FlywayAutoConfiguration;
import org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration;
import org.springframework.boot.autoconfigure.jdbc.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.autoconfigure.liquibase.LiquibaseAutoConfiguration;
import org.springframework.boot.autoconfigure.transaction.TransactionAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.transaction.annotation.Transactional;

/** Locker and its guard create their tables only after the application's migrations. */
@Tag("ci")
class MigrationOrderTest {
    @TempDir
    Path folder;

    public static class Guarded {
        @Locked(value = "guarded", guard = true)
        @Transactional
        public void run() {}
    }

    private static ApplicationContextRunner on(TestServer postgres, Class<?> migrations) {
        return new ApplicationContextRunner()
                .withClassLoader(new FilteredClassLoader("org.springframework.boot.health"))
                .withUserConfiguration(Job.class, Guarded.class)
                .withConfiguration(AutoConfigurations.of(
                        LockerAutoConfiguration.class,
                        DataSourceAutoConfiguration.class,
                        DataSourceTransactionManagerAutoConfiguration.class,
                        TransactionAutoConfiguration.class,
                        migrations))
                .withPropertyValues(
                        "locker.use=data-source",
                        "locker.request-timeout=5m",
                        "locker.lease=5m",
                        "spring.datasource.url=jdbc:postgresql://127.0.0.1:" + postgres.port() + "/postgres");
    }

    @Test
    @ResourceLock("liquibase") // It keeps its state in singletons.
    void liquibaseCreatesTheSchemaAsAnotherUser() throws Exception {
        Path changes = Files.writeString(folder.resolve("changes.sql"), """
                --liquibase formatted sql
                --changeset test:1
                create user app;
                create schema locker authorization app;
                """);
        try (TestServer postgres = TestServers.own(PostgresLaunchConfig.PLAIN)) {
            on(postgres, LiquibaseAutoConfiguration.class)
                    .withPropertyValues(
                            "spring.datasource.username=app",
                            "spring.liquibase.user=postgres",
                            "spring.liquibase.analytics-enabled=false",
                            "spring.liquibase.ui-service=logger",
                            "spring.liquibase.show-summary=off",
                            "spring.liquibase.change-log=file:" + changes)
                    .run(context -> assertThat(context.getBean(Job.class).isLocked(null))
                            .isTrue());
        }
    }

    @Test
    void flywayFindsItsSchemaEmptyAlthoughLockerSharesIt() throws Exception {
        Files.writeString(folder.resolve("V1__items.sql"), "create table item (name text)");
        try (TestServer postgres = TestServers.own(PostgresLaunchConfig.PLAIN)) {
            on(postgres, FlywayAutoConfiguration.class)
                    .withPropertyValues(
                            "locker.namespace=public",
                            "spring.datasource.username=postgres",
                            "spring.flyway.locations=filesystem:" + folder)
                    .run(context -> {
                        assertThat(context.getBean(Job.class).isLocked(null)).isTrue();
                        context.getBean(Guarded.class).run();
                    });
        }
    }
}
