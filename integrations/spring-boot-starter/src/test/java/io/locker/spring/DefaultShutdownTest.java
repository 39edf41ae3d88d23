package io.locker.spring;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import io.locker.Locker;
import io.locker.api.Hold;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.spring.boot.LockerAutoConfiguration;
import io.locker.spring.wiring.LockedPostProcessor;
import io.locker.testkit.Await;
import jakarta.annotation.PreDestroy;
import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ApplicationListener;
import org.springframework.context.Lifecycle;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import org.springframework.test.util.ReflectionTestUtils;
import reactor.core.publisher.Mono;

/** What becomes of ordinary programs that are closed during a locked call, without {@code locker.shutdown-timeout}. */
@Tag("ci")
class DefaultShutdownTest {
    /** A shutdown that has waited for its limit of 20 s takes longer. */
    private static final Duration PROMPTLY = Duration.ofSeconds(18);

    private static final Executor NEW_THREAD = task -> DaemonThreads.start("call", task);

    /**
     * A call that is stopped by a bean is a relay; any other ends by itself. The close "waits" if it stands still
     * before anything has told the call to stop. The call "finishes" if it ends with its lock, its database and what it
     * needs.
     */
    @ParameterizedTest(name = "{0}, needs {1}, stopped by {2}")
    @CsvSource(delimiter = '|', textBlock = """
            # runs on or as     | needs          | stopped by          | outcome
            its own thread      | a dependency   | nothing             | waits, finishes
            its own thread      | Redis          | nothing             | waits, finishes
            its own thread      | its own bean   | nothing             | waits, finishes
            its own thread      | an event       | nothing             | waits, finishes
            its own thread      | a callback     | nothing             | waits, finishes
            its caller's pool   | Redis          | nothing             | waits, finishes
            an executor bean    | nothing else   | nothing             | waits, finishes
            @Async, pooled      | an event       | nothing             | waits, finishes
            @Async, virtual     | an event       | nothing             | waits, finishes
            a listener          | an event       | nothing             | waits, finishes
            a future            | a dependency   | nothing             | waits, finishes
            a subscription      | a dependency   | nothing             | waits, finishes
            a job               | its own bean   | nothing             | waits, finishes
            its own thread      | a dependency   | its own bean        | waits, finishes
            its own thread      | nothing else   | a Lifecycle         | waits, finishes
            its own thread      | nothing else   | a SmartLifecycle    | goes on, finishes
            its own thread      | Redis          | ContextClosedEvent  | goes on, finishes
            """)
    void evenTheFirstCallOfAMethodEndsBeforeAnyBeanIsDestroyed(
            String runsOn, String needs, String stoppedBy, String outcome) throws Exception {
        try (Program program = new Program(runsOn, needs, stoppedBy)) {
            assertThat(program.closeDuringCall()).isEqualTo(outcome);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"its own bean", "a bean that uses it", "a Lifecycle"})
    void aCallThatIsStoppedAfterTheLimitStillHasTimeToEnd(String stoppedBy) throws Exception {
        try (Program program = new Program("its own thread", "time, and a dependency", stoppedBy)) {
            program.shortenDefaultLimit(Duration.ZERO);

            assertThat(program.closeUntold()).as("the call finishes").isTrue();
        }
    }

    @Test
    void aCallThatItsExecutorInterruptsAfterTheLimitFreesItsLock() throws Exception {
        try (Program program = new Program("an executor bean", "nothing else", "nothing")) {
            CompletableFuture<Boolean> endedFirst =
                    program.mailer.closed.thenApply(closed -> program.finished.isDone());
            program.shortenDefaultLimit(Duration.ZERO);
            program.call.run();
            Await.get(program.started);

            program.context.close();

            assertThat(endedFirst).isCompletedWithValue(true);
            assertThat(program.other.lock("a").tryAcquire()).isPresent();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"a tick", "its own thread"})
    void aCallKeepsItsDependenciesAsLongAsItsDataSource(String runsOn) throws Exception {
        try (Program program = new Program(runsOn, "a dependency", "nothing")) {
            CompletableFuture<Boolean> databaseClosedFirst =
                    program.mailer.closed.thenApply(closed -> program.database.isClosed());
            program.shortenDefaultLimit(Duration.ZERO);
            program.call.run();
            Await.get(program.started);

            program.context.close();

            assertThat(databaseClosedFirst).isCompletedWithValue(true);
        }
    }

