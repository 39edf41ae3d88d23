package io.locker.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.locker.api.LockName;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.internal.store.BatchingStore;
import io.locker.internal.store.BatchingStore.Outcome;
import io.locker.internal.store.BatchingStore.Write;
import io.locker.spi.LockRecord;
import io.locker.spi.StoreBackend;
import io.locker.spi.Swap;
import io.locker.spi.Swap.Taken;
import io.locker.spi.SwapResult;
import io.locker.spi.UncontendedRelease;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A batch has the same results as its single writes. */
abstract class StoreBatchTests extends StoreContractPart {
    private static final Taken EMPTY_INBOX = new Taken(List.of(), true);
    private static final AtomicInteger TESTS = new AtomicInteger();

    /**
     * A batch may leave out a name that is being written elsewhere, and on PostgreSQL even in another schema. So tests
     * that run at the same time must not share a name.
     */
    private final String prefix = "rows/" + TESTS.incrementAndGet() + "/ä";

    @BeforeEach
    void requireBatches() {
        assumeTrue(store() instanceof BatchingStore batching && batching.maxBatch() > 1, "The store has no batches.");
    }

    private LockName row(int number) {
        return new LockName(prefix + number);
    }

    private static Write take(LockName name, String document) {
        return new Write(new Swap(name, 0, document, EMPTY_INBOX, Set.of()), null);
    }

    private static Write release(LockName name, long revision) {
        UncontendedRelease release = new UncontendedRelease(name, revision, "session", "hold");
        return new Write(release.swap(), release);
    }

    /** Sends a batch that must leave out no write. */
    private List<SwapResult> together(List<Write> writes) {
        List<Outcome> outcomes = ((BatchingStore) store()).writeAll(writes);
        assertThat(outcomes).hasSameSizeAs(writes).allMatch(outcome -> outcome.result() != null);
        return outcomes.stream()
                .map(outcome -> Objects.requireNonNull(outcome.result()))
                .toList();
    }

    /** Sends a batch, and then the writes that it has left out, as a client does. */
    private static List<SwapResult> togetherOrAlone(StoreBackend store, List<Write> writes) {
        List<Outcome> outcomes = ((BatchingStore) store).writeAll(writes);
        assertThat(outcomes).hasSameSizeAs(writes).allMatch(outcome -> outcome.failure() == null);
        List<SwapResult> results = new ArrayList<>();
        for (int i = 0; i < writes.size(); i++) {
            SwapResult result = outcomes.get(i).result();
            results.add(result == null ? store.compareAndSet(writes.get(i).swap()) : result);
        }
        return results;
    }

    /** A store may leave out the first write of a name, as MySQL does while the name's stripe has no row. */
    @Test
    void theLargestBatchTakesAndReleasesFreeLocks() {
        takeAndReleaseLargestBatch(writes -> togetherOrAlone(store(), writes));
        takeAndReleaseLargestBatch(this::together);
    }

    private void takeAndReleaseLargestBatch(Function<List<Write>, List<SwapResult>> sender) {
        int size = ((BatchingStore) store()).maxBatch();
        List<SwapResult> taken = sender.apply(IntStream.range(0, size)
                .mapToObj(i -> take(row(i), "hold " + i))
                .toList());

        assertThat(taken).allMatch(SwapResult::applied);
        StoreBackend other = anotherClient();
        for (int i : List.of(0, size / 2, size - 1)) {
            LockRecord stored = other.read(row(i));
            assertThat(stored.document())
                    .isEqualTo("hold " + i)
                    .isEqualTo(taken.get(i).record().document());
            assertThat(stored.revision()).isEqualTo(taken.get(i).record().revision());
        }

        List<SwapResult> released = sender.apply(IntStream.range(0, size)
                .mapToObj(i -> release(row(i), taken.get(i).record().revision()))
                .toList());

        assertThat(released)
                .allMatch(result -> result.applied() && result.record().isEmpty());
        assertThat(other.names("", "", 1)).isEmpty();
        assertThat(write(store(), row(0), "next").revision())
                .isGreaterThan(taken.getFirst().record().revision());
        clear(store(), row(0));
    }

