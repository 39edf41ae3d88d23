package io.locker.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.api.Hold;
import io.locker.api.JobState;
import io.locker.api.Loss;
import io.locker.spring.boot.LockerAutoConfiguration;
import io.locker.testkit.Await;
import java.time.Duration;
import java.util.Arrays;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import reactor.core.publisher.Mono;

/** A context closes while its methods run, and another client watches their lock. */
class GracefulShutdownTest {

    private final String address = "memory:" + UUID.randomUUID();
    private final Locker other = Locker.open(address);
    private final AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
    private final ManualScheduler scheduler = new ManualScheduler(JobCluster.START);
    private final CompletableFuture<Hold> started = new CompletableFuture<>();
    private final CompletableFuture<Boolean> finish = new CompletableFuture<>();
    private final AtomicBoolean destroyed = new AtomicBoolean();
    private final Thread closer = new Thread(context::close);

    class Service implements DisposableBean {

        @Locked("a")
        public void run(Runnable work) {
            work.run();
        }

        @Locked("a")
        public CompletableFuture<Boolean> future() {
            started.complete(context.getBean(CurrentHolds.class).get("a"));
            return finish.copy();
        }

        @Locked("a")
        public Mono<Boolean> mono(@Nullable Hold hold) {
            started.complete(hold);
            return Mono.fromFuture(finish.copy());
        }

        @Scheduled(cron = "0 0 * * * *")
        @LockedJob("a")
        public void job() {
            work();
        }

        @Override
        public void destroy() {
            destroyed.set(true);
        }
    }

    @AfterEach
    void close() {
        finish.complete(true);
        context.close();
        other.close();
    }

    private void work() {
        started.complete(context.getBean(CurrentHolds.class).get("a"));
        finish.join();
    }

    private Service start(String limit) {
        TestPropertyValues.of("locker.at=" + address, "locker.lease=1h", "locker.shutdown-timeout=" + limit)
                .applyTo(context);
        context.getBeanFactory().registerSingleton("taskScheduler", scheduler);
        context.registerBean(Service.class, Service::new);
        context.register(JobCluster.Scheduling.class, LockerAutoConfiguration.class);
        context.refresh();
        return context.getBean(Service.class);
    }

    private void tick() {
        scheduler.now = scheduler.now.plus(Duration.ofHours(1));
        scheduler.runDue();
    }

    private static CompletableFuture<?> onThread(Runnable call) {
        return CompletableFuture.runAsync(call, task -> new Thread(task).start());
    }

    private CompletableFuture<?> call(Service service, String kind) {
        return switch (kind) {
            case "method" -> onThread(() -> service.run(this::work));
            case "future" -> service.future();
            case "mono" -> service.mono(null).toFuture();
            case "direct job" -> onThread(service::job);
            default -> onThread(this::tick);
        };
    }

