package io.locker.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.LockerOptions;
import io.locker.spi.StoreBackend;
import java.lang.reflect.Method;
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
}
