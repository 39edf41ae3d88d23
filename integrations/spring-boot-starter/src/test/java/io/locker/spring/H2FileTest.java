package io.locker.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import io.locker.api.LockLostException;
import io.locker.spring.boot.LockerAutoConfiguration;
import io.locker.test.TestLocker;
import io.locker.test.TestLockerConfiguration;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;

/** An interrupt would close the file of an H2 database for all its connections. */
class H2FileTest {
    private static final String FILE = "jdbc:h2:./target/never-opened";

    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withUserConfiguration(TestLockerConfiguration.class, Reports.class)
            .withConfiguration(AutoConfigurations.of(LockerAutoConfiguration.class));

    static class Reports {
        @Locked("report")
        public void loseAndSleep(TestLocker locks, Duration time) throws InterruptedException {
            locks.breakLock("report");
            Thread.sleep(time);
        }
    }

    static Stream<DataSource> files() {
        HikariDataSource pool = new HikariDataSource();
        pool.setJdbcUrl(FILE);
        JdbcDataSource driver = new JdbcDataSource();
        driver.setURL(FILE);
        AbstractRoutingDataSource router = new AbstractRoutingDataSource() {
            @Override
            protected @Nullable Object determineCurrentLookupKey() {
                return null;
            }
        };
        router.setTargetDataSources(Map.of("tenant", driver));
        return Stream.of(pool, driver, new DelegatingDataSource(new DriverManagerDataSource(FILE)), router);
    }

    private static Throwable lossIn(ApplicationContext context, Duration sleep) {
        return assertThatThrownBy(
                        () -> context.getBean(Reports.class).loseAndSleep(context.getBean(TestLocker.class), sleep))
                .isInstanceOf(LockLostException.class)
                .actual();
    }

    private static void assertNoInterrupt(ApplicationContext context) {
        assertThat(lossIn(context, Duration.ofMillis(200))).hasNoCause();
    }

    @ParameterizedTest
    @MethodSource("files")
    void aLossDoesNotInterruptBesideAnH2File(DataSource source) {
        runner.withBean(DataSource.class, () -> source).run(H2FileTest::assertNoInterrupt);
    }

    @Test
    void thePropertyStandsInForAWrapperThatShowsNoUrl() {
        DataSource hidden = new DriverManagerDataSource(FILE);
        DataSource wrapper = (DataSource) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {DataSource.class},
                (_, method, arguments) -> method.invoke(hidden, arguments));
        runner.withBean(DataSource.class, () -> wrapper)
                .withPropertyValues("spring.datasource.url=" + FILE)
                .run(H2FileTest::assertNoInterrupt);
    }

    @Test
    void theDataSourceOfAParentContextCounts() {
        new ApplicationContextRunner()
                .withBean(DataSource.class, () -> new DriverManagerDataSource(FILE))
                .run(parent -> runner.withParent(parent).run(H2FileTest::assertNoInterrupt));
    }

    @ParameterizedTest
    @ValueSource(strings = {"jdbc:h2:mem:shop", "jdbc:h2:async:./target/never-opened"})
    void aLossInterruptsBesideAnH2ThatSurvivesIt(String url) {
        runner.withBean(DataSource.class, () -> new DriverManagerDataSource(url))
                .withPropertyValues("spring.datasource.url=" + FILE)
                .run(context -> assertThat(lossIn(context, Duration.ofMinutes(1)))
                        .hasCauseInstanceOf(InterruptedException.class));
    }
}
