package io.locker.examples;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.DistributedLock;
import io.locker.api.Hold;
import io.locker.api.MergeBatch;
import io.locker.api.MergeOptions;
import io.locker.api.MergePoint;
import io.locker.api.TextCodec;
import io.locker.testkit.Await;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class MergedTotalTest {
    private final MemoryTestStore testStore = new MemoryTestStore();
    private final MergedTotal total = new MergedTotal();

    @AfterEach
    void close() {
        testStore.close();
    }

    /** Submits 100, and then 5 and -1 while the lock is held, so that those two share a batch. */
    private void submitWithABadAmount(Consumer<MergeBatch<Integer, String>> worker) throws Exception {
        TextCodec<Integer> number = TextCodec.of(String::valueOf, Integer::valueOf);
        TextCodec<String> text = TextCodec.of(value -> value, value -> value);
        MergePoint<Integer, String> point =
                testStore.client().mergePoint("total", MergeOptions.of(number, text), worker::accept);
        DistributedLock lock = testStore.client().lock("total");
        Hold hold = lock.acquire();
        CompletableFuture<String> first = point.submitAsync(100);
        Await.until("the first operation waits", () -> !lock.inspect().waiters().isEmpty());
        CompletableFuture<String> good = point.submitAsync(5);
        CompletableFuture<String> bad = point.submitAsync(-1);
        hold.close();

        assertThat(Await.get(first)).isEqualTo("added");
        assertThat(Await.get(good)).isEqualTo("added");
        Await.until("the bad operation fails", bad::isCompletedExceptionally);
    }

    @Test
    void theWrongWorkerAddsAnAmountTwice() throws Exception {
        submitWithABadAmount(total::addOneByOne);

        assertThat(total.total()).isGreaterThan(105);
    }

    @Test
    void theRightWorkerAddsEachAmountOnce() throws Exception {
        submitWithABadAmount(total::addAllOrNothing);

        assertThat(total.total()).isEqualTo(105);
    }
}