    @Test
    void aTickIsStoppedByItsOwnBeanAlthoughAnIdleBeanUsesThat() throws Exception {
        try (Program program = new Program("a tick", "time, and an idle user", "its own bean")) {
            program.shortenDefaultLimit(Duration.ZERO);

            assertThat(program.closeUntold()).as("the call finishes").isTrue();
        }
    }

    @Test
    void theLoopOfTheGuideDoesNotDelayTheShutdown() throws Exception {
        try (Program program = new Program("its own thread", "a relay", "nothing")) {
            Relay relay = program.context.getBean(Relay.class);
            AtomicBoolean running = new AtomicBoolean();
            NEW_THREAD.execute(() -> relay.forward(() -> {
                running.set(true);
                LockSupport.parkNanos(10_000_000);
            }));
            Await.until("the relay runs", running::get);

            Await.get(CompletableFuture.runAsync(program.context::close, NEW_THREAD), PROMPTLY);

            assertThat(program.other.lock("outbox").tryAcquire()).isPresent();
        }
    }

    static class Relay {
        private volatile boolean stopping;

        @Locked("outbox")
        public void forward(Runnable nextMessage) {
            while (!stopping) {
                nextMessage.run();
            }
        }

        @EventListener(ContextClosedEvent.class)
        public void stop() {
            stopping = true;
        }
    }

    @EnableAsync
    static class Asynchronous {}

    record Ordered() {}

    record Shipped(AtomicBoolean mailed) {}

    static class Mailer {
        final CompletableFuture<Boolean> closed = new CompletableFuture<>();

        boolean isOpen() {
            return !closed.isDone();
        }

        @EventListener
        void on(Shipped event) {
            event.mailed().set(isOpen());
        }

        @PreDestroy
        void close() {
            closed.complete(true);
        }
    }

    /** An application whose one call goes on until it is told to end. */
    static class Program implements AutoCloseable {
        /** The stack of a thread that waits for locked calls, or for the tasks of one of Spring's pools. */
        private static final Pattern WAITING = Pattern.compile(
                "Unsafe.park .*(RunningCalls.awaitUntil |CountDownLatch.await \\S*LifecycleGroup.stop )");

        private final String address = "memory:" + UUID.randomUUID();
        private final Locker other = Locker.open(address);
        private final AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
        private final HikariDataSource database = new HikariDataSource();
        private final ExecutorService pool = Executors.newSingleThreadExecutor();
        private final Mailer mailer = new Mailer();
        private final Runnable call;
        private final BooleanSupplier lastStep;
        private volatile boolean serviceIsOpen = true;
        private volatile @Nullable Thread untoldCloser;
        private final CompletableFuture<Hold> started = new CompletableFuture<>();
        private final CompletableFuture<Boolean> end = new CompletableFuture<>();
        private final CompletableFuture<Boolean> finished = new CompletableFuture<>();

        Program(String runsOn, String needs, String stoppedBy) {
            TestPropertyValues.of("locker.at=" + address, "locker.lease=1h").applyTo(context);
            context.getBeanFactory().registerSingleton("taskScheduler", new ManualScheduler(JobCluster.START));
            if (stoppedBy.equals("its own bean") || needs.equals("its own bean")) {
                context.registerBean("service", ClosingService.class, () -> new ClosingService(stoppedBy));
            } else {
                context.registerBean("service", Service.class, Service::new);
            }
            context.registerBean("mailer", Mailer.class, () -> mailer);
            call = callOn(runsOn);
            lastStep = stepThatNeeds(needs);
            addStopper(stoppedBy);
            context.register(Asynchronous.class, JobCluster.Scheduling.class, LockerAutoConfiguration.class);
            // The data source is the newest bean, so Spring would close it first.
            context.registerBean(HikariDataSource.class, () -> database, bean -> bean.setLazyInit(true));
            context.refresh();
            context.getBean(HikariDataSource.class);
        }