    @Test
    void aRefusedTakeHasItsRecordAndStopsNoOther() {
        StoreBackend other = anotherClient();
        write(store(), row(0), "earlier");
        clear(store(), row(0));
        write(other, row(3), "earlier");
        clear(other, row(3));
        long held = write(other, row(1), "other").revision();
        other.post(row(2), List.of("request"), Set.of());

        List<SwapResult> results = together(
                IntStream.range(0, 4).mapToObj(i -> take(row(i), "own")).toList());

        assertThat(results).extracting(SwapResult::applied).containsExactly(true, false, false, true);
        assertThat(results.get(1).record().document()).isEqualTo("other");
        assertThat(results.get(1).record().revision()).isEqualTo(held);
        assertThat(requests(results.get(2).record())).containsExactly("request");
        assertThat(other.readAll(List.of(row(0), row(1), row(2), row(3))))
                .extracting(LockRecord::document)
                .containsExactly("own", "other", null, "own");
    }

    @Test
    void aBatchReleasesOnlyExpectedRevisionsAndLeavesInboxes() {
        List<Write> releases = IntStream.range(0, 3)
                .mapToObj(i -> release(row(i), write(store(), row(i), "own").revision()))
                .toList();
        StoreBackend other = anotherClient();
        write(other, row(0), "other");
        other.post(row(1), List.of("request"), Set.of());

        List<SwapResult> results = togetherOrAlone(store(), releases);

        assertThat(results).extracting(SwapResult::applied).containsExactly(false, true, true);
        assertThat(results.getFirst().record().document()).isEqualTo("other");
        assertThat(requests(results.get(1).record())).containsExactly("request");
        assertThat(other.readAll(List.of(row(0), row(1), row(2))))
                .extracting(LockRecord::document)
                .containsExactly("other", null, null);
    }

    @Test
    void writesOfAllKindsMayShareABatch() {
        long[] revisions = IntStream.range(0, 3)
                .mapToLong(i -> write(store(), row(i), "old").revision())
                .toArray();
        String request = store().post(row(1), List.of("one", "two"), Set.of())
                .inbox()
                .getFirst()
                .id();
        String large = "x".repeat(Math.min(100_000, store().capabilities().maxDocument()));
        Swap handOver = new Swap(row(1), revisions[1], "next", Taken.of(List.of(request)), Set.of("absent"));
        Swap change = new Swap(row(2), revisions[2], "changed", Taken.NOTHING, Set.of());

        List<SwapResult> results = togetherOrAlone(
                store(),
                List.of(
                        release(row(0), revisions[0]),
                        new Write(handOver, null),
                        new Write(change, null),
                        take(row(3), large),
                        take(row(4), "new")));

        assertThat(results).allMatch(SwapResult::applied);
        assertThat(requests(results.get(1).record())).containsExactly("two");
        List<LockRecord> stored = anotherClient().readAll(List.of(row(0), row(1), row(2), row(3), row(4)));
        assertThat(stored).extracting(LockRecord::document).containsExactly(null, "next", "changed", large, "new");
        assertThat(results.stream().map(result -> result.record().revision()))
                .containsExactlyElementsOf(
                        stored.stream().map(LockRecord::revision).toList());
    }

    @Test
    void racingBatchesInOppositeOrdersTakeEachLockOnce() {
        int size = Math.min(40, ((BatchingStore) store()).maxBatch());
        StoreBackend other = anotherClient();
        List<Write> upwards =
                IntStream.range(0, size).mapToObj(i -> take(row(i), "up")).toList();
        List<Write> downwards = IntStream.range(0, size)
                .mapToObj(i -> take(row(size - 1 - i), "down"))
                .toList();

        CompletableFuture<List<SwapResult>> rival = CompletableFuture.supplyAsync(
                () -> togetherOrAlone(other, downwards), task -> DaemonThreads.start("rival", task));
        List<SwapResult> up = togetherOrAlone(store(), upwards);
        List<SwapResult> down = rival.join();

        for (int i = 0; i < size; i++) {
            SwapResult opposite = down.get(size - 1 - i);
            assertThat(opposite.applied()).isNotEqualTo(up.get(i).applied());
            assertThat(opposite.record().document())
                    .isEqualTo(up.get(i).record().document());
        }
    }
}
