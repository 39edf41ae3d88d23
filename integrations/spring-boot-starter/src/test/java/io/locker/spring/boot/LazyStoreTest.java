package io.locker.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.LockerOptions;
import io.locker.api.LockName;
import io.locker.internal.store.BatchingStore.Outcome;
import io.locker.internal.store.BatchingStore.Write;
import io.locker.memory.MemoryBackendProvider;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.StoreBackend;
import io.locker.spi.Swap;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LazyStoreTest {
    /** The compiler does not notice a new default method, which would hide the real store's. */
    @Test
    void noDefaultMethodOfTheStoreIsInherited() {
        StoreBackend store = new LazyStore(
                null,
                () -> {
                    throw new AssertionError();
                },
                LockerOptions.defaults(),
                () -> false);

        assertThat(Stream.of(store, store.sessions())
                        .flatMap(each -> Stream.of(each.getClass().getMethods()))
                        .filter(Method::isDefault)
                        .map(Method::getName))
                .containsExactly("recoversFromOutages");
    }

    @Test
    void theBatchesOfAStoreAreOfferedOnceItIsOpen() {
        LockerOptions options = LockerOptions.defaults();
        OpenRequest request = new OpenRequest(BackendUri.parse("memory:"), options.requestTimeout(), options.time());
        try (LazyStore store = new LazyStore(
                null, () -> (StoreBackend) new MemoryBackendProvider().open(request), options, () -> false)) {
            assertThat(store.maxBatch()).isOne();

            List<Outcome> outcomes = store.writeAll(Stream.of("a", "b")
                    .map(name -> new Swap(new LockName(name), 0, "document", Swap.Taken.NOTHING, Set.of()))
                    .map(swap -> new Write(swap, null))
                    .toList());

            assertThat(outcomes).hasSize(2).doesNotContain(Outcome.LEFT_OUT);
            assertThat(store.maxBatch()).isGreaterThan(1);
        }
    }
}
