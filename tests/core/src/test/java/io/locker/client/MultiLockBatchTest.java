package io.locker.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.MultiHold;
import io.locker.api.Release;
import io.locker.internal.store.BatchingStore;
import io.locker.memory.MemoryBackendProvider;
import io.locker.spi.Backend;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.StoreBackend;
import io.locker.spi.TimeSource;
import io.locker.testkit.Await;
import java.lang.reflect.Proxy;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** What a multi-lock does when a store fails a whole batch. */
final class MultiLockBatchTest {
    private final AtomicInteger refusals = new AtomicInteger();

    private StoreBackend storeThatRefusesBatches() {
        BackendUri address = BackendUri.parse("memory:" + UUID.randomUUID());
        Backend store =
                new MemoryBackendProvider().open(new OpenRequest(address, Await.EVENTUALLY, TimeSource.system()));
        Class<?>[] types = {StoreBackend.class, BatchingStore.class};
        return (StoreBackend) Proxy.newProxyInstance(getClass().getClassLoader(), types, (self, method, args) -> {
            if (method.getName().equals("writeAll")) {
                refusals.incrementAndGet();
                throw new BackendUnavailableException("One row of the batch is locked.", null);
            }
            return method.invoke(store, args);
        });
    }

    @Test
    void theWritesOfARefusedBatchAreSentAlone() {
        LockerOptions patient = LockerOptions.defaults().withRequestTimeout(Await.EVENTUALLY);
        try (Locker client = Locker.using(storeThatRefusesBatches(), patient)) {
            MultiHold hold = client.all("a", "b", "c", "d").tryAcquire().orElseThrow();

            assertThat(hold.release()).isEqualTo(Release.RELEASED);
            assertThat(client.names("", "", 1)).isEmpty();
            assertThat(refusals).hasValue(2);
        }
    }
}
