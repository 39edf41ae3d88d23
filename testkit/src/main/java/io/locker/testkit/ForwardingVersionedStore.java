package io.locker.testkit;

import io.locker.internal.store.BulkWriteStore;
import io.locker.spi.ChangeFeed;
import io.locker.spi.ServerClock;
import io.locker.spi.VersionedStore;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Forwards every call to another store. Tests override the calls that they delay, count or break. */
public class ForwardingVersionedStore implements BulkWriteStore {
    private final VersionedStore target;

    /**
     * Creates a wrapper.
     *
     * @param target the store that receives the calls
     */
    public ForwardingVersionedStore(VersionedStore target) {
        this.target = target;
    }

    @Override
    public Optional<Item> get(String key, Duration timeout) {
        return target.get(key, timeout);
    }

    @Override
    public Map<String, Optional<Item>> getAll(Set<String> keys, Duration timeout) {
        return target.getAll(keys, timeout);
    }

    @Override
    public int minBatch() {
        return target.minBatch();
    }

    @Override
    public Optional<String> put(Put put, Duration timeout) {
        return target.put(put, timeout);
    }

    @Override
    public boolean delete(String key, String expectedVersion, Duration timeout) {
        return target.delete(key, expectedVersion, timeout);
    }

    @Override
    public boolean acceptsBulkWrites() {
        return BulkWriteStore.isOfferedBy(target);
    }

    @Override
    public List<Result> writeAll(List<Write> writes, Duration timeout) {
        return ((BulkWriteStore) target).writeAll(writes, timeout);
    }

    @Override
    public void deleteAll(Map<String, String> versions, Duration timeout) {
        ((BulkWriteStore) target).deleteAll(versions, timeout);
    }

    @Override
    public List<Item> list(String prefix, String after, int limit, Duration timeout) {
        return target.list(prefix, after, limit, timeout);
    }

    /** Scans an ordered store through {@link #list}, so that an override of that method sees scans too. */
    @Override
    public ScanPage scan(String prefix, String cursor, int limit, Duration timeout) {
        return target.hasKeyOrder()
                ? BulkWriteStore.super.scan(prefix, cursor, limit, timeout)
                : target.scan(prefix, cursor, limit, timeout);
    }

    @Override
    public boolean hasKeyOrder() {
        return target.hasKeyOrder();
    }

    @Override
    public int maxValueBytes() {
        return target.maxValueBytes();
    }

    @Override
    public boolean guaranteesFreshReads() {
        return target.guaranteesFreshReads();
    }

    @Override
    public boolean isDurable() {
        return target.isDurable();
    }

    @Override
    public Optional<ServerClock> clock() {
        return target.clock();
    }

    @Override
    public void readClock(Duration timeout) {
        target.readClock(timeout);
    }

    @Override
    public Optional<ChangeFeed> changeFeed() {
        return target.changeFeed();
    }

    @Override
    public void suspend() {
        target.suspend();
    }

    @Override
    public void close() {
        target.close();
    }
}
