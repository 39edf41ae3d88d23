package io.locker.testkit;

import io.locker.spi.ChangeFeed;
import io.locker.spi.ServerClock;
import io.locker.spi.TimeSource;
import io.locker.spi.VersionedStore;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;

/**
 * Records the requests of a client that runs on a manual clock. The real store keeps real time, so this class replaces
 * its clock and the timeouts.
 */
final class CountingVersionedStore extends ForwardingVersionedStore {
    private static final Instant EPOCH = Instant.parse("2026-01-01T00:00:00Z");

    private final VersionedStore target;
    private final TimeSource time;
    private final Optional<ServerClock> clock;
    private final Queue<String> requests = new ConcurrentLinkedQueue<>();
    private final Map<String, Long> lastHeartbeats = new ConcurrentHashMap<>();

    CountingVersionedStore(VersionedStore target, TimeSource time) {
        super(target);
        this.target = target;
        this.time = time;
        clock = target.clock().map(real -> new ServerClock(time, real.resolution()));
    }

    /** Returns the requests since the last call, each as its operation and the kind of its key, such as "put l". */
    List<String> drain() {
        List<String> drained = List.copyOf(requests);
        drained.forEach(request -> requests.remove());
        return drained;
    }

    /** Returns whether every session that this client has written and not deleted had a heartbeat since the time. */
    boolean hasBeatenSince(long nanos) {
        return lastHeartbeats.values().stream().allMatch(at -> at - nanos >= 0);
    }

    @Override
    public Optional<Item> get(String key, Duration timeout) {
        return count("get", key, () -> target.get(key, Await.EVENTUALLY));
    }

    @Override
    public Map<String, Optional<Item>> getAll(Set<String> keys, Duration timeout) {
        return count("getAll", keys.iterator().next(), () -> target.getAll(keys, Await.EVENTUALLY));
    }

    @Override
    public Optional<String> put(Put put, Duration timeout) {
        Optional<String> version = count("put", put.key(), () -> target.put(put, Await.EVENTUALLY));
        if (version.isPresent() && put.key().startsWith("s")) {
            lastHeartbeats.compute(
                    put.key(), (key, last) -> last == null && put.expectedVersion() != null ? null : time.nanos());
        }
        return version;
    }

    @Override
    public boolean delete(String key, String expectedVersion, Duration timeout) {
        boolean deleted = count("delete", key, () -> target.delete(key, expectedVersion, Await.EVENTUALLY));
        // A sweep that has fallen behind the clock tries to delete live sessions, and is refused.
        if (deleted) {
            lastHeartbeats.remove(key);
        }
        return deleted;
    }

    @Override
    public List<Result> writeAll(List<Write> writes, Duration timeout) {
        return count("writeAll", writes.getFirst().put().key(), () -> super.writeAll(writes, Await.EVENTUALLY));
    }

    @Override
    public void deleteAll(Map<String, String> versions, Duration timeout) {
        boolean _ = count("deleteAll", versions.keySet().iterator().next(), () -> {
            super.deleteAll(versions, Await.EVENTUALLY);
            return true;
        });
    }

    @Override
    public List<Item> list(String prefix, String after, int limit, Duration timeout) {
        return count("list", prefix, () -> target.list(prefix, after, limit, Await.EVENTUALLY));
    }

    @Override
    public ScanPage scan(String prefix, String cursor, int limit, Duration timeout) {
        return count("list", prefix, () -> target.scan(prefix, cursor, limit, Await.EVENTUALLY));
    }

    @Override
    public Optional<ServerClock> clock() {
        return clock;
    }

    @Override
    public void readClock(Duration timeout) {
        long realSentAt = System.nanoTime();
        long sentAt = time.nanos();
        target.readClock(Await.EVENTUALLY);
        if (relayTime(realSentAt, sentAt)) {
            requests.add("clock");
        }
    }

    /** A gap would add reads at a moment that the manual clock does not control. */
    @Override
    public Optional<ChangeFeed> changeFeed() {
        return target.changeFeed().map(feed -> new ChangeFeed() {
            @Override
            public Subscription subscribe(String subscriber, Listener listener) {
                return feed.subscribe(subscriber, new WithoutGaps(listener));
            }

            @Override
            public boolean isLate() {
                return feed.isLate();
            }
        });
    }

    private <T> T count(String operation, String key, Supplier<T> call) {
        requests.add(operation + " " + key.charAt(0));
        long realSentAt = System.nanoTime();
        long sentAt = time.nanos();
        T result = call.get();
        relayTime(realSentAt, sentAt);
        return result;
    }

    /** Reports the manual time if the real server has reported its own, and returns whether it has. */
    private boolean relayTime(long realSentAt, long sentAt) {
        boolean reported = target.clock()
                .flatMap(ServerClock::lastReading)
                .filter(reading -> reading.sentAtNanos() - realSentAt >= 0)
                .isPresent();
        if (reported) {
            clock.orElseThrow().observe(EPOCH.plusNanos(time.nanos()), sentAt);
        }
        return reported;
    }

    private record WithoutGaps(ChangeFeed.Listener listener) implements ChangeFeed.Listener {
        @Override
        public void changed(String key) {
            listener.changed(key);
        }

        @Override
        public void written(Item item) {
            listener.written(item);
        }

        @Override
        public void gap() {}
    }
}