    private void closeUntilIn(String method) {
        closer.start();
        Await.until(
                "the shutdown waits or has ended",
                () -> !closer.isAlive()
                        || Arrays.stream(closer.getStackTrace())
                                .anyMatch(frame -> frame.getMethodName().equals(method)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"method", "future", "mono", "direct job", "tick"})
    void aRunningCallKeepsItsLockAndItsBeansUntilItEnds(String kind) throws Exception {
        CompletableFuture<?> call = call(start("1h"), kind);
        Hold hold = Await.get(started);

        closeUntilIn("parkNanos");

        assertThat(hold.isValid()).isTrue();
        assertThat(destroyed).isFalse();
        finish.complete(true);
        Await.get(call);
        closer.join();
        assertThat(other.lock("a").tryAcquire()).isPresent();
        assertThat(other.job("a").inspect().runs()).allMatch(run -> run.state() == JobState.SUCCEEDED);
    }

    @ParameterizedTest
    @CsvSource({"method, false", "method, true", "future, false", "mono, false", "tick, false"})
    void aCallOutlastsTheShutdownWithItsLockAndThenClosesTheClient(String kind, boolean ownClient) throws Exception {
        if (ownClient) {
            context.registerBean(Locker.class, () -> Locker.open(address));
        }
        CompletableFuture<?> call = call(start("0s"), kind);
        Hold hold = Await.get(started);
        Hold witness = context.getBean(Locker.class).lock("witness").acquire();

        context.close();

        assertThat(hold.isValid()).isTrue();
        assertThat(witness.isValid()).isTrue();
        finish.complete(true);
        Await.get(call);
        assertThat(Await.get(witness.lost()).reason()).isEqualTo(Loss.Reason.CLOSED);
        assertThat(other.lock("a").tryAcquire()).isPresent();
        assertThat(other.job("a").inspect().runs()).allMatch(run -> run.state() == JobState.SUCCEEDED);
    }

    @Test
    void aClientThatNoAnnotationUsesIsClosedToo() throws Exception {
        start("1h");
        Hold hold = context.getBean(Locker.class).lock("witness").acquire();

        context.close();

        assertThat(hold.isValid()).isFalse();
    }

    @Test
    void aStoppingInstanceTakesNoTickButServesCalls() {
        Service service = start("1h");
        AtomicBoolean served = new AtomicBoolean();
        finish.complete(true);
        context.addApplicationListener((ApplicationListener<ContextClosedEvent>) event -> {
            tick();
            service.run(() -> served.set(true));
        });

        context.close();

        assertThat(started).isNotDone();
        assertThat(served).isTrue();
    }

    @Test
    void aCallKeepsItsHoldBeyondTheLimitWhileItsExecutorWaits() throws Exception {
        ThreadPoolTaskExecutor executor = new ThreadPoolTaskExecutor();
        executor.setWaitForTasksToCompleteOnShutdown(true);
        executor.setAwaitTerminationSeconds(3600);
        context.registerBean(ThreadPoolTaskExecutor.class, () -> executor);
        Service service = start("0s");
        executor.execute(() -> service.run(this::work));
        Hold hold = Await.get(started);

        closeUntilIn("awaitTermination");

        assertThat(hold.isValid()).isTrue();
    }

    @Test
    void aCallThatWaitsForItsLockDoesNotDelayTheShutdown() throws Exception {
        try (Hold held = other.lock("a").acquire()) {
            CompletableFuture<?> call = call(start("1h"), "method");
            Await.until(
                    "the call waits", () -> !other.lock("a").inspect().waiters().isEmpty());

            Await.get(onThread(context::close));

            Await.until("the call has failed", call::isCompletedExceptionally);
            assertThat(held.isValid()).isTrue();
        }
    }

    @Test
    void aMethodThatClosesTheContextDoesNotWaitForItself() {
        Service service = start("1h");

        CompletableFuture<?> call = onThread(() -> service.run(context::close));

        Await.until("the call has ended", call::isDone);
        assertThat(other.lock("a").tryAcquire()).isPresent();
    }

    @Test
    void aClientThatOutlivesTheContextKeepsItsHolds() throws Exception {
        context.registerBean(Locker.class, () -> other, bean -> bean.setDestroyMethodName(""));
        CompletableFuture<?> _ = call(start("0s"), "method");
        Hold hold = Await.get(started);

        context.close();

        assertThat(hold.isValid()).isTrue();
    }

    @Test
    void theParentDoesNotReleaseTheLockOfACallInAChildContext() throws Exception {
        start("0s");
        try (AnnotationConfigApplicationContext child = new AnnotationConfigApplicationContext()) {
            child.setParent(context);
            child.registerBean(Service.class, Service::new);
            child.register(LockerAutoConfiguration.class);
            child.refresh();
            CompletableFuture<?> _ = call(child.getBean(Service.class), "mono");
            Await.get(started);
        }

        context.close();

        assertThat(other.lock("a").tryAcquire()).isEmpty();
    }
}
