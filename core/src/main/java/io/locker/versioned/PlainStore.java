package io.locker.versioned;

import io.locker.internal.store.BulkWriteStore;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.ChangeFeed;
import io.locker.spi.ServerClock;
import io.locker.spi.VersionedStore;
import io.locker.versioned.StoreRunner.Kind;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Gives a {@link StoreRunner} to a store that implements only the interface. */
final class PlainStore extends AbstractVersionedStore implements BulkWriteStore {
    private static final int MAX_REQUESTS = 32;
    private static final int MAX_HEARTBEATS = 8;

    private final VersionedStore store;
    private final StoreRunner runner;

    private PlainStore(VersionedStore store, StoreRunner runner) {
        super(runner);
        this.store = store;
        this.runner = runner;
        // The store may have no pool, so its pings stay within the limit on requests.
        runner.probePoolWith(MAX_REQUESTS, attempt -> get(Keys.FLOOR, attempt.remaining()));
    }

    static StoreRunner newRunner(OpenRequest request) {
        return new StoreRunner("store", request, MAX_REQUESTS, MAX_HEARTBEATS);
    }

    /** A plain store stays on the caller's thread if calls must not wait for another. */
    static VersionedStore limit(VersionedStore store, StoreRunner runner, Timing timing) {
        return store instanceof AbstractVersionedStore || !timing.waits() ? store : new PlainStore(store, runner);
    }

    @Override
    protected Optional<Item> get(String key, Attempt attempt) {
        return store.get(key, attempt.remaining());
    }

    @Override
    protected Map<String, Optional<Item>> getAll(Set<String> keys, Attempt attempt) {
        return store.getAll(keys, attempt.remaining());
    }

    @Override
    public int minBatch() {
        return store.minBatch();
    }

    @Override
    protected Optional<String> put(Put put, Attempt attempt) {
        return store.put(put, attempt.remaining());
    }

    @Override
    protected boolean delete(String key, String expectedVersion, Attempt attempt) {
        return store.delete(key, expectedVersion, attempt.remaining());
    }

    @Override
    public boolean acceptsBulkWrites() {
        return BulkWriteStore.isOfferedBy(store);
    }

    @Override
    public List<Result> writeAll(List<Write> writes, Duration timeout) {
        return runner.run(
                Kind.WRITE, timeout, attempt -> ((BulkWriteStore) store).writeAll(writes, attempt.remaining()));
    }

    @Override
    public void deleteAll(Map<String, String> versions, Duration timeout) {
        runner.run(Kind.WRITE, timeout, attempt -> {
            ((BulkWriteStore) store).deleteAll(versions, attempt.remaining());
            return true;
        });
    }

    @Override
    protected List<Item> list(String prefix, String after, int limit, Attempt attempt) {
        return store.list(prefix, after, limit, attempt.remaining());
    }

    @Override
    protected ScanPage scan(String prefix, String cursor, int limit, Attempt attempt) {
        return store.scan(prefix, cursor, limit, attempt.remaining());
    }

    @Override
    protected void readClock(Attempt attempt) {
        store.readClock(attempt.remaining());
    }

    @Override
    public boolean hasKeyOrder() {
        return store.hasKeyOrder();
    }

    @Override
    public int maxValueBytes() {
        return store.maxValueBytes();
    }

    @Override
    public boolean guaranteesFreshReads() {
        return store.guaranteesFreshReads();
    }

    @Override
    public boolean isDurable() {
        return store.isDurable();
    }

    @Override
    public Optional<ServerClock> clock() {
        return store.clock();
    }

    @Override
    public Optional<ChangeFeed> changeFeed() {
        return store.changeFeed();
    }

    @Override
    public void suspend() {
        runner.disconnect(store::suspend);
    }

    @Override
    protected void closeConnections() {
        store.close();
    }
}
