package io.locker.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.spring.BootClass;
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
                .withUserConfiguration(Job.class, Guarded.class)
                .withConfiguration(AutoConfigurations.of(
                        LockerAutoConfiguration.class,
                        BootClass.DATA_SOURCE.type(),
                        BootClass.DATA_SOURCE_TRANSACTIONS.type(),
                        BootClass.TRANSACTIONS.type(),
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
            on(postgres, BootClass.LIQUIBASE.type())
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
            on(postgres, BootClass.FLYWAY.type())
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
