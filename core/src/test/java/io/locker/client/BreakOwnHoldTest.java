package io.locker.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.DistributedLock;
import io.locker.api.Hold;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

final class BreakOwnHoldTest {
    @Test
    void theHoldIsLostWhicheverThreadTalksToTheStore() throws Exception {
        AtomicBoolean over = new AtomicBoolean();
        LockerOptions patient =
                LockerOptions.defaults().withLease(Duration.ofHours(1)).withRequestTimeout(Duration.ofMinutes(5));
        try (Locker locker = Locker.open("memory:", patient.withKeptLocks(false))) {
            DistributedLock lock = locker.lock("orders");
            CompletableFuture<Void> other = CompletableFuture.runAsync(() -> {
                while (!over.get()) {
                    lock.tryAcquire().ifPresent(Hold::close);
                }
            });
            try {
                for (int round = 0; round < 500; round++) {
                    Hold hold = lock.acquire();
                    lock.breakHolds("test");
                    assertThat(hold.isValid()).as("round %d", round).isFalse();
                }
            } finally {
                over.set(true);
                other.join();
            }
        }
    }
}
