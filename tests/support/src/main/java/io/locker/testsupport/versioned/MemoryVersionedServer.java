package io.locker.testsupport.versioned;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.locker.api.BackendUnavailableException;
import io.locker.internal.store.BulkWriteStore;
import io.locker.spi.ChangeFeed;
import io.locker.spi.ServerClock;
import io.locker.spi.TimeSource;
import io.locker.spi.VersionedStore;
import io.locker.spi.VersionedStore.Item;
import io.locker.testkit.VersionedStoreSubject;
import io.locker.testsupport.sim.world.SimThreads;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** A server for {@link VersionedStore}s in this process. Its versions depend on the value alone, like ETags. */
public final class MemoryVersionedServer implements VersionedStoreSubject {
    /** The size limit of a value. */
    public static final int MAX_VALUE_BYTES = 256 * 1024;

    /** What the server offers besides the four operations. */
    public enum Feature {
        /** Every response has the time in whole seconds. */
        CLOCK,
        /** The time takes a request of its own. */
        CLOCK_ON_REQUEST,
        /** A change feed that names the key. */
        FEED,
        /** A change feed that carries the value. */
        VALUE_FEED,
        /** Several keys in one read. */
        BATCHES,
        /** Several keys in one write. */
        BULK_WRITES,
        /** Scans in another order than that of the keys. */
        UNORDERED
    }

    private final TimeSource time;
    private final Set<Feature> features;
    private final Instant epoch;
    private final AtomicLong jumpedNanos = new AtomicLong();
    private final NavigableMap<String, Item> items = new TreeMap<>();
    private final Map<String, ChangeFeed.Listener> listeners = new ConcurrentHashMap<>();

    /** Creates an empty server, whose clock starts at the time of day and advances with the given one. */
    public MemoryVersionedServer(TimeSource time, Feature... features) {
        this.time = time;
        this.features = Set.of(features);
        // The fraction of the second decides when the reported time steps, and would change a simulated world.
        Instant now = time instanceof SimThreads ? Instant.now().truncatedTo(ChronoUnit.SECONDS) : Instant.now();
        epoch = now.minusNanos(time.nanos());
    }

    /** Sets the server's clock forward or back. */
    public void jump(Duration by) {
        jumpedNanos.addAndGet(by.toNanos());
    }

    /** Returns a back-up of all items. */
    public NavigableMap<String, Item> items() {
        synchronized (items) {
            return new TreeMap<>(items);
        }
    }

    /** Returns the revision floor; 0 if there is none. */
    public long floor() {
        synchronized (items) {
            Item floor = items.get("f");
            return floor == null ? 0 : Long.parseLong(floor.value().split(" ", -1)[3]);
        }
    }

    /** Replaces all items. */
    public void restore(Map<String, Item> backUp) {
        synchronized (items) {
            items.clear();
            items.putAll(backUp);
        }
    }

    /** Returns the current subscribers of the feed. */
    public Set<String> subscribers() {
        return Set.copyOf(listeners.keySet());
    }

    @Override
    public VersionedStore connect(TimeSource clientTime) {
        return new Connection(new ServerClock(clientTime, Duration.ofSeconds(1)));
    }

    private final class Connection implements BulkWriteStore {
        private final ServerClock clock;
        private volatile boolean closed;

        Connection(ServerClock clock) {
            this.clock = clock;
        }

        private <T> T request(Supplier<T> operation) {
            if (closed) {
                throw new BackendUnavailableException("The connection is closed.", null);
            }
            if (features.contains(Feature.CLOCK)) {
                observeTime();
            }
            synchronized (items) {
                return operation.get();
            }
        }

        private void observeTime() {
            long sentAt = clock.nanos();
            clock.observe(epoch.plusNanos(time.nanos() + jumpedNanos.get()).truncatedTo(ChronoUnit.SECONDS), sentAt);
        }

        @Override
        public Optional<Item> get(String key, Duration timeout) {
            return request(() -> Optional.ofNullable(items.get(key)));
        }

