package io.locker.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.ClaimObserver;
import io.locker.api.Hold;
import io.locker.api.LockException;
import io.locker.api.MultiHold;
import io.locker.api.Release;
import io.locker.memory.MemoryBackendProvider;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.StoreBackend;
import io.locker.spi.StoreSessions;
import io.locker.spi.TimeSource;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

final class UnlimitedWaitTest {
    private static final Set<String> FAILING = Set.of("open", "read", "compareAndSet");
    private final BackendUnavailableException down = new BackendUnavailableException("The store is down.", null);

    private volatile @Nullable RuntimeException failure;
    private volatile boolean reachedOnOpen;

    @AutoClose
    private final Locker locker = Locker.using(
            failing(
                    StoreBackend.class,
                    new MemoryBackendProvider()
                            .open(new OpenRequest(
                                    BackendUri.parse("memory:" + UUID.randomUUID()),
                                    Duration.ofMinutes(1),
                                    TimeSource.system()))),
            LockerOptions.defaults());

    private <T> T failing(Class<T> type, Object inner) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (self, method, args) -> {
            if (method.getName().equals("wasReached")) {
                return reachedOnOpen;
            }
            RuntimeException current = failure;
            if (current != null && FAILING.contains(method.getName())) {
                throw current;
            }
            Object result = method.invoke(inner, args);
            return result instanceof StoreSessions ? failing(StoreSessions.class, result) : result;
        }));
    }

    @Test
    void failsOnABackendThatWasNeverReached() {
        failure = down;
        assertThatThrownBy(() -> locker.lock("a").acquire()).hasMessageContaining("is down");
    }

    @Test
    void doesNotRetryAPermanentFailure() throws Exception {
        locker.lock("a").acquire().close();
        failure = BackendUnavailableException.lasting("The password is wrong.", null);
        assertThatThrownBy(() -> locker.lock("a").acquire()).hasMessageContaining("password");
    }

    @Test
    void retriesATransientFailureAndReportsItToObservers() throws Exception {
        locker.lock("a").acquire().close();

        assertOutlastsAnOutage();
    }

    @Test
    void outlastsAnOutageIfOnlyTheOpeningReachedTheBackend() throws Exception {
        reachedOnOpen = true;

        assertOutlastsAnOutage();
    }

    @Test
    void outlastsAnOutageIfOnlyAReadReachedTheBackend() throws Exception {
        assertThat(locker.lock("a").inspect().isFree()).isTrue();

        assertOutlastsAnOutage();
    }

    private void assertOutlastsAnOutage() throws Exception {
        CompletableFuture<LockException> retried = new CompletableFuture<>();
        locker.addObserver((name, mode) -> new ClaimObserver() {
            @Override
            public void retrying(LockException cause) {
                failure = null;
                retried.complete(cause);
            }
        });
        failure = down;
        assertThat(locker.semaphore("s", 2).acquire(1).release()).isEqualTo(Release.RELEASED);
        assertThat(retried.get()).hasMessageContaining("is down");
    }

    @Test
    void aMultiLockStartsOverIfItLosesALockWhileWaiting() throws Exception {
        Hold blocker = locker.lock("b").update().acquire();
        CompletableFuture<Boolean> awaited = new CompletableFuture<>();
        blocker.onContended(() -> awaited.complete(true));
        FutureTask<MultiHold> both = new FutureTask<>(locker.all("a", "b")::acquire);
        new Thread(both).start();
        awaited.get();
        locker.lock("a").breakHolds("stuck");
        blocker.close();
        try (MultiHold holds = both.get()) {
            assertThat(holds.isValid()).isTrue();
        }
    }
}
