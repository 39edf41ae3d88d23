package io.locker.quarkus;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.api.Hold;
import io.locker.api.Loss;
import io.locker.testkit.Await;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.spi.AlterableContext;
import jakarta.enterprise.event.Shutdown;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanContainer;
import jakarta.inject.Singleton;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The container shuts down while a method runs, and another client watches its lock. */
class GracefulShutdownTest {

    private final String address = "memory:" + UUID.randomUUID();
    private final Locker other = Locker.open(address);
    private final CompletableFuture<Hold> started = new CompletableFuture<>();
    private final CompletableFuture<Boolean> finish = new CompletableFuture<>();

    private final CompletableFuture<Boolean> persistenceClosed = new CompletableFuture<>();
    private final CompletableFuture<Boolean> beansDestroyed = new CompletableFuture<>();
    private final CompletableFuture<Hold> witness = new CompletableFuture<>();
    private final FutureTask<?> call = new FutureTask<>(this::work);
    private final CompletableFuture<Calls> application = new CompletableFuture<>();

    static class Relay {
        @Locked("a")
        void work() {}

        @PreDestroy
        void stop() {}
    }

    @AfterEach
    void close() {
        finish.complete(true);
        other.close();
    }

    private @Nullable Object work() throws Exception {
        Calls calls = application.join();
        return calls.call("work", () -> started.complete(calls.holds.get()) && finish.join());
    }

    private Thread shutDownDuringCall(String limit) throws Exception {
        Map<String, String> properties =
                Map.of("locker.at", address, "locker.lease", "1h", "locker.shutdown-timeout", limit);
        Settings settings = new Settings(name -> Optional.ofNullable(properties.get(name)));
        LockerFactory factory = new LockerFactory(settings, name -> {
            throw new AssertionError("The address needs no data source.");
        });
        Locker locker = factory.open();
        witness.complete(locker.lock("witness").acquire());
        application.complete(new Calls(Relay.class, locker, properties));
        new Thread(call).start();
        Await.get(started);
        GracefulShutdown shutdown = new GracefulShutdown(settings, application.join().holds, factory, container());
        Thread container = new Thread(() -> {
            shutdown.stop(new Shutdown());
            shutdown.await(new Shutdown());
            persistenceClosed.complete(true);
            shutdown.awaitAgain("event");
            shutdown.closeIfIdle("event");
            shutdown.destroyOthersFirst("event");
            shutdown.close();
        });
        container.start();
        return container;
    }

    /** Returns a container that is also its context of singletons and its only other bean, a {@link Relay}. */
    private BeanContainer container() {
        return (BeanContainer) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {BeanContainer.class, AlterableContext.class, Bean.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "getBeans" -> Set.of(proxy);
                    case "getBeanClass" -> Relay.class;
                    case "getTypes" -> Set.of(Relay.class);
                    case "getScope" -> Singleton.class;
                    case "destroy" -> beansDestroyed.complete(true);
                    default -> proxy;
                });
    }

    private static void awaitWaitOrEnd(Thread container) {
        Await.until(
                "the shutdown waits or has ended",
                () -> !container.isAlive()
                        || Stream.of(container.getStackTrace())
                                .anyMatch(frame -> frame.getMethodName().equals("awaitUntil")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "1h"})
    void evenTheFirstCallOfAMethodEndsBeforeAnyBeanIsDestroyed(String limit) throws Exception {
        Thread container = shutDownDuringCall(limit);
        awaitWaitOrEnd(container);

        assertThat(persistenceClosed).isNotDone();
        assertThat(started.join().isValid()).isTrue();
        finish.complete(true);
        container.join();
        assertThat(other.lock("a").tryAcquire()).isPresent();
        assertThat(witness.join().isValid()).isFalse();
    }

    @Test
    void aCallThatADestroyMethodStopsAfterTheLimitStillHasTimeToEnd() throws Exception {
        Thread container = shutDownDuringCall("0s");
        Await.get(beansDestroyed);
        awaitWaitOrEnd(container);

        assertThat(container.isAlive()).isTrue();
        finish.complete(true);
        container.join();
        assertThat(Await.get(call)).isEqualTo(true);
        assertThat(witness.join().isValid()).isFalse();
    }

    @Test
    void aCallOutlastsTheShutdownWithItsLockAndThenClosesTheClient() throws Exception {
        shutDownDuringCall("0s").join();

        assertThat(started.join().isValid()).isTrue();
        assertThat(witness.join().isValid()).isTrue();
        finish.complete(true);
        assertThat(Await.get(call)).isEqualTo(true);
        assertThat(Await.get(witness.join().lost()).reason()).isEqualTo(Loss.Reason.CLOSED);
        assertThat(other.lock("a").tryAcquire()).isPresent();
    }
}
