package io.locker.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.AcquireOptions;
import io.locker.api.Hold;
import io.locker.api.MultiHold;
import io.locker.testkit.Await;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whoever sees that the program has ended the future of a multi-lock may take its locks at once. */
final class MultiLockCancelTest {
    private static final AcquireOptions AS_ACTOR = AcquireOptions.defaults().actor("worker");

    @ParameterizedTest
    @ValueSource(strings = {"memory:", "memory-log:"})
    void aCancelledActorDoesNotDeadlockWithItself(String address) throws Exception {
        assertFirstLockIsTakenAfter(address, future -> future.cancel(true));
    }

    @ParameterizedTest
    @ValueSource(strings = {"memory:", "memory-log:"})
    void anActorThatGaveUpDoesNotDeadlockWithItself(String address) throws Exception {
        assertFirstLockIsTakenAfter(address, future -> future.completeExceptionally(new TimeoutException()));
    }

    private static void assertFirstLockIsTakenAfter(String address, Consumer<CompletableFuture<?>> end)
            throws Exception {
        LockerOptions patient =
                LockerOptions.defaults().withLease(Duration.ofMinutes(5)).withRequestTimeout(Await.EVENTUALLY);
        String shared = address + UUID.randomUUID();
        try (Locker client = Locker.open(shared, patient);
                Locker other = Locker.open(shared, patient);
                Hold busy = other.lock("b").acquire()) {
            CompletableFuture<MultiHold> all = client.all("a", "b").acquireAsync(AS_ACTOR);
            Await.until(
                    "the multi-lock waits for b",
                    () -> !other.lock("b").inspect().waiters().isEmpty());
            CompletableFuture<Hold> instead = all.handle((hold, failure) -> acquire(client, "a"));

            end.accept(all);

            try (Hold first = Await.get(instead)) {
                assertThat(first.isValid()).isTrue();
                assertThat(busy.isValid()).isTrue();
            }
        }
    }

    private static Hold acquire(Locker client, String name) {
        try {
            return client.lock(name).acquire(AS_ACTOR.waitAtMost(Await.SOON));
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
