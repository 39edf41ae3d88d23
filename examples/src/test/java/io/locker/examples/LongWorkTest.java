package io.locker.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.DistributedLock;
import io.locker.api.Hold;
import io.locker.api.LockLostException;
import io.locker.api.Loss;
import io.locker.memory.VirtualTime;
import io.locker.testkit.Await;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LongWorkTest {
    private final MemoryTestStore testStore = new MemoryTestStore();
    private final Locker mine = testStore.client();
    private final DistributedLock lock = mine.lock("work");
    private final DistributedLock another = testStore.client().lock("work");

    @AfterEach
    void close() {
        testStore.close();
    }

    @Test
    void allStepsAreDoneUnderOneHold() throws Exception {
        AtomicInteger done = new AtomicInteger();
        LongWork.inSteps(lock, List.of(done::incrementAndGet, done::incrementAndGet));
        assertThat(done).hasValue(2);
    }

    @Test
    void noStepIsDoneAfterTheLoss() {
        AtomicInteger done = new AtomicInteger();
        assertThatThrownBy(() -> LongWork.inSteps(lock, List.of(mine::close, done::incrementAndGet)))
                .isInstanceOf(LockLostException.class)
                .hasMessageContaining("reason=CLOSED");
        assertThat(done).hasValue(0);
    }

    @Test
    void workInStepsFailsIfTheLockIsLost() {
        assertThatThrownBy(() -> LongWork.inSteps(lock, List.of(mine::close))).isInstanceOf(LockLostException.class);
    }

    @Test
    void maxHoldEndsAHoldAndTheLeaseDoesNot() throws Exception {
        VirtualTime time = new VirtualTime();
        LockerOptions options =
                LockerOptions.defaults().withLease(Duration.ofHours(1)).withTime(time);
        try (Locker locker = Locker.open("memory:", options);
                Hold leased = LongWork.limitedByLease(locker.lock("leased"));
                Hold limited = LongWork.limitedByMaxHold(locker.lock("limited"))) {
            for (int step = 0; step < 36; step++) {
                time.advance(Duration.ofSeconds(10));
                Await.until("the lease is renewed", () -> leased.remaining().toMinutes() >= 4);
            }

            assertThat(leased.isValid()).isTrue();
            assertThat(limited.isValid()).isFalse();
        }
    }

    @Test
    void othersSeeThePurpose() throws Exception {
        try (Hold hold = LongWork.withTimes(lock)) {
            assertThat(another.inspect().holders().get(0).purpose()).isEqualTo("nightly import");
            assertThat(hold.remaining()).isLessThanOrEqualTo(Duration.ofSeconds(10));
        }
    }

    @Test
    void theHolderIsNotifiedOfALossAndOfWaiters() throws Exception {
        AtomicBoolean stop = new AtomicBoolean();
        AtomicBoolean hurry = new AtomicBoolean();
        Hold hold = lock.acquire();
        LongWork.listen(hold, stop, hurry);
        CompletableFuture<Hold> waiting = another.acquireAsync();
        Await.until("the holder hears of the one who waits", hurry::get);
        assertThat(stop).isFalse();
        another.breakHolds("the test says so");
        assertThat(Await.get(hold.lost()).reason()).isEqualTo(Loss.Reason.BROKEN);
        Await.until("the holder is told to stop", stop::get);
        Await.get(waiting).close();
    }
}
