package io.locker.spring;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import io.locker.Locker;
import io.locker.api.Hold;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.internal.holding.RunningCalls;
import io.locker.spring.boot.LockerAutoConfiguration;
import io.locker.testkit.Await;
import jakarta.annotation.PreDestroy;
import java.time.Duration;
import java.util.Arrays;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.Lifecycle;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;
import reactor.core.publisher.Mono;

/** Without {@code locker.shutdown-timeout}, only jobs and requests delay the destroy methods. */
@Tag("ci")
class DefaultShutdownTest {
    /** A shutdown that has waited for its limit takes longer. */
    private static final Duration PROMPTLY = RunningCalls.DEFAULT_TIMEOUT.minusSeconds(2);

    private final String address = "memory:" + UUID.randomUUID();
    private final Locker other = Locker.open(address);
    private final AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
    private final HikariDataSource pool = new HikariDataSource();
    private final CompletableFuture<Hold> started = new CompletableFuture<>();
    private final CompletableFuture<Boolean> finish = new CompletableFuture<>();
    private final CompletableFuture<Boolean> destroyed = new CompletableFuture<>();
    private final FutureTask<Boolean> closing = new FutureTask<>(context::close, true);

    class Service {
        @Locked("a")
        public boolean run() {
            return work();
        }

        @Locked("a")
        public CompletableFuture<Boolean> future(@Nullable Hold hold) {
            started.complete(hold);
            return finish.copy();
        }

        @PostMapping
        @Locked("a")
        public Mono<Boolean> handler(@Nullable Hold hold) {
            started.complete(hold);
            return Mono.fromFuture(finish.copy());
        }

        @Scheduled(cron = "0 0 * * * *")
        @LockedJob("a")
        public void job() {
            work();
        }

        @PreDestroy
        void destroy() {
            destroyed.complete(true);
        }
    }

    static class Relay {
        private volatile boolean stopping;

        // region relay
        @Locked("outbox")
        public void forward(Runnable nextMessage) {
            while (!stopping) {
                nextMessage.run();
            }
        }

        @PreDestroy
        void stop() {
            stopping = true;
        }
        // endregion
    }

    /** Depends on no other bean. */
    class Owner {
        @PreDestroy
        void stop() {
            finish.complete(true);
        }
    }

    class Switch implements Lifecycle {
        @Override
        public void start() {}

        @Override
        public void stop() {
            finish.complete(true);
        }

        @Override
        public boolean isRunning() {
            return true;
        }
    }

    @AfterEach
    void close() {
        finish.complete(true);
        context.close();
        other.close();
    }

    /** Returns whether the call still had its lock and its database at its end. */
    private boolean work() {
        Hold hold = context.getBean(CurrentHolds.class).get("a");
        started.complete(hold);
        return finish.join() && hold.isValid() && !pool.isClosed();
    }

    /** The data source is the newest bean, so Spring would close it first. */
    private Service start() {
        TestPropertyValues.of("locker.at=" + address, "locker.lease=1h").applyTo(context);
        context.getBeanFactory().registerSingleton("taskScheduler", new ManualScheduler(JobCluster.START));
        context.registerBean(Service.class, Service::new);
        context.register(JobCluster.Scheduling.class, LockerAutoConfiguration.class);
        context.registerBean(HikariDataSource.class, () -> pool, bean -> bean.setLazyInit(true));
        context.refresh();
        context.getBean(HikariDataSource.class);
        return context.getBean(Service.class);
    }

    private FutureTask<Boolean> begin(FutureTask<Boolean> call) throws Exception {
        DaemonThreads.start("call", call);
        Await.get(started);
        return call;
    }

    private void closeUntilItWaits() {
        Thread closer = new Thread(closing);
        closer.start();
        Await.until(
                "the shutdown waits or has ended",
                () -> closing.isDone()
                        || (Arrays.stream(closer.getStackTrace())
                                        .anyMatch(frame ->
                                                frame.getMethodName().matches("await(JobsAndRequests|Threads)"))
                                && closer.getState() == Thread.State.TIMED_WAITING));
    }

    @ParameterizedTest
    @ValueSource(strings = {"its own bean", "an unrelated bean", "a lifecycle"})
    void aLoopIsToldToStopAtOnceAndEndsWithItsLockAndItsDatabase(String stopper) throws Exception {
        switch (stopper) {
            case "its own bean" -> {
                CompletableFuture<?> unused = destroyed.thenAccept(finish::complete);
            }
            case "an unrelated bean" -> context.registerBean(Owner.class, Owner::new);
            default -> context.registerBean(Switch.class, Switch::new);
        }
        FutureTask<Boolean> loop = begin(new FutureTask<>(start()::run));

        DaemonThreads.start("closer", closing);

        Await.get(closing, PROMPTLY);
        assertThat(Await.get(loop)).isTrue();
        assertThat(other.lock("a").tryAcquire()).isPresent();
    }

    @Test
    void aRelayEndsAtItsDestroyMethod() throws Exception {
        context.registerBean(Relay.class);
        start();
        Relay relay = context.getBean(Relay.class);
        AtomicBoolean running = new AtomicBoolean();
        DaemonThreads.start(
                "relay",
                () -> relay.forward(() -> {
                    running.set(true);
                    LockSupport.parkNanos(10_000_000);
                }));
        Await.until("the relay runs", running::get);

        DaemonThreads.start("closer", closing);

        Await.get(closing, PROMPTLY);
        assertThat(other.lock("outbox").tryAcquire()).isPresent();
    }

    @Test
    void aPendingFutureDoesNotDelayTheShutdownAndItsLockStaysTaken() throws Exception {
        CompletableFuture<?> unused = start().future(null);

        DaemonThreads.start("closer", closing);

        Await.get(closing, PROMPTLY);
        Await.loss(started.join());
        assertThat(other.lock("a").tryAcquire()).isEmpty();
    }

    @Test
    void aCallOnItsOwnThreadEndsBeforeTheDatabaseCloses() throws Exception {
        FutureTask<Boolean> call = begin(new FutureTask<>(start()::run));

        closeUntilItWaits();

        assertThat(destroyed).isDone();
        finish.complete(true);
        assertThat(Await.get(call)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"job", "servlet request", "reactive handler"})
    void aJobOrRequestEndsBeforeAnyBeanIsDestroyed(String kind) throws Exception {
        Service service = start();
        FutureTask<Boolean> call = begin(
                switch (kind) {
                    case "job" -> new FutureTask<>(service::job, true);
                    case "reactive handler" -> new FutureTask<>(service.handler(null)::block);
                    default ->
                        new FutureTask<>(() -> {
                            var request = new ServletRequestAttributes(new MockHttpServletRequest());
                            RequestContextHolder.setRequestAttributes(request);
                            return service.run();
                        });
                });

        closeUntilItWaits();

        assertThat(destroyed).isNotDone();
        finish.complete(true);
        assertThat(Await.get(call)).isTrue();
        Await.get(closing);
        assertThat(other.lock("a").tryAcquire()).isPresent();
    }
}
