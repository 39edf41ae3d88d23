package io.locker.quarkus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.api.Hold;
import io.locker.api.Loss;
import io.locker.internal.holding.RunningCalls;
import io.locker.testkit.Await;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ContextNotActiveException;
import jakarta.enterprise.context.spi.Context;
import jakarta.enterprise.event.Shutdown;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanContainer;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The container shuts down while a method runs, and another client watches its lock. */
class GracefulShutdownTest {

    private final String address = "memory:" + UUID.randomUUID();
    private final Locker other = Locker.open(address);
    private final CompletableFuture<Hold> started = new CompletableFuture<>();
    private final CompletableFuture<Boolean> finish = new CompletableFuture<>();

    private final CompletableFuture<Boolean> persistenceClosed = new CompletableFuture<>();
    private final CompletableFuture<Boolean> beansDestroyed = new CompletableFuture<>();
    private final CompletableFuture<RunningCalls> running = new CompletableFuture<>();
    private boolean inRequest;
    private @Nullable Object earlierTarget;
    private boolean earlierCallIsNested;
    private Class<?> otherBean = Unrelated.class;

    static class Service {
        @Locked("a")
        void work() {}

        @Locked("a")
        void around() {}
    }

    static class Unrelated {
        @Nullable
        Object anything;

        @PreDestroy
        void close() {}
    }

    static class User {
        @Nullable
        Service service;
    }

    static class Owner extends User {
        @PreDestroy
        void stop() {}
    }

    static class LazyOwner extends Unrelated {
        @Nullable
        Instance<Service> services;
    }

    static class Relay extends Service {
        @PreDestroy
        void stop() {}
    }

    @AfterEach
    void close() {
        finish.complete(true);
        other.close();
    }

    private Thread shutDownDuringCall(String limit) throws Exception {
        Map<String, String> properties =
                Map.of("locker.at", address, "locker.lease", "1h", "locker.shutdown-timeout", limit);
        Settings settings = new Settings(name -> Optional.ofNullable(properties.get(name)));
        LockerFactory factory = new LockerFactory(settings, name -> {
            throw new AssertionError("The address needs no data source.");
        });
        Calls calls = new Calls(Service.class, factory.open(), properties);
        calls.holds.findRequestsIn(container());
        running.complete(calls.holds.runningCalls());
        if (earlierTarget != null) {
            calls.target = earlierTarget;
            if (earlierCallIsNested) {
                calls.call("around", () -> calls.call("work", () -> true));
            } else {
                calls.call("work", () -> true);
            }
        }
        calls.target = new Relay();
        new Thread(new FutureTask<>(
                        () -> calls.call("work", () -> started.complete(calls.holds.get()) && finish.join())))
                .start();
        Await.get(started);
        GracefulShutdown shutdown = new GracefulShutdown(settings, calls.holds, factory, container());
        Thread container = new Thread(() -> {
            shutdown.stop(new Shutdown());
            shutdown.await(new Shutdown());
            persistenceClosed.complete(true);
            shutdown.awaitAgain("event");
            shutdown.closeIfIdle("event");
            beansDestroyed.complete(true);
            shutdown.close();
        });
        container.start();
        return container;
    }

    /** Returns a container that is also its request context and its only other bean. */
    private BeanContainer container() {
        return (BeanContainer) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {BeanContainer.class, Context.class, Bean.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "getBeans" -> Set.of(proxy);
                    case "getBeanClass" -> otherBean;
                    case "getContext" ->
                        Optional.of(proxy).filter(context -> inRequest).orElseThrow(ContextNotActiveException::new);
                    default -> true;
                });
    }

    @ParameterizedTest
    @ValueSource(classes = {Relay.class, Owner.class, LazyOwner.class})
    void aLoopIsStoppedByADestroyMethodUnderItsLock(Class<?> stopper) throws Exception {
        otherBean = stopper;
        earlierTarget = new Service(); // the method has ended only in a bean of another class
        CompletableFuture<Boolean> heldAtDestruction = beansDestroyed.thenApply(destroyed -> {
            boolean held = started.join().isValid();
            finish.complete(true);
            return held;
        });

        Thread container = shutDownDuringCall("");

        assertThat(Await.get(heldAtDestruction, RunningCalls.DEFAULT_TIMEOUT.minusSeconds(2)))
                .isTrue();
        container.join();
    }

    @Test
    void aCallGetsOnlyTheLastSecondOnceItsBeansAreDestroyed() throws Exception {
        otherBean = Relay.class;
        Thread container = shutDownDuringCall("");
        Await.get(beansDestroyed);

        Await.until("the shutdown waits or has ended", () -> waitsOrHasEnded(container));

        assertThatThrownBy(() -> running.join().begin("b")).hasMessageContaining("has shut down");
        assertThat(Await.get(started.join().lost()).reason()).isEqualTo(Loss.Reason.CLOSED);
        container.join();
    }

    @ParameterizedTest
    @CsvSource({"1h, false", "'', true"})
    void aRequestOrACallWithALimitKeepsItsLockAndItsBeans(String limit, boolean request) throws Exception {
        inRequest = request;
        otherBean = Owner.class;
        assertThatTheCallEndsFirst(shutDownDuringCall(limit));
    }

    @ParameterizedTest
    @ValueSource(classes = {Unrelated.class, User.class})
    void aCallThatNoDestroyMethodCanStopKeepsItsLockAndItsBeans(Class<?> bean) throws Exception {
        otherBean = bean;
        assertThatTheCallEndsFirst(shutDownDuringCall(""));
    }

    @ParameterizedTest
    @ValueSource(classes = {Relay.class, Owner.class})
    void aMethodThatHasEndedOnceKeepsItsLockAndItsBeans(Class<?> withDestroyMethod) throws Exception {
        otherBean = withDestroyMethod;
        earlierTarget = new Relay();
        assertThatTheCallEndsFirst(shutDownDuringCall(""));
    }

    @Test
    void aCallThatOnlyReenteredItsLockCountsAsEnded() throws Exception {
        earlierCallIsNested = true;
        aMethodThatHasEndedOnceKeepsItsLockAndItsBeans(Relay.class);
    }

    private static boolean waitsOrHasEnded(Thread container) {
        return !container.isAlive() || container.getState() == Thread.State.TIMED_WAITING;
    }

    private void assertThatTheCallEndsFirst(Thread container) throws Exception {
        Await.until("the shutdown waits or has ended", () -> waitsOrHasEnded(container));

        assertThat(persistenceClosed).isNotDone();
        assertThat(started.join().isValid()).isTrue();
        finish.complete(true);
        container.join();
        assertThat(other.lock("a").tryAcquire()).isPresent();
    }

    @Test
    void aCallThatPassesTheLimitLosesItsHoldButTheLockStaysTaken() throws Exception {
        shutDownDuringCall("0s").join();

        assertThat(Await.get(started.join().lost()).reason()).isEqualTo(Loss.Reason.CLOSED);
        assertThat(other.lock("a").tryAcquire()).isEmpty();
    }
}
