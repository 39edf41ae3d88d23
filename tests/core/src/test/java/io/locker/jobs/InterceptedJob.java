package io.locker.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.DistributedJob;
import io.locker.memory.MemoryBackendProvider;
import io.locker.memory.VirtualTime;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.StoreBackend;
import io.locker.spi.Swap;
import io.locker.spi.SwapResult;
import io.locker.testkit.Await;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** A job with a name of its own and two clients, on virtual time. A test can step into a swap of the first client. */
final class InterceptedJob implements AutoCloseable {
    final String name = "job-" + UUID.randomUUID();
    final VirtualTime time = new VirtualTime();
    private final Map<String, Interceptor> interceptors = new ConcurrentHashMap<>();
    final Locker client = connect(intercepted(open()), "first");
    final Locker otherClient = connect(open(), "other");
    final DistributedJob job = client.job(name);
    final DistributedJob other = otherClient.job(name);

    /** Takes the place of a swap, which it may send at any time. */
    interface Interceptor {
        SwapResult intercept(Supplier<SwapResult> swap) throws InterruptedException;
    }

    /** Intercepts the next swap of the record with the given suffix. */
    void atNextSwapOf(String suffix, Interceptor interceptor) {
        interceptors.put(name + suffix, interceptor);
    }

    private StoreBackend open() {
        return (StoreBackend)
                new MemoryBackendProvider().open(new OpenRequest(BackendUri.parse("memory:" + name), Await.SOON, time));
    }

    private Locker connect(StoreBackend store, String holder) {
        return Locker.using(
                store,
                LockerOptions.defaults()
                        .withTime(time)
                        .withLease(Duration.ofDays(999))
                        .withRequestTimeout(Await.SOON)
                        .withHolder(holder));
    }

    private StoreBackend intercepted(StoreBackend store) {
        return (StoreBackend) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {StoreBackend.class}, (self, method, arguments) -> {
                    if (arguments != null && arguments[0] instanceof Swap swap) {
                        Interceptor interceptor =
                                interceptors.remove(swap.name().value());
                        if (interceptor != null) {
                            return interceptor.intercept(() -> store.compareAndSet(swap));
                        }
                    }
                    return method.invoke(store, arguments);
                });
    }

    @Override
    public void close() {
        client.close();
        otherClient.close();
        assertThat(interceptors.keySet()).as("records whose swap was not sent").isEmpty();
    }
}
