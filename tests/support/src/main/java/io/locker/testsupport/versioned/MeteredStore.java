package io.locker.testsupport.versioned;

import io.locker.spi.VersionedStore;
import io.locker.testkit.ForwardingVersionedStore;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/** Counts a client's requests for keys, and the locks that it downloads. */
public final class MeteredStore extends ForwardingVersionedStore {
    private final VersionedStore target;
    private final AtomicReference<Traffic> traffic = new AtomicReference<>(Traffic.NONE);

    /**
     * What a client has sent and received.
     *
     * @param requests all requests but those for the time
     * @param lockReads the requests that read locks
     * @param locks the records of locks in their responses
     */
    public record Traffic(long requests, long lockReads, long locks) {
        static final Traffic NONE = new Traffic(0, 0, 0);

        Traffic plus(Traffic other) {
            return new Traffic(requests + other.requests, lockReads + other.lockReads, locks + other.locks);
        }
    }

    /** Wraps a store. */
    public MeteredStore(VersionedStore target) {
        super(target);
        this.target = target;
    }

    /** Returns the traffic since the last call. */
    public Traffic drain() {
        return traffic.getAndSet(Traffic.NONE);
    }

    @Override
    public Optional<Item> get(String key, Duration timeout) {
        Optional<Item> item = target.get(key, timeout);
        count(key, item.stream());
        return item;
    }

    @Override
    public Map<String, Optional<Item>> getAll(Set<String> keys, Duration timeout) {
        Map<String, Optional<Item>> items = target.getAll(keys, timeout);
        count(keys.iterator().next(), items.values().stream().flatMap(Optional::stream));
        return items;
    }

    @Override
    public List<Item> list(String prefix, String after, int limit, Duration timeout) {
        if (!target.hasKeyOrder()) {
            throw new AssertionError("A list on this store downloads every key of its kind. prefix=" + prefix);
        }
        List<Item> items = target.list(prefix, after, limit, timeout);
        count(prefix, items.stream());
        return items;
    }

    @Override
    public ScanPage scan(String prefix, String cursor, int limit, Duration timeout) {
        ScanPage page = target.scan(prefix, cursor, limit, timeout);
        count(prefix, page.items().stream());
        return page;
    }

    @Override
    public Optional<String> put(Put put, Duration timeout) {
        count("", Stream.empty());
        return target.put(put, timeout);
    }

    @Override
    public boolean delete(String key, String expectedVersion, Duration timeout) {
        count("", Stream.empty());
        return target.delete(key, expectedVersion, timeout);
    }

    @Override
    public List<Result> writeAll(List<Write> writes, Duration timeout) {
        count("", Stream.empty());
        return super.writeAll(writes, timeout);
    }

    @Override
    public void deleteAll(Map<String, String> versions, Duration timeout) {
        count("", Stream.empty());
        super.deleteAll(versions, timeout);
    }

    private void count(String read, Stream<Item> items) {
        traffic.accumulateAndGet(
                read.startsWith("l") ? new Traffic(1, 1, items.count()) : new Traffic(1, 0, 0), Traffic::plus);
    }
}
