package io.locker.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.LIST;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.MultiHold;
import io.locker.memory.MemoryBackendProvider;
import io.locker.spi.Backend;
import io.locker.spi.BackendProvider;
import io.locker.spi.BackendUri;
import io.locker.spi.StoreBackend;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LocksEndpointTest {
    private final LockerOptions options = LockerOptions.defaults();
    private final String address = "memory:" + UUID.randomUUID();
    private final List<String> calls = new ArrayList<>();

    @Test
    void aPageOfLocksIsReadInOneBatch() throws InterruptedException {
        String[] names = IntStream.range(0, 50).mapToObj(id -> "a/" + id).toArray(String[]::new);
        try (Locker holder = Locker.open(address);
                Locker reader = Locker.using(recordingStore(), options);
                MultiHold held = holder.all(names).acquire()) {
            Object locks = new LocksEndpoint(reader).locks(null, null).get("locks");

            assertThat(locks).asInstanceOf(LIST).hasSameSizeAs(held.holds());
            assertThat(calls).filteredOn(call -> call.startsWith("read")).containsExactly("readAll");
        }
    }

    /** Records the calls of this thread, and not those of the clean-up that an inspection starts. */
    private StoreBackend recordingStore() {
        Thread caller = Thread.currentThread();
        Backend store = new MemoryBackendProvider()
                .open(new BackendProvider.OpenRequest(
                        BackendUri.parse(address), options.requestTimeout(), options.time()));
        return (StoreBackend) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {StoreBackend.class}, (proxy, method, arguments) -> {
                    if (Thread.currentThread().equals(caller)) {
                        calls.add(method.getName());
                    }
                    return method.invoke(store, arguments);
                });
    }
}