        class Service {
            @Locked("a")
            public void run() {
                work(hold());
            }

            @Async
            @Locked("a")
            public void runLater() {
                work(hold());
            }

            @EventListener
            @Locked("a")
            public void on(Ordered event) {
                work(hold());
            }

            @Scheduled(cron = "0 0 * * * *")
            @LockedJob("a")
            public void job() {
                work(hold());
            }

            @Locked("a")
            public CompletableFuture<Void> future(@Nullable Hold hold) {
                return workOnNewThread(hold);
            }

            @Locked("a")
            public Mono<Void> mono(@Nullable Hold hold) {
                return Mono.fromFuture(workOnNewThread(hold));
            }
        }

        class ClosingService extends Service {
            private final String stoppedBy;

            ClosingService(String stoppedBy) {
                this.stoppedBy = stoppedBy;
            }

            @PreDestroy
            void destroy() {
                serviceIsOpen = false;
                if (stoppedBy.equals("its own bean")) {
                    tellToEnd();
                }
            }
        }

        class Switch implements Lifecycle {
            @Override
            public void start() {}

            @Override
            public void stop() {
                tellToEnd();
            }

            @Override
            public boolean isRunning() {
                return true;
            }
        }

        class SmartSwitch extends Switch implements SmartLifecycle {}

        private Runnable callOn(String runsOn) {
            return switch (runsOn) {
                case "its own thread" -> () -> NEW_THREAD.execute(service()::run);
                case "its caller's pool" -> {
                    addDestroyMethod("caller", () -> {
                        pool.shutdown();
                        assertThat(pool.awaitTermination(1, TimeUnit.HOURS)).isTrue();
                    });
                    dependsOn("caller", "service");
                    yield () -> pool.execute(service()::run);
                }
                case "an executor bean" -> {
                    context.registerBean(
                            ExecutorService.class, () -> pool, bean -> bean.setDestroyMethodName("shutdownNow"));
                    yield () -> pool.execute(service()::run);
                }
                case "@Async, pooled" -> {
                    context.registerBean("taskExecutor", ThreadPoolTaskExecutor.class);
                    yield () -> service().runLater();
                }
                case "@Async, virtual" -> {
                    SimpleAsyncTaskExecutor executor = new SimpleAsyncTaskExecutor();
                    executor.setVirtualThreads(true);
                    context.registerBean("taskExecutor", SimpleAsyncTaskExecutor.class, () -> executor);
                    yield () -> service().runLater();
                }
                case "a listener" -> () -> NEW_THREAD.execute(() -> context.publishEvent(new Ordered()));
                case "a job" -> () -> NEW_THREAD.execute(service()::job);
                case "a tick" -> () -> NEW_THREAD.execute(context.getBean(ManualScheduler.class)::tick);
                case "a future" -> () -> assertThat(service().future(null)).isNotNull();
                case "a subscription" ->
                    () -> service().mono(null).onErrorComplete().subscribe();
                default -> throw new IllegalArgumentException(runsOn);
            };
        }

        private BooleanSupplier stepThatNeeds(String needs) {
            return switch (needs) {
                case "nothing else" -> () -> true;
                case "its own bean" -> () -> serviceIsOpen;
                case "a callback" -> mailer::isOpen;
                case "a dependency" -> {
                    context.registerBean("outbox", Object.class);
                    dependsOn("service", "outbox");
                    dependsOn("outbox", "mailer");
                    yield mailer::isOpen;
                }
                case "time, and a dependency" -> {
                    BooleanSupplier dependency = stepThatNeeds("a dependency");
                    yield () -> outlastTheNextWait() && dependency.getAsBoolean();
                }
                case "time, and an idle user" -> {
                    context.registerBean("relay", Relay.class);
                    dependsOn("relay", "service");
                    yield this::outlastTheNextWait;
                }
                case "an event" -> this::publishShipment;
                case "Redis" -> {
                    LettuceConnectionFactory redis = new LettuceConnectionFactory(); // it never connects
                    context.registerBean("redis", LettuceConnectionFactory.class, () -> redis);
                    dependsOn("service", "redis");
                    yield redis::isRunning;
                }
                case "a relay" -> {
                    context.registerBean("relay", Relay.class);
                    dependsOn("service", "relay");
                    yield () -> true;
                }
                default -> throw new IllegalArgumentException(needs);
            };
        }

