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
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.Lifecycle;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;
import reactor.core.publisher.Mono;

/** Without {@code locker.shutdown-timeout}, a destroy method can stop a call, which keeps what its bean needs. */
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

    static class Mailer {
        volatile boolean closed;

        @PreDestroy
        void close() {
            closed = true;
        }
    }

    static class Outbox {
        @Autowired
        @Nullable
        Mailer mailer;
    }

    /** Depends on the mailer through a bean that has no destroy method. */
    static class Sender {
        @Autowired
        @Nullable
        Outbox outbox;

        @Locked("a")
        public boolean send(BooleanSupplier work) {
            return work.getAsBoolean();
        }
    }

    static class ClosingSender extends Sender {
        @PreDestroy
        void close() {}
    }

    /** Stops in the phase in which Spring Data stops a connection factory of Redis. */
    static class Connections implements SmartLifecycle {
        private volatile boolean running = true;

        @Override
        public void start() {}

        @Override
        public void stop() {
            running = false;
        }

        @Override
        public boolean isRunning() {
            return running;
        }

        @Override
        public int getPhase() {
            return 0;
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
                                        .anyMatch(frame -> frame.getMethodName().equals("awaitUntil"))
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

    @ParameterizedTest
    @ValueSource(classes = {Sender.class, ClosingSender.class})
    void aCallOnItsOwnThreadEndsWithTheBeansThatItsBeanDependsOn(Class<? extends Sender> type) throws Exception {
        context.registerBean(type);
        context.registerBean(Outbox.class);
        context.registerBean(Mailer.class);
        start();
        Sender sender = context.getBean(type);
        Mailer mailer = context.getBean(Mailer.class);
        FutureTask<Boolean> call = begin(new FutureTask<>(() -> sender.send(() -> work() && !mailer.closed)));

        closeUntilItWaits();
        finish.complete(true);

        assertThat(Await.get(call)).isTrue();
        Await.get(closing);
        assertThat(mailer.closed).isTrue();
        assertThat(other.lock("a").tryAcquire()).isPresent();
    }

    @Test
    void theExecutorOfACallDoesNotInterruptIt() throws Exception {
        ExecutorService executor = Executors.newSingleThreadExecutor();
        context.registerBean(ExecutorService.class, () -> executor, bean -> bean.setDestroyMethodName("shutdownNow"));
        Service service = start();
        executor.execute(service::run);
        Await.get(started);

        closeUntilItWaits();

        assertThat(executor.isShutdown()).isFalse();
        finish.complete(true);
        Await.get(closing);
        assertThat(executor.isShutdown()).isTrue();
    }

    @Test
    void aCallThatNoBeanCanStopEndsBeforeItsConnectionsAreStopped() throws Exception {
        Connections connections = new Connections();
        context.registerBean("connections", Connections.class, () -> connections);
        context.registerBean(Sender.class, Sender::new, bean -> bean.setDependsOn("connections"));
        context.registerBean(Outbox.class);
        context.registerBean(Mailer.class);
        start();
        Sender sender = context.getBean(Sender.class);
        FutureTask<Boolean> call = begin(new FutureTask<>(() -> sender.send(() -> work() && connections.isRunning())));

        closeUntilItWaits();
        finish.complete(true);

        assertThat(Await.get(call)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"a bean that uses it", "a lifecycle that uses it", "an unrelated bean"})
    void aLoopInABeanWithoutADestroyMethodIsStoppedByAnother(String stopper) throws Exception {
        boolean unrelated = stopper.equals("an unrelated bean");
        String[] ofStopper = unrelated ? new String[0] : new String[] {"sender"};
        String[] ofSender = unrelated ? new String[0] : new String[] {"connections"};
        if (stopper.contains("lifecycle")) {
            context.registerBean(Switch.class, Switch::new, bean -> bean.setDependsOn(ofStopper));
        } else {
            context.registerBean(Owner.class, Owner::new, bean -> bean.setDependsOn(ofStopper));
        }
        context.registerBean("connections", Connections.class);
        context.registerBean("sender", Sender.class, Sender::new, bean -> bean.setDependsOn(ofSender));
        context.registerBean(Outbox.class);
        context.registerBean(Mailer.class);
        start();
        Sender sender = context.getBean(Sender.class);
        Mailer mailer = context.getBean(Mailer.class);
        FutureTask<Boolean> loop = begin(new FutureTask<>(() -> sender.send(() -> work() && !mailer.closed)));

        DaemonThreads.start("closer", closing);

        Await.get(closing, PROMPTLY);
        assertThat(Await.get(loop)).isTrue();
    }

    @Test
    void aRelayEndsAtItsDestroyMethodAlsoIfAnotherLoopDependsOnIt() throws Exception {
        context.registerBean("relay", Relay.class);
        start();
        context.getBeanFactory().registerDependentBean("relay", context.getBeanNamesForType(Service.class)[0]);
        CompletableFuture<?> unused = destroyed.thenAccept(finish::complete);
        FutureTask<Boolean> loop = begin(new FutureTask<>(context.getBean(Service.class)::run));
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
        assertThat(Await.get(loop)).isTrue();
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
