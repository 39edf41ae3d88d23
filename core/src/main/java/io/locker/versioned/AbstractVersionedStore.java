package io.locker.versioned;

import io.locker.spi.VersionedStore;
import io.locker.versioned.StoreRunner.Kind;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * A store that only sends requests and classifies their errors. Each method that takes an {@link Attempt} runs on a
 * thread of the {@link StoreRunner}, which describes what it may throw. It must not call a method that takes a timeout.
 *
 * <p>A firewall can silently drop all connections in the pool of a client library. Each heartbeat then times out on
 * another dead connection, until the lease ends and the locks are lost. A store that cannot clear its pool should pass
 * a cheap request to {@code StoreRunner.probePoolWith}.
 */
public abstract class AbstractVersionedStore implements VersionedStore {
    private final StoreRunner runner;

    /**
     * Constructor for subclasses to call.
     *
     * @param runner the runner, which is closed with this store
     */
    protected AbstractVersionedStore(StoreRunner runner) {
        this.runner = Objects.requireNonNull(runner, "runner");
    }

    final int maxRequests() {
        return runner.maxRequests();
    }

    @Override
    public final Optional<Item> get(String key, Duration timeout) {
        return runner.run(Kind.READ, timeout, attempt -> get(key, attempt));
    }

    /**
     * Makes one attempt at {@link #get(String, Duration)}.
     *
     * @param key the key
     * @param attempt the attempt
     * @return the item; empty if the key is absent
     */
    protected abstract Optional<Item> get(String key, Attempt attempt);

    @Override
    public final Map<String, Optional<Item>> getAll(Set<String> keys, Duration timeout) {
        return runner.run(Kind.READ, timeout, attempt -> getAll(keys, attempt));
    }

    /**
     * Makes one attempt at {@link VersionedStore#getAll}. A store that overrides it also overrides {@link #minBatch}.
     *
     * @param keys the keys
     * @param attempt the attempt
     * @return the items by key; no entries unless overridden
     */
    protected Map<String, Optional<Item>> getAll(Set<String> keys, Attempt attempt) {
        return Map.of();
    }

    @Override
    public final Optional<String> put(Put put, Duration timeout) {
        Kind kind = Keys.isSession(put.key()) ? Kind.HEARTBEAT : Kind.WRITE;
        return runner.run(kind, timeout, attempt -> put(put, attempt));
    }

    /**
     * Makes one attempt at {@link #put(VersionedStore.Put, Duration)}.
     *
     * @param put the write and its condition
     * @param attempt the attempt
     * @return the new version; empty if the condition was not met
     */
    protected abstract Optional<String> put(Put put, Attempt attempt);

    @Override
    public final boolean delete(String key, String expectedVersion, Duration timeout) {
        return runner.run(Kind.WRITE, timeout, attempt -> delete(key, expectedVersion, attempt));
    }

    /**
     * Makes one attempt at {@link #delete(String, String, Duration)}.
     *
     * @param key the key
     * @param expectedVersion the version that the key must have
     * @param attempt the attempt
     * @return false if the key is absent or has another version
     */
    protected abstract boolean delete(String key, String expectedVersion, Attempt attempt);

    @Override
    public final List<Item> list(String prefix, String after, int limit, Duration timeout) {
        return runner.run(Kind.READ, timeout, attempt -> list(prefix, after, limit, attempt));
    }

    /**
     * Makes one attempt at {@link #list(String, String, int, Duration)}, which may take several requests.
     *
     * @param prefix the prefix of the keys
     * @param after the page has only greater keys than this one
     * @param limit the maximum number of items
     * @param attempt the attempt
     * @return the items of one page
     */
    protected abstract List<Item> list(String prefix, String after, int limit, Attempt attempt);

    @Override
    public final ScanPage scan(String prefix, String cursor, int limit, Duration timeout) {
        return runner.run(Kind.READ, timeout, attempt -> scan(prefix, cursor, limit, attempt));
    }

    /**
     * Makes one attempt at {@link #scan(String, String, int, Duration)}. Lists the items unless overridden.
     *
     * @param prefix the prefix of the keys
     * @param cursor the cursor of the previous page; empty for the first page
     * @param limit the maximum number of items
     * @param attempt the attempt
     * @return one page
     */
    protected ScanPage scan(String prefix, String cursor, int limit, Attempt attempt) {
        List<Item> items = list(prefix, cursor, limit, attempt);
        return new ScanPage(items, items.size() < limit ? "" : items.getLast().key());
    }

    @Override
    public final void readClock(Duration timeout) {
        runner.run(Kind.CLOCK, timeout, attempt -> {
            readClock(attempt);
            return true;
        });
    }

    /**
     * Makes one attempt at {@link #readClock(Duration)}. Does nothing unless overridden.
     *
     * @param attempt the attempt
     */
    protected void readClock(Attempt attempt) {}

    @Override
    public final void close() {
        runner.close(this::closeConnections);
    }

    /** Releases connections and ends all subscriptions. Runs once, and may block. Does nothing unless overridden. */
    protected void closeConnections() {}
}
