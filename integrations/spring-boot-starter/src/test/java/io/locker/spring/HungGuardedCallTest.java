package io.locker.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.zaxxer.hikari.HikariDataSource;
import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.spring.boot.LockerAutoConfiguration;
import io.locker.testkit.Await;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.dao.CannotAcquireLockException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;

/** Two instances with a pool of ten each, while a guarded call hangs in one of them. */
@Tag("ci")
class HungGuardedCallTest {
    private static final int POOL = 10;
    private static final LockerOptions PATIENT = LockerOptions.defaults().withLease(Duration.ofHours(1));

    private final String locks = "memory:" + UUID.randomUUID();

    @AutoClose
    private final TestServer server = TestServers.own(PostgresLaunchConfig.PLAIN);

    @AutoClose("shutdownNow")
    private final ExecutorService threads = Executors.newCachedThreadPool();

    @EnableTransactionManagement
    static class Transactions {}

    static class Bank {
        @Locked(value = "account/#{#p0}", guard = true, waitTime = "200ms")
        @Transactional
        public void pay(int account, Runnable gateway) {
            gateway.run();
        }
    }

    @Test
    void retriesBehindAHungCallLeaveThePoolToTheOtherCalls() throws Exception {
        CompletableFuture<Boolean> inside = new CompletableFuture<>();
        CompletableFuture<Boolean> answer = new CompletableFuture<>();
        try (AnnotationConfigApplicationContext sick = start();
                AnnotationConfigApplicationContext healthy = start()) {
            Future<?> hung = threads.submit(() -> sick.getBean(Bank.class).pay(1, () -> {
                inside.complete(true);
                answer.join();
            }));
            try {
                Await.get(inside);
                healthy.getBean(Locker.class).lock("account/1").breakHolds("hangs");

                assertGoesOn(healthy);
            } finally {
                answer.complete(true);
            }
            assertThatThrownBy(() -> Await.get(hung)).isInstanceOf(ExecutionException.class);
        }
    }

    @Test
    @Tag("slow")
    void aSuccessorEndsAHungCallUnlessThePropertyForbidsIt() throws Exception {
        LockerOptions brief = PATIENT.withLease(Duration.ofSeconds(3));
        CompletableFuture<Boolean> inside = new CompletableFuture<>();
        CompletableFuture<Boolean> answer = new CompletableFuture<>();
        try (AnnotationConfigApplicationContext sick = start();
                AnnotationConfigApplicationContext forbidden =
                        start(brief, Map.of("locker.end-frozen-transactions", "false"));
                AnnotationConfigApplicationContext healthy = start(brief, Map.of())) {
            Future<?> hung = threads.submit(() -> sick.getBean(Bank.class).pay(1, () -> {
                inside.complete(true);
                answer.join();
            }));
            try {
                Await.get(inside);
                healthy.getBean(Locker.class).lock("account/1").breakHolds("hangs");
                Await.letPass(Duration.ofSeconds(3));

                assertThatThrownBy(() -> forbidden.getBean(Bank.class).pay(1, () -> {}))
                        .isInstanceOf(CannotAcquireLockException.class);
                healthy.getBean(Bank.class).pay(1, () -> {});
            } finally {
                answer.complete(true);
            }
            assertThatThrownBy(() -> Await.get(hung)).isInstanceOf(ExecutionException.class);
        }
    }

    private void assertGoesOn(AnnotationConfigApplicationContext instance) throws Exception {
        Bank bank = instance.getBean(Bank.class);
        String end = "";
        for (int retry = 0; retry <= POOL; retry++) {
            Throwable failure = Await.get(threads.submit(() -> catchThrowable(() -> bank.pay(1, () -> {}))));
            assertThat(failure)
                    .isInstanceOf(CannotAcquireLockException.class)
                    .hasMessageContaining("earlier holder's transaction is still open");
            end = String.valueOf(failure.getMessage()).split("\"", -1)[1];
        }
        HikariDataSource pool = instance.getBean(HikariDataSource.class);
        assertThat(pool.getHikariPoolMXBean().getActiveConnections()).isZero();
        bank.pay(2, () -> {});

        assertThat(new JdbcTemplate(pool).queryForObject(end, Boolean.class)).isTrue();
        Await.until("a call for the account", () -> catchThrowable(() -> bank.pay(1, () -> {})) == null);
    }

    private AnnotationConfigApplicationContext start() {
        return start(PATIENT, Map.of());
    }

    private AnnotationConfigApplicationContext start(LockerOptions options, Map<String, Object> properties) {
        HikariDataSource pool = new HikariDataSource();
        pool.setJdbcUrl("jdbc:postgresql://127.0.0.1:" + server.port() + "/postgres?user=postgres");
        pool.setMaximumPoolSize(POOL);
        pool.setMinimumIdle(0);
        AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
        context.getEnvironment().getPropertySources().addFirst(new MapPropertySource("test", properties));
        context.registerBean(HikariDataSource.class, () -> pool);
        context.registerBean(DataSourceTransactionManager.class, () -> new DataSourceTransactionManager(pool));
        context.registerBean(Locker.class, () -> Locker.open(locks, options));
        context.register(Transactions.class, Bank.class, LockerAutoConfiguration.class);
        context.refresh();
        return context;
    }
}
