package io.locker.driver;

import io.locker.memory.MemoryBackendProvider;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.StoreBackend;
import io.locker.spi.StoreSessions;
import io.locker.spi.StoreSessions.WakeListener;
import io.locker.spi.TimeSource;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** A store in memory that counts and intercepts its calls by method name, and that a test can empty. */
final class ObservedStore {
    private final Map<String, Integer> calls = new ConcurrentHashMap<>();
    private final TimeSource time;
    final String address = "memory:" + UUID.randomUUID();
    volatile StoreBackend delegate;
    volatile Consumer<String> beforeCall = method -> {};

    /** The listeners for wake-ups that the client has passed to the store. */
    final List<WakeListener> listeners = new CopyOnWriteArrayList<>();

    ObservedStore(TimeSource time) {
        this.time = time;
        delegate = open(address, time);
    }

    static StoreBackend open(String address, TimeSource time) {
        return (StoreBackend) new MemoryBackendProvider()
                .open(new OpenRequest(BackendUri.parse(address), Duration.ofSeconds(5), time));
    }

    void restartEmpty() {
        delegate = open("memory:" + UUID.randomUUID(), time);
    }

    StoreBackend backend() {
        return observe(StoreBackend.class, () -> delegate);
    }

    int calls(String method) {
        return calls.getOrDefault(method, 0);
    }

    private <T> T observe(Class<T> type, Supplier<T> target) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    if (method.getName().equals("sessions")) {
                        return observe(StoreSessions.class, () -> delegate.sessions());
                    }
                    calls.merge(method.getName(), 1, Integer::sum);
                    Stream.ofNullable(arguments)
                            .flatMap(Stream::of)
                            .filter(WakeListener.class::isInstance)
                            .forEach(listener -> listeners.add((WakeListener) listener));
                    beforeCall.accept(method.getName());
                    try {
                        return method.invoke(target.get(), arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                }));
    }

    static void await(BooleanSupplier condition) {
        for (int checks = 0; !condition.getAsBoolean(); checks++) {
            if (checks == 6_000) {
                throw new AssertionError("The condition did not become true.");
            }
            LockSupport.parkNanos(10_000_000);
        }
    }
}
