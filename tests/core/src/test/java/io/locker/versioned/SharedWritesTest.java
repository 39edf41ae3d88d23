package io.locker.versioned;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.OutcomeUnknownException;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.internal.store.BulkWriteStore.Outcome;
import io.locker.internal.store.BulkWriteStore.Write;
import io.locker.spi.TimeSource;
import io.locker.spi.VersionedStore.Put;
import io.locker.testkit.Await;
import io.locker.testkit.ForwardingVersionedStore;
import io.locker.testsupport.versioned.MemoryVersionedServer;
import io.locker.testsupport.versioned.MemoryVersionedServer.Feature;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What the callers of a batch get. The threads decide which writes meet, so each test repeats until some have. */
final class SharedWritesTest {
    private static final Duration TIMEOUT = Duration.ofHours(1);
    private static final int CALLERS = 12;

    private final MemoryVersionedServer server = new MemoryVersionedServer(TimeSource.system(), Feature.BULK_WRITES);
    private final ThreadClock clock = new ThreadClock();
    private final SharedWrites shared = new SharedWrites(new SlowStore(), new Timing(clock, TIMEOUT, true));
    private final AtomicInteger keys = new AtomicInteger();

    /** The batches of several writes. */
    private final Queue<List<Write>> batches = new ConcurrentLinkedQueue<>();

    /** The keys of the batches' last writes, which the store does not apply. */
    private final Set<String> leftOut = ConcurrentHashMap.newKeySet();

    private volatile Outcome outcomeOfLast = Outcome.SKIPPED;
    private volatile Duration writeTime = Duration.ZERO;

    /** How far the writes of a batch get before its response is lost; null if it arrives. */
    private volatile @Nullable Progress unanswered;

    enum Progress {
        NOTHING,
        PLACEHOLDER,
        VALUE,
        REPLACED_BY_A_RIVAL
    }

    @Test
    void aSkippedWriteIsSentAgain() {
        Map<String, Outcome> outcomes = writeUntilSomeShare("value");

        assertThat(outcomes.values()).containsOnly(Outcome.WRITTEN);
        assertThat(server.items()).containsOnlyKeys(outcomes.keySet());
    }

    @Test
    void anUnknownOutcomeConcernsOnlyItsOwnCallerAndIsNotSentAgain() {
        outcomeOfLast = Outcome.UNKNOWN;

        Map<String, Outcome> outcomes = writeUntilSomeShare("value");

        outcomes.forEach((key, outcome) -> {
            assertThat(outcome).isEqualTo(leftOut.contains(key) ? Outcome.UNKNOWN : Outcome.WRITTEN);
            assertThat(server.items().containsKey(key)).isEqualTo(outcome == Outcome.WRITTEN);
        });
    }

    @ParameterizedTest
    @EnumSource
    void eachCallerOfAnUnansweredBatchSettlesItsOwnWrite(Progress progress) {
        unanswered = progress;

        Map<String, Outcome> outcomes = writeUntilSomeShare("value");

        batches.stream().flatMap(List::stream).map(write -> write.put().key()).forEach(key -> {
            String found = outcomes.get(key) + " "
                    + (server.items().containsKey(key) ? server.items().get(key).value() : "absent");
            assertThat(found)
                    .isEqualTo(
                            switch (progress) {
                                case NOTHING, VALUE -> "WRITTEN value";
                                case PLACEHOLDER -> "SKIPPED absent";
                                case REPLACED_BY_A_RIVAL -> "UNKNOWN rival";
                            });
        });
    }

    @Test
    void aRepeatedWriteThatStopsAtItsOwnPlaceholderHasAKnownOutcome() {
        Put floor = new Put(Keys.FLOOR, null, new ValueHeader(2, 0).encode(), Set.of());
        assertThat(server.connect(TimeSource.system()).put(floor, TIMEOUT)).isPresent();
        unanswered = Progress.NOTHING;

        assertThat(writeUntilSomeShare("value").values()).containsOnly(Outcome.PLACEHOLDER);
    }

    @Test
    void largeValuesMakeSmallBatches() {
        Map<String, Outcome> outcomes = writeUntilSomeShare("x".repeat(MemoryVersionedServer.MAX_VALUE_BYTES / 8));

        assertThat(outcomes.values()).containsOnly(Outcome.WRITTEN);
        assertThat(batches).allMatch(batch -> batch.size() == 2);
    }