        @Override
        public Optional<String> put(Put put, Duration timeout) {
            if (put.value().getBytes(UTF_8).length > MAX_VALUE_BYTES) {
                throw new AssertionError("The value is too large. key=" + put.key());
            }
            Optional<String> version = request(() -> {
                Item old = items.get(put.key());
                if (!Objects.equals(old == null ? null : old.version(), put.expectedVersion())) {
                    return Optional.empty();
                }
                items.put(put.key(), new Item(put.key(), put.value(), put.value()));
                return Optional.of(put.value());
            });
            if (version.isPresent()) {
                // The order of a set differs between JVMs, and would change a simulated world.
                put.subscribers().stream()
                        .sorted()
                        .flatMap(subscriber -> Optional.ofNullable(listeners.get(subscriber)).stream())
                        .forEach(listener -> announce(new Item(put.key(), put.value(), put.value()), listener));
            }
            return version;
        }

        private void announce(Item item, ChangeFeed.Listener listener) {
            if (features.contains(Feature.VALUE_FEED)) {
                listener.written(item);
            } else {
                listener.changed(item.key());
            }
        }

        @Override
        public boolean delete(String key, String expectedVersion, Duration timeout) {
            return request(() -> items.remove(key, new Item(key, expectedVersion, expectedVersion)));
        }

        @Override
        public boolean acceptsBulkWrites() {
            return features.contains(Feature.BULK_WRITES);
        }

        @Override
        public List<Result> writeAll(List<Write> writes, Duration timeout) {
            return writes.stream().map(write -> write(write, timeout)).toList();
        }

        private Result write(Write write, Duration timeout) {
            Put put = write.put();
            String placeholder = write.placeholder();
            if (placeholder != null) {
                String version = put(new Put(put.key(), null, placeholder, Set.of()), timeout)
                        .orElse(null);
                if (version == null) {
                    return Result.of(Outcome.REFUSED);
                }
                if (floor() >= write.revision()) {
                    return new Result(Outcome.PLACEHOLDER, version);
                }
                put = new Put(put.key(), version, put.value(), put.subscribers());
            }
            return put(put, timeout)
                    .map(version -> new Result(Outcome.WRITTEN, version))
                    .orElse(Result.of(Outcome.REFUSED));
        }

        @Override
        public void deleteAll(Map<String, String> versions, Duration timeout) {
            versions.forEach((key, version) -> delete(key, version, timeout));
        }

        @Override
        public List<Item> list(String prefix, String after, int limit, Duration timeout) {
            boolean fromPrefix = after.compareTo(prefix) < 0;
            return request(() -> items.tailMap(fromPrefix ? prefix : after, fromPrefix).values().stream()
                    .takeWhile(item -> item.key().startsWith(prefix))
                    .limit(limit)
                    .toList());
        }

        @Override
        public boolean hasKeyOrder() {
            return !features.contains(Feature.UNORDERED);
        }

        @Override
        public ScanPage scan(String prefix, String cursor, int limit, Duration timeout) {
            if (hasKeyOrder()) {
                return BulkWriteStore.super.scan(prefix, cursor, limit, timeout);
            }
            List<Item> page =
                    request(() -> items
                            .subMap(prefix, true, cursor.isEmpty() ? prefix + "~" : cursor, false)
                            .descendingMap()
                            .values()
                            .stream()
                            .limit(limit)
                            .toList());
            return new ScanPage(
                    page, page.size() < limit ? "" : page.get(limit - 1).key());
        }

        @Override
        public int minBatch() {
            return features.contains(Feature.BATCHES) ? 2 : Integer.MAX_VALUE;
        }

        @Override
        public Map<String, Optional<Item>> getAll(Set<String> keys, Duration timeout) {
            return request(() ->
                    keys.stream().collect(Collectors.toMap(key -> key, key -> Optional.ofNullable(items.get(key)))));
        }

        @Override
        public int maxValueBytes() {
            return MAX_VALUE_BYTES;
        }

        @Override
        public Optional<ServerClock> clock() {
            boolean exists = features.contains(Feature.CLOCK) || features.contains(Feature.CLOCK_ON_REQUEST);
            return exists ? Optional.of(clock) : Optional.empty();
        }

        @Override
        public void readClock(Duration timeout) {
            if (features.contains(Feature.CLOCK_ON_REQUEST)) {
                observeTime();
            }
        }

        @Override
        public Optional<ChangeFeed> changeFeed() {
            boolean exists = features.contains(Feature.FEED) || features.contains(Feature.VALUE_FEED);
            return exists ? Optional.of(this::subscribe) : Optional.empty();
        }

        private ChangeFeed.Subscription subscribe(String subscriber, ChangeFeed.Listener listener) {
            listeners.put(subscriber, listener);
            return () -> listeners.remove(subscriber, listener);
        }

        @Override
        public void close() {
            closed = true;
        }
    }
}
