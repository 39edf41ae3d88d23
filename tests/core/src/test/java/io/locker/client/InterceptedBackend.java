package io.locker.client;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.memory.MemoryBackendProvider;
import io.locker.memory.MemoryLog;
import io.locker.memory.VirtualTime;
import io.locker.service.ServiceConnector;
import io.locker.service.ServiceConnector.ServiceConnection;
import io.locker.spi.Backend;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.LogBackend;
import io.locker.spi.StoreBackend;
import io.locker.spi.StoreSessions;
import io.locker.testkit.Await;
import io.locker.testkit.service.MemoryService;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** A backend in memory on a test clock, with one client whose requests a test intercepts, and one ordinary client. */
final class InterceptedBackend implements AutoCloseable {

    static final Duration TIMEOUT = Duration.ofSeconds(5);

    private static final Set<String> REQUESTS =
            Set.of("read", "post", "compareAndSet", "release", "names", "open", "append", "newest", "connect", "send");

    enum Kind {
        STORE,
        LOG,
        SERVICE
    }

    /** Runs in place of a request. */
    interface Interceptor {
        @Nullable
        Object intercept(String method, Callable<@Nullable Object> request) throws Exception;
    }

    static final Interceptor NONE = (method, request) -> request.call();

    final VirtualTime time = new VirtualTime();
    final Locker client;
    final Locker other;
    volatile Interceptor interceptor = NONE;

    private final String address = "memory:" + UUID.randomUUID();
    private final MemoryLog log = new MemoryLog(time);
    private final MemoryService service = new MemoryService(time);

    InterceptedBackend(Kind kind) {
        this(kind, Locker::using);
    }

    /** Creates the intercepted client with the given factory. */
    InterceptedBackend(Kind kind, BiFunction<Backend, LockerOptions, Locker> factory) {
        LockerOptions options = LockerOptions.defaults()
                .withLease(Duration.ofHours(1))
                .withRequestTimeout(TIMEOUT)
                .withTime(time);
        Class<? extends Backend> type = switch (kind) {
            case STORE -> StoreBackend.class;
            case LOG -> LogBackend.class;
            case SERVICE -> ServiceConnector.class;
        };
        client = factory.apply(intercepted(type, open(kind)), options);
        other = Locker.using(open(kind), options);
    }

    private Backend open(Kind kind) {
        return switch (kind) {
            case STORE -> new MemoryBackendProvider().open(new OpenRequest(BackendUri.parse(address), TIMEOUT, time));
            case LOG -> log.open();
            case SERVICE -> service.open();
        };
    }

    @SuppressWarnings("ReferenceEquality") // a proxy equals only itself
    private <T> T intercepted(Class<T> type, Object target) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (self, method, args) -> {
            if (method.getName().equals("equals")) {
                return self == args[0];
            }
            Callable<@Nullable Object> request = () -> method.invoke(target, args);
            Object result;
            try {
                result =
                        (REQUESTS.contains(method.getName()) ? interceptor : NONE).intercept(method.getName(), request);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
            if (result instanceof ServiceConnection) {
                return intercepted(ServiceConnection.class, result);
            }
            return result instanceof StoreSessions ? intercepted(StoreSessions.class, result) : result;
        }));
    }

    /** Starts a call on a thread of its own. */
    static <T> Future<T> start(Callable<T> call) {
        FutureTask<T> task = new FutureTask<>(call);
        Thread thread = new Thread(task);
        thread.setDaemon(true);
        thread.start();
        return task;
    }

    static void awaitBlocked(Thread caller) {
        Await.until(
                "the caller blocks",
                () -> caller.getState() == Thread.State.WAITING || caller.getState() == Thread.State.TIMED_WAITING);
    }

    /** Waits for a condition while the clock stands still. Timers that are already due still fire. */
    void awaitWithoutTime(String what, BooleanSupplier condition) {
        await(Duration.ZERO, what, condition);
    }

    /** Waits for a condition while the clock advances slowly, so that back-offs end. */
    void awaitWithTime(String what, BooleanSupplier condition) {
        await(Duration.ofMillis(5), what, condition);
    }

    private void await(Duration step, String what, BooleanSupplier condition) {
        Await.until(what, () -> {
            time.advance(step);
            return condition.getAsBoolean();
        });
    }

    /** Returns the result of a call that needs no time. */
    <T> T call(Callable<T> call) throws ExecutionException {
        Future<T> result = start(call);
        awaitWithoutTime("the call returns", result::isDone);
        return Await.get(result);
    }

    @Override
    public void close() {
        interceptor = NONE;
        Future<Boolean> closed = start(() -> {
            client.close();
            other.close();
            return true;
        });
        await(Duration.ofSeconds(1), "the clients close", closed::isDone);
        service.close();
    }
}
