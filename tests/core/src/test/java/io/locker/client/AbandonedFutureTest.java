package io.locker.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.api.Hold;
import io.locker.testkit.Await;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** An acquire ends when the program ends its future. */
@SuppressWarnings("FutureReturnValueIgnored")
class AbandonedFutureTest {
    private final String address = "memory:" + UUID.randomUUID();

    @AutoClose
    private final Locker locker = Locker.open(address);

    @AutoClose
    private final Locker other = Locker.open(address);

    enum Way {
        CANCEL,
        FAIL,
        COMPLETE,
        OR_TIMEOUT,
        COMPLETE_ON_TIMEOUT,
        COMPLETE_ASYNC,
        OBTRUDE;

        void end(CompletableFuture<?> future) {
            switch (this) {
                case CANCEL -> future.cancel(false);
                case FAIL -> future.completeExceptionally(new IllegalStateException());
                case COMPLETE -> future.complete(null);
                case OR_TIMEOUT -> future.orTimeout(1, TimeUnit.MILLISECONDS);
                case COMPLETE_ON_TIMEOUT -> future.completeOnTimeout(null, 1, TimeUnit.MILLISECONDS);
                case COMPLETE_ASYNC -> future.completeAsync(() -> null);
                case OBTRUDE -> future.obtrudeValue(null);
            }
        }
    }

    private void assertLeavesQueue(String name, Consumer<Runnable> acquireAndEnd) throws InterruptedException {
        try (Hold busy = other.lock(name).acquire()) {
            acquireAndEnd.accept(() -> Await.until("the claim is queued", () -> waiters(name) == 1));

            Await.until(Await.SOON, "the claim is withdrawn", () -> waiters(name) == 0);
            assertThat(busy.isValid()).isTrue();
        }
    }

    private int waiters(String name) {
        return other.lock(name).inspect().waiters().size();
    }

    @ParameterizedTest
    @EnumSource
    void aSingleClaimLeavesTheQueue(Way way) throws Exception {
        assertLeavesQueue("a", awaitQueue -> {
            CompletableFuture<?> future = locker.lock("a").acquireAsync();
            awaitQueue.run();
            way.end(future);
        });
    }

    @ParameterizedTest
    @EnumSource
    void aMultiLockAlsoReleasesWhatItHasTaken(Way way) throws Exception {
        assertLeavesQueue("b", awaitQueue -> {
            CompletableFuture<?> future = locker.all("a", "b").acquireAsync();
            awaitQueue.run();
            way.end(future);
            Await.until(
                    Await.SOON,
                    "the first lock is free",
                    () -> other.lock("a").inspect().holders().isEmpty());
        });
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "OBTRUDE")
    void aHoldThatTheProgramHasReceivedStaysValid(Way way) throws Exception {
        CompletableFuture<Hold> future = locker.lock("a").acquireAsync();
        Hold hold = Await.get(future);

        way.end(future);

        assertThat(hold.isValid()).isTrue();
    }
}
