package io.locker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchRuntimeException;

import io.locker.api.BackendUnavailableException;
import io.locker.api.Hold;
import io.locker.api.OutcomeUnknownException;
import io.locker.memory.MemoryBackendProvider;
import io.locker.memory.VirtualTime;
import io.locker.spi.Backend;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.StoreBackend;
import java.lang.reflect.Proxy;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A store that denies requests as if for a moment, as Kubernetes does, is not reported as silent. */
final class DeniedCallTest {
    private final VirtualTime time = new VirtualTime();
    private volatile boolean denies;

    private StoreBackend store() {
        Backend memory = new MemoryBackendProvider()
                .open(new OpenRequest(BackendUri.parse("memory:"), Duration.ofSeconds(5), time));
        return (StoreBackend) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {StoreBackend.class}, (proxy, method, arguments) -> {
                    if (denies && method.getName().matches("compareAndSet|release")) {
                        time.advance(Duration.ofSeconds(6));
                        throw new BackendUnavailableException("The Role lacks a verb.", null);
                    }
                    return method.invoke(memory, arguments);
                });
    }

    @Test
    void aDeniedReleaseGivesTheReason() throws InterruptedException {
        try (Locker locker = Locker.using(
                store(),
                LockerOptions.defaults()
                        .withTime(time)
                        .withLease(Duration.ofHours(1))
                        .withRequestTimeout(Duration.ofSeconds(5))
                        .withHolder("me"))) {
            Hold hold = locker.lock("a").acquire();
            denies = true;

            RuntimeException failure = catchRuntimeException(hold::release);
            denies = false;
            time.advance(Duration.ofSeconds(10));

            assertThat(failure)
                    .isInstanceOf(OutcomeUnknownException.class)
                    .hasMessageStartingWith("The backend has not accepted the release;")
                    .hasMessageEndingWith("detail=The Role lacks a verb.");
        }
    }
}