        private boolean outlastTheNextWait() {
            Thread closer = untoldCloser;
            Await.until("the close waits or has ended", () -> closer == null || !closer.isAlive() || isWaiting(closer));
            return !database.isClosed();
        }

        private boolean publishShipment() {
            Shipped event = new Shipped(new AtomicBoolean());
            context.publishEvent(event);
            return event.mailed().get();
        }

        private void addStopper(String stoppedBy) {
            switch (stoppedBy) {
                case "nothing", "its own bean" -> {}
                case "a bean that uses it" -> addDestroyMethod("stopper", this::tellToEnd);
                case "a Lifecycle" -> context.registerBean("stopper", Switch.class, Switch::new);
                case "a SmartLifecycle" -> context.registerBean(SmartSwitch.class, SmartSwitch::new);
                case "ContextClosedEvent" ->
                    context.addApplicationListener((ApplicationListener<ContextClosedEvent>) event -> tellToEnd());
                default -> throw new IllegalArgumentException(stoppedBy);
            }
            if (stoppedBy.equals("a bean that uses it")) {
                dependsOn("stopper", "service");
            }
        }

        private void addDestroyMethod(String bean, DisposableBean method) {
            context.registerBean(bean, DisposableBean.class, () -> method);
        }

        private void dependsOn(String user, String used) {
            context.getBeanDefinition(user).setDependsOn(used);
        }

        private Service service() {
            return context.getBean(Service.class);
        }

        private Hold hold() {
            return context.getBean(CurrentHolds.class).get("a");
        }

        private CompletableFuture<Void> workOnNewThread(@Nullable Hold hold) {
            return CompletableFuture.runAsync(() -> work(requireNonNull(hold)), NEW_THREAD);
        }

        private void work(Hold hold) {
            started.complete(hold);
            try {
                finished.complete(end.get() && hold.isValid() && !database.isClosed() && lastStep.getAsBoolean());
            } catch (InterruptedException | ExecutionException | RuntimeException e) {
                finished.complete(false);
            }
        }

        private void tellToEnd() {
            end.complete(true);
        }

        void shortenDefaultLimit(Duration limit) {
            Object shutdown = ReflectionTestUtils.getField(context.getBean(LockedPostProcessor.class), "shutdown");
            ReflectionTestUtils.setField(Objects.requireNonNull(shutdown), "limit", limit);
        }

        /** Leaves it to the application to stop the call, and returns whether that finishes and frees its lock. */
        boolean closeUntold() throws Exception {
            Thread closer = new Thread(context::close);
            untoldCloser = closer;
            call.run();
            Await.get(started);
            closer.start();
            closer.join();
            return Await.get(finished) && other.lock("a").tryAcquire().isPresent();
        }

        /** Returns what the close has done, and what has become of the call. */
        String closeDuringCall() throws Exception {
            call.run();
            Hold hold = Await.get(started);
            FutureTask<Boolean> closing = new FutureTask<>(context::close, true);
            Thread closer = new Thread(closing);
            closer.start();
            Await.until("the close waits or has ended", () -> closing.isDone() || isWaiting(closer));
            boolean waits = !closing.isDone() && !end.isDone();
            tellToEnd();
            Await.get(closing, PROMPTLY);

            assertThat(other.lock("a").tryAcquire()).isPresent();
            assertThat(hold.isValid()).isFalse();
            assertThat(mailer.isOpen()).isFalse();
            return (waits ? "waits, " : "goes on, ") + (Await.get(finished) ? "finishes" : "fails");
        }

        private static boolean isWaiting(Thread closer) {
            return WAITING.matcher(Arrays.stream(closer.getStackTrace())
                            .map(frame -> frame.getClassName() + "." + frame.getMethodName())
                            .collect(joining(" ")))
                    .find();
        }

        @Override
        public void close() {
            tellToEnd();
            context.close();
            pool.shutdown();
            other.close();
        }
    }
}
