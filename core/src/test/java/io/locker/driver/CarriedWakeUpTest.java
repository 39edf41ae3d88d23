package io.locker.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.Hold;
import io.locker.api.LockName;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.memory.VirtualTime;
import io.locker.spi.LockRecord;
import io.locker.spi.StoreSessions.WakeListener;
import io.locker.spi.TimeSource;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A wake-up that carries a record may come from the timer's thread, which also serves all heartbeats. */
final class CarriedWakeUpTest {
    private static final LockName NAME = new LockName("a");
    private static final String STALLED = "stalled";

    private final VirtualTime time = new VirtualTime();
    private final ObservedStore store = new ObservedStore(time);
    private final CompletableFuture<Boolean> hasStalled = new CompletableFuture<>();
    private final CompletableFuture<Boolean> mayResume = new CompletableFuture<>();

    /** A driver reads the clock under its mutex, so this clock makes one thread keep that. */
    private final TimeSource stalling = (TimeSource) Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {TimeSource.class}, (self, method, arguments) -> {
                if (Thread.currentThread().getName().equals(STALLED)) {
                    hasStalled.complete(true);
                    mayResume.join();
                }
                return method.invoke(time, arguments);
            });

    @Test
    void itDoesNotWaitForTheDriversMutex() throws Exception {
        LockerOptions options =
                LockerOptions.defaults().withLease(Duration.ofDays(2)).withKeptLocks(false);
        try (Locker other = Locker.open(store.address, options.withTime(time));
                Locker locker = Locker.using(store.backend(), options.withTime(stalling))) {
            Hold blocker = other.lock(NAME.value()).acquire();
            CompletableFuture<Hold> waiter = locker.lock(NAME.value()).acquireAsync();
            ObservedStore.await(() -> store.calls("post") > 0 && !store.listeners.isEmpty());
            WakeListener listener = store.listeners.get(0);
            LockRecord record = store.delegate.read(NAME);
            DaemonThreads.start(STALLED, () -> listener.wake(NAME));
            ObservedStore.await(hasStalled::isDone);

            try {
                assertThat(CompletableFuture.runAsync(
                                () -> listener.wake(NAME, record, true), task -> DaemonThreads.start("timer", task)))
                        .succeedsWithin(Duration.ofSeconds(30));
            } finally {
                mayResume.complete(true);
            }

            blocker.close();
            ObservedStore.await(() -> {
                time.advance(Duration.ofSeconds(1));
                return waiter.isDone();
            });
            assertThat(waiter.join().isValid()).isTrue();
        }
    }
}