    @Test
    void callersThatAreShortOfTimeShareOnlyWithEachOther() {
        Await.until(Await.EVENTUALLY, "callers that are short of time have shared a request", () -> {
            CompletableFuture<?> others = CompletableFuture.runAsync(() -> writeAtOnce("ample", TIMEOUT));
            assertThat(writeAtOnce("short", TIMEOUT.multipliedBy(3).dividedBy(4))
                            .values())
                    .containsOnly(Outcome.WRITTEN);
            others.join();
            return batches.stream().anyMatch(batch -> valuesOf(batch).contains("short"));
        });

        assertThat(batches).allSatisfy(batch -> assertThat(valuesOf(batch)).hasSize(1));
    }

    @Test
    void aCallerWithNoTimeToLeaveABlockedBatchJoinsNone() {
        writeTime = TIMEOUT.dividedBy(6);
        writeAtOnce("value", TIMEOUT.multipliedBy(2));
        batches.clear();

        assertThat(writeAtOnce("value", TIMEOUT.dividedBy(2)).values()).containsOnly(Outcome.WRITTEN);

        assertThat(batches).isEmpty();
    }

    private static List<String> valuesOf(List<Write> batch) {
        return batch.stream().map(write -> write.put().value()).distinct().toList();
    }

    private Map<String, Outcome> writeUntilSomeShare(String value) {
        Map<String, Outcome> outcomes = new HashMap<>();
        Await.until(Await.EVENTUALLY, "writes have shared a request", () -> {
            outcomes.putAll(writeAtOnce(value, TIMEOUT));
            return !batches.isEmpty();
        });
        return outcomes;
    }

    private Map<String, Outcome> writeAtOnce(String value, Duration timeout) {
        Map<String, Outcome> outcomes = new ConcurrentHashMap<>();
        List<CompletableFuture<?>> callers = new ArrayList<>();
        for (int i = 0; i < CALLERS; i++) {
            String key = "l" + keys.incrementAndGet();
            Write write = Write.creation(new Put(key, null, value, Set.of()), "empty", 1);
            callers.add(CompletableFuture.runAsync(
                    () -> outcomes.put(key, outcomeOf(write, timeout)), task -> DaemonThreads.start("caller", task)));
        }
        callers.forEach(CompletableFuture::join);
        return outcomes;
    }

    private Outcome outcomeOf(Write write, Duration timeout) {
        try {
            Outcome outcome = shared.write(write, timeout).outcome();
            assertThat(outcome).as("the outcome of a call that returns").isNotEqualTo(Outcome.UNKNOWN);
            return outcome;
        } catch (OutcomeUnknownException e) {
            return Outcome.UNKNOWN;
        }
    }

    /** The system's clock, which each thread can advance for itself. */
    private static final class ThreadClock implements TimeSource {
        private static final ThreadLocal<Long> SKIPPED = ThreadLocal.withInitial(() -> 0L);

        void skip(Duration time) {
            SKIPPED.set(SKIPPED.get() + time.toNanos());
        }

        @Override
        public long nanos() {
            return TimeSource.system().nanos() + SKIPPED.get();
        }

        @Override
        public Timer at(long atNanos, Runnable task) {
            return TimeSource.system().at(atNanos - SKIPPED.get(), task);
        }
    }

    /** Takes long enough for callers to queue, and leaves out the last write of each batch. */
    private final class SlowStore extends ForwardingVersionedStore {
        SlowStore() {
            super(server.connect(TimeSource.system()));
        }

        @Override
        public List<Result> writeAll(List<Write> writes, Duration timeout) {
            Await.letPass(Duration.ofMillis(20));
            clock.skip(writeTime);
            int last = writes.size() - 1;
            if (last == 0) {
                return super.writeAll(writes, timeout);
            }
            batches.add(writes);
            Progress progress = unanswered;
            if (progress != null) {
                writes.forEach(write -> leave(write.put(), progress));
                throw new OutcomeUnknownException("No response.", null);
            }
            leftOut.add(writes.get(last).put().key());
            List<Result> results = new ArrayList<>(super.writeAll(writes.subList(0, last), timeout));
            results.add(Result.of(outcomeOfLast));
            return results;
        }

        private void leave(Put put, Progress progress) {
            if (progress != Progress.NOTHING) {
                String value =
                        progress == Progress.VALUE ? put.value() : progress == Progress.PLACEHOLDER ? "empty" : "rival";
                assertThat(put(new Put(put.key(), null, value, Set.of()), TIMEOUT))
                        .isPresent();
            }
        }
    }
}
