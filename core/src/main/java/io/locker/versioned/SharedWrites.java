package io.locker.versioned;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.api.OutcomeUnknownException;
import io.locker.internal.store.BulkWriteStore;
import io.locker.internal.store.BulkWriteStore.Outcome;
import io.locker.internal.store.BulkWriteStore.Result;
import io.locker.internal.store.BulkWriteStore.Write;
import io.locker.internal.store.GroupCommit;
import io.locker.spi.TimeSource;
import io.locker.spi.VersionedStore.Item;
import io.locker.spi.VersionedStore.Put;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Lets concurrent writes of locks share a request to a {@link BulkWriteStore}. A lone caller waits for nobody. This
 * class is thread-safe.
 *
 * <p>One blocked key stops its whole batch, and the store cannot say which writes came before it. So each caller
 * {@linkplain #settle settles} its own write if the batch {@linkplain BatchWatch is blocked}, or its response is lost.
 *
 * <p>A batch has its sender's deadline, so only callers whose remaining time is in the same tenth of the request
 * timeout share one. After a pause of the store all callers are short of time, and could not each send a request of
 * their own.
 */
final class SharedWrites implements GroupCommit.Sender<SharedWrites.Queued, Result> {
    private static final int PARALLELISM = 4;
    static final int MAX_WRITES = 64;
    private static final Duration LONGEST_WAIT = Duration.ofMillis(50);
    private static final int TENTHS = 10;

    /** Leaving a blocked batch takes the time of this many writes. A late caller that lacks it sends alone. */
    private static final int WRITES_TO_SETTLE = 5;

    /** A character takes up to three bytes. */
    static final int BYTES_PER_CHARACTER = 3;

    /** A write with the end of its caller's time, and whether its batch had an unknown outcome. */
    record Queued(Write write, long deadline, AtomicBoolean inDoubt) implements GroupCommit.Write {
        @Override
        public Set<String> keys() {
            return Set.of(write.put().key());
        }

        @Override
        public int size() {
            return write.put().value().length();
        }

        @Override
        public boolean flush() {
            return write.flush();
        }
    }

    private final BulkWriteStore store;
    private final TimeSource time;
    private final BatchWatch watch;
    private final Timing timing;

    /** The groups for each tenth of the request timeout, beginning with the callers that have the least time. */
    private final List<GroupCommit<Queued, Result>> replacements = new ArrayList<>();

    private final List<GroupCommit<Queued, Result>> creations = new ArrayList<>();

    /** The time of the fastest write that was sent alone; 0 before the first. */
    private final AtomicLong fastest = new AtomicLong();

    SharedWrites(BulkWriteStore store, Timing timing) {
        this.store = store;
        this.timing = timing;
        time = timing.time();
        watch = new BatchWatch(store, time);
        int maxCharacters = store.maxValueBytes() / BYTES_PER_CHARACTER;
        GroupCommit.Limits limits = new GroupCommit.Limits(PARALLELISM, MAX_WRITES, maxCharacters, LONGEST_WAIT);
        for (int tenth = 0; tenth < TENTHS; tenth++) {
            GroupCommit<Queued, Result> group = new GroupCommit<>(this, limits, time);
            replacements.add(group);
            creations.add(store.sendsMixedBatchAtOnce() ? group : new GroupCommit<>(this, limits, time));
        }
    }

    /** Returns a result that is not unknown. Only a creation or an unflushed write can be skipped. */
    Result write(Write write, Duration timeout) {
        Queued queued = new Queued(write, time.nanos() + timeout.toNanos(), new AtomicBoolean());
        double left = (double) timeout.toNanos() / timing.requestTimeout().toNanos();
        int tenth = Math.min((int) (left * TENTHS), TENTHS - 1);
        boolean shares =
                timing.waits() && (tenth == TENTHS - 1 || timeout.toNanos() >= WRITES_TO_SETTLE * fastest.get());
        GroupCommit<Queued, Result> group = (write.isCreation() ? creations : replacements).get(tenth);
        Result result;
        try {
            result = shares ? group.submit(queued) : sendAlone(queued);
        } catch (OutcomeUnknownException e) {
            if (!queued.inDoubt.get()) {
                throw e;
            }
            result = settle(queued);
        }
        if (result.outcome() == Outcome.UNKNOWN) {
            throw unknown(result);
        }
        return result;
    }

    /** Returns the exception for a result whose outcome is unknown. */
    static OutcomeUnknownException unknown(Result result) {
        LockException why = result.failure();
        return new OutcomeUnknownException(
                "The store did not report whether it applied a write."
                        + (why == null ? "" : " cause=" + why.getMessage()),
                why);
    }

    /** Sends writes in a batch that no other caller joins or waits for. No write is settled. */
    List<Result> writeTogether(List<Write> writes, Duration timeout) {
        return watch.writeAll(writes, timeout);
    }

    /**
     * Repeats a write whose batch may still be running. The condition lets only one of the two succeed, and a read
     * recognizes the first by its value, which is unique. A refusal is never reported, because a rival may have
     * replaced that value.
     */
    private Result settle(Queued queued) {
        Put put = queued.write.put();
        try {
            Result repeated = sendAlone(queued);
            // The batch cannot write its value over another request's placeholder.
            if (repeated.outcome() == Outcome.WRITTEN || repeated.outcome() == Outcome.PLACEHOLDER) {
                return repeated;
            }
            Optional<Item> found = store.get(put.key(), timeLeft(queued));
            if (repeated.outcome() == Outcome.REFUSED
                    && found.isPresent()
                    && found.get().value().equals(queued.write.placeholder())) {
                // Without its placeholder, the batch cannot write the value any more.
                if (store.delete(put.key(), found.get().version(), timeLeft(queued))) {
                    return Result.of(Outcome.SKIPPED);
                }
                found = store.get(put.key(), timeLeft(queued));
            }
            return found.filter(item -> item.value().equals(put.value()))
                    .map(item -> new Result(Outcome.WRITTEN, item.version()))
                    .orElseGet(() -> Result.of(Outcome.UNKNOWN));
        } catch (LockException e) {
            return new Result(Outcome.UNKNOWN, "", e);
        }
    }

    @Override
    public Result sendAlone(Queued queued) {
        long sentAt = time.nanos();
        Result result = queued.write.isCreation() || !queued.flush()
                ? store.writeAll(List.of(queued.write), timeLeft(queued)).getFirst()
                : store.put(queued.write.put(), timeLeft(queued))
                        .map(version -> new Result(Outcome.WRITTEN, version))
                        .orElseGet(() -> Result.of(Outcome.REFUSED));
        watch.writesAnswered(List.of(queued.write), sentAt);
        fastest.accumulateAndGet(time.nanos() - sentAt, (old, took) -> old == 0 ? took : Math.min(old, took));
        return result;
    }

    @Override
    public Map<Integer, Result> sendBatch(List<Queued> batch) {
        List<Result> results;
        try {
            results = watch.writeAll(batch.stream().map(Queued::write).toList(), timeLeft(batch.getFirst()));
        } catch (OutcomeUnknownException e) {
            batch.forEach(queued -> queued.inDoubt.set(true));
            throw e;
        }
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
