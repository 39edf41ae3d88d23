package io.locker.micrometer;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.AcquireOptions;
import io.locker.api.DistributedLock;
import io.locker.api.Hold;
import io.locker.memory.MemoryBackendProvider;
import io.locker.spi.BackendProvider;
import io.locker.spi.BackendUri;
import io.locker.spi.StoreBackend;
import io.locker.spi.StoreSessions;
import io.locker.spi.TimeSource;
import io.locker.testkit.Await;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.ContextKey;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;

/** Prints the request in whose context each kind of work runs. It needs the agent of OpenTelemetry. */
final class TracedProgram {
    private static final ContextKey<String> REQUEST = ContextKey.named("request");

    private TracedProgram() {}

    public static void main(String[] args) throws Exception {
        CompletableFuture<String> heartbeat = new CompletableFuture<>();
        LockerOptions options = LockerOptions.defaults().withLease(Duration.ofSeconds(20));
        try (Locker locker = Locker.using(storeThatReports(heartbeat, options), options)) {
            DistributedLock lock = locker.lock("a");
            Hold first = in("first", lock::acquire);
            CompletableFuture<String> granted =
                    in("second", () -> lock.acquireAsync().thenApply(hold -> current()));
            CompletableFuture<String> timedOut = in(
                    "third",
                    () -> lock.acquireAsync(AcquireOptions.within(Duration.ofSeconds(3)))
                            .handle((hold, failure) -> current()));
            print("heartbeat", heartbeat);
            print("timeout", timedOut);
            CompletableFuture<?> _ = in("first", first::releaseAsync);
            print("grant", granted);
            print("computation", in("fourth", () -> locker.singleFlight("b").getAsync(TracedProgram::current)));
            CompletableFuture<String> timer = new CompletableFuture<>();
            TimeSource time = options.time();
            in("fifth", () -> time.at(time.nanos(), () -> timer.complete(current())));
            print("timer", timer);
        }
    }

    private static <T> T in(String request, Callable<T> work) throws Exception {
        return Context.root().with(REQUEST, request).wrap(work).call();
    }

    private static String current() {
        return Objects.requireNonNullElse(Context.current().get(REQUEST), "none");
    }

    /** Waits without helping to complete the future, which would run its stages on this thread. */
    private static void print(String work, CompletableFuture<String> request) {
        Await.until("the " + work + " has run", request::isDone);
        System.out.println("> " + work + " in " + request.join());
    }

    private static StoreBackend storeThatReports(CompletableFuture<String> heartbeat, LockerOptions options) {
        StoreBackend store = (StoreBackend) new MemoryBackendProvider()
                .open(new BackendProvider.OpenRequest(
                        BackendUri.parse("memory:"), options.requestTimeout(), options.time()));
        ClassLoader loader = TracedProgram.class.getClassLoader();
        Object sessions =
                Proxy.newProxyInstance(loader, new Class<?>[] {StoreSessions.class}, (proxy, method, args) -> {
                    if (Thread.currentThread().getName().startsWith("locker-heartbeat")) {
                        heartbeat.complete(current());
                    }
                    return method.invoke(store.sessions(), args);
                });
        return (StoreBackend) Proxy.newProxyInstance(
                loader,
                new Class<?>[] {StoreBackend.class},
                (proxy, method, args) -> method.getName().equals("sessions") ? sessions : method.invoke(store, args));
    }
}
