package io.locker.versioned;

import io.locker.api.BackendUnavailableException;
import io.locker.api.OutcomeUnknownException;
import io.locker.internal.store.BulkWriteStore;
import io.locker.internal.store.BulkWriteStore.Result;
import io.locker.internal.store.BulkWriteStore.Write;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.TimeSource;
import io.locker.spi.VersionedStore;
import io.locker.spi.VersionedStore.Item;
import io.locker.spi.VersionedStore.Put;
import io.locker.spi.VersionedStore.ScanPage;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Sends the adapter's requests, but no write before the server has passed the {@link ConditionProbe}. Thread-safe. */
final class StoreClient {
    private final VersionedStore store;
    private final OpenRequest request;
    private final Timing timing;
    private final Latency latency;
    private final @Nullable SharedWrites shared;
    private volatile boolean verified;
    private volatile boolean bulkVerified;
    private volatile boolean failing;

    StoreClient(VersionedStore store, OpenRequest request, Timing timing) {
        this.store = store;
        this.request = request;
        this.timing = timing;
        latency = new Latency(request.requestTimeout());
        shared = store instanceof BulkWriteStore bulk ? new SharedWrites(bulk, timing) : null;
    }

    Latency latency() {
        return latency;
    }

    VersionedStore store() {
        return store;
    }

    /** Returns how many requests the store sends at the same time; one if it runs on its caller's thread. */
    int parallelism() {
        return store instanceof AbstractVersionedStore limited ? limited.maxRequests() : 1;
    }

    boolean acceptsBulkWrites() {
        return bulkVerified && BulkWriteStore.isOfferedBy(store);
    }

    boolean acceptsUnflushedWrites() {
        return store instanceof BulkWriteStore bulk && bulk.acceptsUnflushedWrites() && acceptsBulkWrites();
    }

    /** Returns how many keys one request can delete. */
    int maxDeletes() {
        return acceptsBulkWrites() ? BulkWriteStore.MAX_KEYS : 1;
    }

    TimeSource time() {
        return timing.time();
    }

    Timing timing() {
        return timing;
    }

    /** Starts a call that may take the request timeout. */
    Deadline newDeadline() {
        return new Deadline(timing, timing.requestTimeout());
    }

    /** Starts a call that may take the request timeout for each of its requests. */
    Deadline newRenewingDeadline() {
        return Deadline.renewing(timing);
    }

    /** Runs a step of {@link Opening}. */
    <T> T opening(Function<Deadline, T> step) {
        return Opening.run(timing, step);
    }

    /** Returns whether the last request failed. */
    boolean isFailing() {
        return failing;
    }

    /** Returns whether this client has written to the store. */
    boolean isWriter() {
        return verified;
    }

    Optional<Item> get(String key, Deadline deadline) {
        long sentAt = time().nanos();
        Optional<Item> item = send(deadline, timeout -> store.get(key, timeout));
        latency.readTook(time().nanos() - sentAt);
        return item;
    }

    Map<String, Optional<Item>> getAll(Set<String> keys, Deadline deadline) {
        return send(deadline, timeout -> store.getAll(keys, timeout));
    }

    List<Item> list(String prefix, String after, int limit, Deadline deadline) {
        return send(deadline, timeout -> store.list(prefix, after, limit, timeout));
    }

    ScanPage scan(String prefix, String cursor, int limit, Deadline deadline) {
        return send(deadline, timeout -> store.scan(prefix, cursor, limit, timeout));
    }

    /** Sends a write whose outcome the caller must know. */
    Optional<String> put(Put put, Deadline deadline) {
        return write(deadline, timeout -> store.put(put, timeout));
    }

    /** Sends a write that may share its request, to a store that {@linkplain #acceptsBulkWrites accepts that}. */
    Result writeShared(Write write, Deadline deadline) {
        return write(deadline, timeout -> Objects.requireNonNull(shared).write(write, timeout));
    }

    /** Sends writes of one caller in a request of their own, to a store that accepts that. */
    List<Result> writeTogether(List<Write> writes, Deadline deadline) {
        return write(deadline, timeout -> Objects.requireNonNull(shared).writeTogether(writes, timeout));
    }

    private <T> T write(Deadline deadline, Function<Duration, T> call) {
        verifyConditions(deadline);
        long sentAt = time().nanos();
        long previous = latency.lastWrite();
        T result = send(deadline, call);
        latency.writeTook(time().nanos() - sentAt, previous);
        return result;
    }

    /** Sends a write that changes no lock, and so is safe to retry whatever its outcome. */
    Optional<String> putRetryable(String key, @Nullable String version, String value, Deadline deadline) {
        return retryable(() -> put(new Put(key, version, value, Set.of()), deadline));
    }

    /** Deletes a key. This changes no lock, and so is safe to retry whatever its outcome. */
    boolean delete(String key, String version, Deadline deadline) {
        verifyConditions(deadline);
        return retryable(() -> send(deadline, timeout -> store.delete(key, version, timeout)));
    }

    /** Deletes up to {@link #maxDeletes} keys, each only in the given version. A retry is safe. */
    void deleteAll(Map<String, String> versions, Deadline deadline) {
        if (!(store instanceof BulkWriteStore bulk && acceptsBulkWrites())) {
            versions.forEach((key, version) -> delete(key, version, deadline));
            return;
        }
        verifyConditions(deadline);
        retryable(() -> send(deadline, timeout -> {
            bulk.deleteAll(versions, timeout);
            return true;
        }));
    }

    /** A tool completes its opening before its first write, which does not count towards the time of that write. */
    private void verifyConditions(Deadline deadline) {
        if (!verified) {
            verifyConditions();
            deadline.restart();
        }
    }

    /** Refuses a server that does not enforce the conditions of writes. */
    void verifyConditions() {
        Optional<String> fault = retryable(() -> ConditionProbe.findFault(store, timing));
        if (fault.isPresent()) {
            throw BackendUnavailableException.lasting(
                    "The server does not enforce conditional writes, so Locker refuses to use it; upgrade or replace"
                            + " the server. fault=\"" + fault.get() + "\" address=" + request.uri(),
                    null);
        }
        verified = true;
    }

    /** Turns bulk writes on if the server runs them correctly, as an imitation may not. The floor must exist. */
    void verifyBulkWrites() {
        bulkVerified = store instanceof BulkWriteStore bulk
                && bulk.acceptsBulkWrites()
                && retryable(() -> ConditionProbe.passesBulkWrites(bulk, timing));
    }

    private <T> T send(Deadline deadline, Function<Duration, T> call) {
        return deadline.send(timeout -> {
            try {
                T result = call.apply(timeout);
                failing = false;
                return result;
            } catch (RuntimeException e) {
                failing = true;
                throw e;
            }
        });
    }

    private static <T> T retryable(Supplier<T> write) {
        try {
            return write.get();
        } catch (OutcomeUnknownException e) {
            throw new BackendUnavailableException(
                    "The store did not confirm a write that is safe to retry. cause=" + e.getMessage(), e);
        }
    }
}
