package io.locker.driver;

import static io.locker.driver.ObservedStore.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.AcquireOptions;
import io.locker.api.Hold;
import io.locker.memory.VirtualTime;
import io.locker.spi.StoreBackend;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What many locks and many leases cost a client of a store. */
@Tag("ci")
class ManyLocksTest {
    private static final LockerOptions OPTIONS = LockerOptions.defaults().withLease(Duration.ofDays(1));

    @Test
    void aThousandWaitsCostFewRequestsAndStillDetectADeadHolder() throws InterruptedException {
        ObservedStore store = new ObservedStore(TimeSource.system());
        StoreBackend holdersConnection = ObservedStore.open(store.address, TimeSource.system());
        try (Locker holder = Locker.using(holdersConnection, OPTIONS.withRequestTimeout(Duration.ofMillis(100)));
                Locker waiter = Locker.using(store.backend(), OPTIONS)) {
            List<Hold> holds = acquire(holder, 1_000);
            List<CompletableFuture<Hold>> waits = holds.stream()
                    .map(hold -> waiter.lock(hold.name().value()).acquireAsync())
                    .toList();
            await(() -> store.calls("post") >= holds.size());
            long start = System.nanoTime();
            int before = polls(store);

            await(() -> polls(store) >= before + 15 && System.nanoTime() - start > 3e9);

            assertThat((polls(store) - before) * 1e9 / (System.nanoTime() - start))
                    .isLessThan(50);
            holdersConnection.close();
            await(() -> waits.stream().allMatch(CompletableFuture::isDone));
            waits.forEach(wait -> wait.join().close());
        }
    }

    private static int polls(ObservedStore store) {
        return store.calls("read") + store.calls("readAll") + store.calls("bury");
    }

    @Test
    void closeReleasesEveryLockEvenIfThatTakesManyRequestTimeouts() throws InterruptedException {
        VirtualTime time = new VirtualTime();
        ObservedStore store = new ObservedStore(time);
        try (Locker locker = Locker.using(store.backend(), OPTIONS.withTime(time))) {
            assertThat(acquire(locker, 50)).allMatch(Hold::isValid);
            store.beforeCall = method -> {
                if (method.equals("release")) {
                    time.advance(Duration.ofMillis(300));
                }
            };
        }

        assertThat(ObservedStore.open(store.address, time).names("", "", 100)).isEmpty();
    }

    @Test
    void theSessionsOfLeasesThatAreNoLongerInUseAreClosed() throws InterruptedException {
        VirtualTime time = new VirtualTime();
        ObservedStore store = new ObservedStore(time);
        try (Locker locker = Locker.using(store.backend(), OPTIONS.withTime(time));
                Hold hold = locker.lock("held").acquire(leaseOfDays(100))) {
            for (int days = 10; days < 50; days++) {
                locker.lock("job").acquire(leaseOfDays(days)).close();
            }

            await(() -> {
                time.advance(Duration.ofSeconds(10));
                return store.calls("close") == 40;
            });

            assertThat(hold.isValid()).isTrue();
            locker.lock("job").acquire(leaseOfDays(10)).close();
        }
    }

    private static AcquireOptions leaseOfDays(int days) {
        return AcquireOptions.defaults().lease(Duration.ofDays(days));
    }

    private static List<Hold> acquire(Locker locker, int count) throws InterruptedException {
        List<Hold> holds = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            holds.add(locker.lock("job/" + i).acquire());
        }
        return holds;
    }
}
