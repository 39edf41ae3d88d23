package io.locker.versioned;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.OutcomeUnknownException;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.internal.store.BulkWriteStore.Outcome;
import io.locker.internal.store.BulkWriteStore.Result;
import io.locker.internal.store.BulkWriteStore.Write;
import io.locker.spi.TimeSource;
import io.locker.spi.VersionedStore.Put;
import io.locker.testkit.Await;
import io.locker.testkit.ForwardingVersionedStore;
import io.locker.testsupport.versioned.MemoryVersionedServer;
import io.locker.testsupport.versioned.MemoryVersionedServer.Feature;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** When a late batch is given up. The store ignores timeouts, and responds when the test lets it. */
final class BatchWatchTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final CompletableFuture<Boolean> writesResume = new CompletableFuture<>();
    private final CompletableFuture<Boolean> readsResume = new CompletableFuture<>();
    private final AtomicInteger reads = new AtomicInteger();
    private final List<Duration> timeouts = new CopyOnWriteArrayList<>();
    private final BatchWatch watch = new BatchWatch(new HeldStore(), TimeSource.system());
    private final List<String> aborted = new CopyOnWriteArrayList<>();
    private volatile boolean canAbort;

    @AfterEach
    void resume() {
        writesResume.complete(true);
        readsResume.complete(true);
    }

    private List<Result> write(String key) {
        return watch.writeAll(List.of(Write.creation(new Put(key, null, "value", Set.of()), "empty", 1)), TIMEOUT);
    }

    @Test
    void batchesWaitWithOneReadWhileTheStoreRespondsToNothing() throws Exception {
        List<CompletableFuture<List<Result>>> batches = List.of("l1", "l2", "l3").stream()
                .map(key -> CompletableFuture.supplyAsync(() -> write(key), task -> DaemonThreads.start(key, task)))
                .toList();
        Await.until("the store is probed", () -> reads.get() > 0);
        Await.always(TIMEOUT.dividedBy(2), "all wait", () -> batches.stream().noneMatch(CompletableFuture::isDone));

        writesResume.complete(true);

        for (CompletableFuture<List<Result>> batch : batches) {
            assertThat(Await.get(batch)).extracting(Result::outcome).containsExactly(Outcome.WRITTEN);
        }
        assertThat(timeouts).containsOnly(TIMEOUT);
        assertThat(reads).hasValue(1);
    }

    @Test
    void aResponseWithoutAFlushDoesNotEndAPause() throws Exception {
        CompletableFuture<List<Result>> batch =
                CompletableFuture.supplyAsync(() -> write("l1"), task -> DaemonThreads.start("l1", task));
        Await.until("the store is probed", () -> reads.get() > 0);

        watch.writeAll(List.of(Write.replacement("l2", "1", "free").unflushed()), TIMEOUT);
        Await.always(TIMEOUT.dividedBy(2), "the batch waits", () -> !batch.isDone());

        writesResume.complete(true);
        assertThat(Await.get(batch)).extracting(Result::outcome).containsExactly(Outcome.WRITTEN);
    }

    @Test
    void aBatchIsGivenUpIfALaterReadHasAResponse() {
        readsResume.complete(true);

        assertThatThrownBy(() -> write("l1")).isInstanceOf(OutcomeUnknownException.class);
    }

    @Test
    void aBlockedBatchIsAbortedAndLaterOnesKeepTheirTimeForAPause() {
        canAbort = true;
        readsResume.complete(true);

        assertThatThrownBy(() -> write("l1")).isInstanceOf(OutcomeUnknownException.class);
        assertThatThrownBy(() -> write("l2")).isInstanceOf(OutcomeUnknownException.class);

        Await.until("both are sent and aborted", () -> timeouts.size() == 2 && aborted.size() == 2);
        assertThat(aborted).containsExactlyInAnyOrder("l1", "l2");
        assertThat(timeouts).containsOnly(TIMEOUT);
    }

    @Test
    void batchesGetLessTimeWhileABlockedOneOccupiesAConnection() {
        readsResume.complete(true);
        assertThatThrownBy(() -> write("l1")).isInstanceOf(OutcomeUnknownException.class);
        Await.until("the first batch is sent", () -> timeouts.size() == 1);

        Await.until("a further batch gets less time", () -> {
            assertThatThrownBy(() -> write("l2")).isInstanceOf(OutcomeUnknownException.class);
            return timeouts.stream().anyMatch(timeout -> timeout.compareTo(TIMEOUT.dividedBy(4)) < 0);
        });

        timeouts.clear();
        writesResume.complete(true);
        Await.until("a batch gets the whole time again", () -> {
            CompletableFuture.runAsync(() -> write("l3"), Runnable::run)
                    .exceptionally(lateOnASlowMachine -> null)
                    .join();
            return timeouts.contains(TIMEOUT);
        });
    }

    private final class HeldStore extends ForwardingVersionedStore {
        HeldStore() {
            super(new MemoryVersionedServer(TimeSource.system(), Feature.BULK_WRITES).connect(TimeSource.system()));
        }

        @Override
        public List<Result> writeAll(List<Write> writes, Duration timeout) {
            timeouts.add(timeout);
            if (writes.get(0).flush()) {
                writesResume.join();
            }
            return super.writeAll(writes, Await.EVENTUALLY);
        }

        @Override
        public boolean abort(List<Write> writes, Duration timeout) {
            aborted.add(writes.get(0).put().key());
            return canAbort;
        }

        @Override
        public Optional<Item> get(String key, Duration timeout) {
            reads.incrementAndGet();
            readsResume.join();
            return super.get(key, Await.EVENTUALLY);
        }
    }
}
