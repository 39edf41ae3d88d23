package io.locker.versioned;

import io.locker.spi.TimeSource;
import io.locker.spi.VersionedStore;
import io.locker.spi.VersionedStore.Item;
import io.locker.testkit.ForwardingVersionedStore;
import io.locker.testsupport.versioned.MemoryVersionedServer;
import io.locker.testsupport.versioned.MemoryVersionedServer.Feature;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * A server that accepts unflushed writes, and promises no more than it must: such a write becomes durable only when
 * another request sees its key. It has no change feed, whose gaps would hide a missing repair. Thread-safe.
 */
final class FailoverServer {
    /** A planted mistake. */
    enum Bug {
        NONE,
        GRANT_UNFLUSHED,
        READ_SHOWS_UNFLUSHED_WRITE,
        WAKE_UP_DROPPED
    }

    /** What happens to a request on its way. */
    interface Network {
        <T> T send(boolean isUnflushed, Supplier<T> request);
    }

    private final TimeSource time;
    private final Bug bug;
    private final MemoryVersionedServer primary;

    /** The durable item of each key that has an unflushed write. */
    private final Map<String, Item> beforeWrite = new TreeMap<>();

    FailoverServer(TimeSource time, Bug bug) {
        this.time = time;
        this.bug = bug;
        primary = new MemoryVersionedServer(time, Feature.CLOCK, Feature.BATCHES, Feature.BULK_WRITES);
    }

    /** Undoes the unflushed writes of the chosen keys, and returns their number. The others become durable. */
    synchronized int failOver(Predicate<String> loses) {
        Map<String, Item> items = primary.items();
        List<Item> restored = beforeWrite.values().stream()
                .filter(item -> loses.test(item.key()))
                .toList();
        restored.forEach(item -> items.put(item.key(), item));
        primary.restore(items);
        beforeWrite.clear();
        return restored.size();
    }

    /** Returns how many locks contain a text, now or after a failover. */
    synchronized long locksWith(String text) {
        Map<String, Item> items = primary.items().subMap("l", "m");
        items.putAll(beforeWrite);
        return items.values().stream()
                .filter(item -> item.value().contains(text))
                .count();
    }

    VersionedStore connect(Network network) {
        return new Connection(network);
    }

    private final class Connection extends ForwardingVersionedStore {
        private final VersionedStore direct = primary.connect(time);
        private final Network network;

        Connection(Network network) {
            super(primary.connect(time));
            this.network = network;
        }

        @Override
        public boolean guaranteesFreshReads() {
            return true;
        }

        @Override
        public boolean acceptsUnflushedWrites() {
            return true;
        }

        /** A delayed write arrives even if its client has closed meanwhile. */
        @Override
        public void close() {}

        @Override
        public Optional<Item> get(String key, Duration timeout) {
            return read(Set.of(key), () -> super.get(key, timeout));
        }

        @Override
        public Map<String, Optional<Item>> getAll(Set<String> keys, Duration timeout) {
            return read(keys, () -> super.getAll(keys, timeout));
        }

        @Override
        public Optional<String> put(Put put, Duration timeout) {
            if (bug == Bug.GRANT_UNFLUSHED && put.key().startsWith(Keys.LOCKS)) {
                return withoutFlush(put.key(), () -> super.put(put, timeout));
            }
            return durably(Set.of(put.key()), () -> super.put(put, timeout));
        }

        @Override
        public boolean delete(String key, String version, Duration timeout) {
            return durably(Set.of(key), () -> super.delete(key, version, timeout));
        }

        @Override
        public void deleteAll(Map<String, String> versions, Duration timeout) {
            new TreeMap<>(versions).forEach((key, version) -> delete(key, version, timeout));
        }

        @Override
        public List<Result> writeAll(List<Write> writes, Duration timeout) {
            return writes.stream().map(write -> write(write, timeout)).toList();
        }

        private Result write(Write write, Duration timeout) {
            Supplier<Result> request =
                    () -> super.writeAll(List.of(write), timeout).get(0);
            String key = write.put().key();
            return write.flush() ? durably(Set.of(key), request) : withoutFlush(key, request);
        }

        private <T> T read(Collection<String> keys, Supplier<T> request) {
            return durably(bug == Bug.READ_SHOWS_UNFLUSHED_WRITE ? Set.of() : keys, request);
        }

        private <T> T durably(Collection<String> keys, Supplier<T> request) {
            return network.send(false, () -> {
                synchronized (FailoverServer.this) {
                    keys.forEach(beforeWrite::remove);
                    return request.get();
                }
            });
        }

        private <T> T withoutFlush(String key, Supplier<T> request) {
            return network.send(true, () -> {
                synchronized (FailoverServer.this) {
                    Optional<Item> before = direct.get(key, Duration.ZERO);
                    T result = request.get();
                    if (!before.equals(direct.get(key, Duration.ZERO))) {
                        before.ifPresent(item -> beforeWrite.putIfAbsent(key, item));
                    }
                    return result;
                }
            });
        }
    }
}
