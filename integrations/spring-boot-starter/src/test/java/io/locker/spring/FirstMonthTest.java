package io.locker.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import io.locker.Locker;
import io.locker.api.Hold;
import io.locker.guards.StaleTokenException;
import io.locker.spring.boot.LockerAutoConfiguration;
import io.locker.test.TestLocker;
import io.locker.test.TestLockerConfiguration;
import io.locker.testkit.Await;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.RedisLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.task.TaskSchedulingAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.test.web.servlet.setup.MockMvcBuilders;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** Follows each piece of the manual's advice in an application that has followed the earlier ones, on one database. */
@Tag("ci")
@Isolated
class FirstMonthTest {
    private static final Path MANUAL = Path.of("../../docs");
    private static final String RESET = "update locker_guard set token = 0";

    /** The only warning that the manual announces on this way. */
    private static final String ANNOUNCED = "locker.at=memory: overrides locker.use";

    private final TestServer postgres = TestServers.own(PostgresLaunchConfig.PLAIN);
    private final String url = "jdbc:postgresql://127.0.0.1:" + postgres.port() + "/postgres?user=postgres";
    private final JdbcTemplate database = new JdbcTemplate(new DriverManagerDataSource(url));
    private final WholeLog log = new WholeLog();
    private final List<String> items = new ArrayList<>();
    private int added;

    private ApplicationContextRunner application = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(
                    BootClass.DATA_SOURCE.type(),
                    BootClass.DATA_SOURCE_TRANSACTIONS.type(),
                    BootClass.JDBC_TEMPLATE.type(),
                    BootClass.TRANSACTIONS.type(),
                    TaskSchedulingAutoConfiguration.class,
                    LockerAutoConfiguration.class))
            .withUserConfiguration(Stock.class)
            .withPropertyValues("spring.datasource.url=" + url, "locker.request-timeout=1m", "locker.lease=5m")
            .withPropertyValues("locker.use=data-source", "locker.wait-time=5s");

    static class Stock {
        private final JdbcTemplate sql;

        Stock(JdbcTemplate sql) {
            this.sql = sql;
        }

        @Locked(value = "stock/#{#name}", guard = true)
        @Transactional
        public void addOne(String name) {
            sql.update("insert into stock values (?)", name);
        }
    }

    @RestController
    record Routes(Stock stock) {
        @PostMapping("/stock/{name}")
        void add(@PathVariable String name) {
            stock.addOne(name);
        }
    }

    @EnableScheduling
    static class Reports {
        private final AtomicInteger runs = new AtomicInteger();

        /** Runs at the first start on each store, and has no tick that a restart could miss. */
        @Scheduled(fixedDelay = 86_400_000)
        @LockedJob("report")
        public void report() {
            runs.incrementAndGet();
        }

        public int runs() {
            return runs.get();
        }
    }

    @AfterEach
    void stop() {
        log.close();
        postgres.close();
    }

    @Test
    void noPieceOfAdviceHurtsAnApplicationThatHasFollowedTheOthers() throws Exception {
        database.execute("create table stock (name text)");
        application.run(this::use);
        application.withPropertyValues("locker.wait-time=10ms").run(this::answerABusyLock);
        application
                .withPropertyValues("locker.wait-time=10ms")
                .withUserConfiguration(TestLockerConfiguration.class)
                .run(this::answerAnOutage);
        testAndUse();

        application = application.withUserConfiguration(Reports.class);
        application.run(this::useWithJob);

        application = application.withPropertyValues("locker.namespace=shop");
        application.run(this::resetAsTheErrorSays);
        application.run(this::use);

        try (TestServer redis = TestServers.own(RedisLaunchConfig.PLAIN)) {
            database.execute(RESET);
            application = application
                    .withConfiguration(AutoConfigurations.of(BootClass.REDIS.type()))
                    .withPropertyValues("locker.use=redis", "spring.data.redis.url=" + redis.url());
            application.run(this::useWithJob);
            inMemory().run(this::useWithJob);
            application.run(this::use);
        }

        assertThat(database.queryForObject("select count(*) from stock", Integer.class))
                .isEqualTo(added);
        assertThat(log.warnings()).allMatch(warning -> warning.contains(ANNOUNCED));
        assertThat(Files.readString(MANUAL.resolve("guide/testing.md"))).contains(ANNOUNCED);
        assertThat(Files.readString(MANUAL.resolve("guide/leases-and-guards.md")))
                .contains(RESET);
    }

    /** The properties of a test are a source of their own, above those of the application. */
    private ApplicationContextRunner inMemory() {
        return application.withInitializer(context -> TestPropertyValues.of("locker.at=memory:")
                .applyTo(context.getEnvironment(), TestPropertyValues.Type.MAP, "higher"));
    }

    /** Changes each item that anybody has changed before, and a new one. */
    private void use(ApplicationContext context) {
        items.add("item-" + items.size());
        items.forEach(context.getBean(Stock.class)::addOne);
        added += items.size();
    }

    private void useWithJob(ApplicationContext context) {
        use(context);
        Await.until("a run of the job", () -> context.getBean(Reports.class).runs() > 0);
    }

    /** The tokens in memory follow a clock, so they may be lower or greater than those of the database. */
    private void testAndUse() {
        inMemory().run(this::use);
        application.run(this::use);
        application.withUserConfiguration(TestLockerConfiguration.class).run(context -> {
            context.getBean(TestLocker.class).advance(Duration.ofDays(3650));
            use(context);
        });
        application.withUserConfiguration(TestLockerConfiguration.class).run(this::use);
        application.run(this::use);
    }

    private void answerABusyLock(ApplicationContext context) throws Exception {
        try (Hold hold = context.getBean(Locker.class).lock("stock/busy").acquire()) {
            assertThat(statusOf(context, hold.name().value())).isEqualTo(409);
        }
    }

    private void answerAnOutage(ApplicationContext context) throws Exception {
        TestLocker locks = context.getBean(TestLocker.class);
        locks.refuseRequests();
        assertThat(statusOf(context, "stock/pen")).isEqualTo(503);
        locks.reset();
    }

    private static int statusOf(ApplicationContext context, String path) throws Exception {
        return MockMvcBuilders.standaloneSetup(new Routes(context.getBean(Stock.class)))
                .setControllerAdvice(new BusyLocks())
                .build()
                .perform(post("/" + path))
                .andReturn()
                .getResponse()
                .getStatus();
    }

    /** The last item has the old store's greatest token, which a new store has yet to reach. */
    private void resetAsTheErrorSays(ApplicationContext context) {
        assertThatThrownBy(() -> context.getBean(Stock.class).addOne(items.get(items.size() - 1)))
                .isInstanceOf(StaleTokenException.class)
                .hasMessageContainingAll("never issued", "namespace", "table=locker_guard", RESET);
        database.execute(RESET);
        useWithJob(context);
    }
}
