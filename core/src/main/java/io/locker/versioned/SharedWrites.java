package io.locker.versioned;

import io.locker.api.BackendUnavailableException;
import io.locker.api.OutcomeUnknownException;
import io.locker.internal.store.BulkWriteStore;
import io.locker.internal.store.BulkWriteStore.Outcome;
import io.locker.internal.store.BulkWriteStore.Result;
import io.locker.internal.store.BulkWriteStore.Write;
import io.locker.internal.store.GroupCommit;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Lets concurrent writes of locks share a request to a {@link BulkWriteStore}. A lone caller waits for nobody. This
 * class is thread-safe.
 */
final class SharedWrites implements GroupCommit.Sender<SharedWrites.Queued, Result> {
    private static final int PARALLELISM = 4;
    private static final int MAX_WRITES = 64;
    private static final Duration LONGEST_WAIT = Duration.ofMillis(50);

    /** A character takes up to three bytes. */
    private static final int BYTES_PER_CHARACTER = 3;

    /** A write with the end of its caller's time. */
    record Queued(Write write, long deadline) implements GroupCommit.Write {
        @Override
        public Set<String> keys() {
            return Set.of(write.put().key());
        }

        @Override
        public int size() {
            return write.put().value().length();
        }
    }

    private final BulkWriteStore store;
    private final TimeSource time;
    private final GroupCommit<Queued, Result> replacements;
    private final GroupCommit<Queued, Result> creations;

    /** A batch has its sender's deadline, which a caller with less time than this would overrun by too much. */
    private final long minTimeToShare;

    /** The time of the fastest write that was sent alone; 0 before the first. */
    private final AtomicLong fastest = new AtomicLong();

    SharedWrites(BulkWriteStore store, OpenRequest request) {
        this.store = store;
        time = request.time();
        minTimeToShare = request.requestTimeout().toNanos() / 10 * 9;
        int maxCharacters = store.maxValueBytes() / BYTES_PER_CHARACTER;
        GroupCommit.Limits limits = new GroupCommit.Limits(PARALLELISM, MAX_WRITES, maxCharacters, LONGEST_WAIT);
        replacements = new GroupCommit<>(this, limits, time);
        creations = store.sendsMixedBatchAtOnce() ? replacements : new GroupCommit<>(this, limits, time);
    }

    /**
     * Returns a result that is not unknown. Only a creation can be skipped. On a test's clock, no write waits for
     * another, so that a simulation is deterministic.
     */
    Result write(Write write, Duration timeout) {
        Queued queued = new Queued(write, time.nanos() + timeout.toNanos());
        boolean shares = time.followsRealTime() && timeout.toNanos() >= minTimeToShare;
        GroupCommit<Queued, Result> group = write.isCreation() ? creations : replacements;
        Result result = shares ? group.submit(queued) : sendAlone(queued);
        if (result.outcome() == Outcome.UNKNOWN) {
            throw new OutcomeUnknownException("The store did not report whether it applied a write.", null);
        }
        return result;
    }

    @Override
    public Result sendAlone(Queued queued) {
        long sentAt = time.nanos();
        Result result = queued.write.isCreation()
                ? store.writeAll(List.of(queued.write), timeLeft(queued)).get(0)
                : store.put(queued.write.put(), timeLeft(queued))
                        .map(version -> new Result(Outcome.WRITTEN, version))
                        .orElseGet(() -> Result.of(Outcome.REFUSED));
        fastest.accumulateAndGet(time.nanos() - sentAt, (old, took) -> old == 0 ? took : Math.min(old, took));
        return result;
    }

    @Override
    public Map<Integer, Result> sendBatch(List<Queued> batch) {
        List<Result> results = store.writeAll(batch.stream().map(Queued::write).toList(), timeLeft(batch.get(0)));
        Map<Integer, Result> attempted = new HashMap<>();
        for (int i = 0; i < results.size(); i++) {
            if (results.get(i).outcome() != Outcome.SKIPPED) {
                attempted.put(i, results.get(i));
            }
        }
        return attempted;
    }

    @Override
    public long roundTripNanos() {
        return fastest.get();
    }

    private Duration timeLeft(Queued queued) {
        long left = queued.deadline - time.nanos();
        if (left <= 0) {
            throw new BackendUnavailableException("The request timeout ended before the write was sent.", null);
        }
        return Duration.ofNanos(left);
    }
}
