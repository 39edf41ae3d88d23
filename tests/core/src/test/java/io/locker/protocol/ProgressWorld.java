package io.locker.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockName;
import io.locker.memory.MemoryBackendProvider;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.ChangeFeed;
import io.locker.spi.StoreBackend;
import io.locker.spi.TimeSource;
import io.locker.spi.VersionedStore;
import io.locker.spi.VersionedStore.Item;
import io.locker.statemachine.Demand;
import io.locker.testkit.ForwardingVersionedStore;
import io.locker.testsupport.sim.world.EventScheduler;
import io.locker.testsupport.sim.world.LocalClock;
import io.locker.testsupport.sim.world.SeededRandom;
import io.locker.testsupport.sim.world.SimProcess;
import io.locker.testsupport.sim.world.SimThreads;
import io.locker.testsupport.versioned.MemoryVersionedServer;
import io.locker.testsupport.versioned.MemoryVersionedServer.Feature;
import io.locker.versioned.CallerThreadBackend;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Clients at different distances from a store, which use one lock through the real protocol and the real adapter. Time
 * is simulated, so rates and delays depend only on the seed.
 */
final class ProgressWorld implements AutoCloseable {
    static final long MILLI = EventScheduler.MILLI;
    static final LockName NAME = new LockName("stock");

    /** The kind of the store. */
    enum Store {
        /** A versioned store without a change feed. */
        POLLED,
        /** A versioned store with a feed that names the key. */
        FEED,
        /** A versioned store with a feed that carries the value. */
        VALUES,
        /** The same with values that are late, repeated and out of order. */
        DISORDERED_VALUES,
        /** A store with an inbox and wake-ups of its own. */
        INBOX,
        /** The same with wake-ups that take up to 20 ms more, because the clients poll for them. */
        SLOW_INBOX;

        boolean hasInbox() {
            return this == INBOX || this == SLOW_INBOX;
        }

        boolean carriesValues() {
            return this == VALUES || this == DISORDERED_VALUES;
        }
    }

    /** A mistake that stops, slows or disturbs the work. */
    enum Bug {
        NONE,
        LATE_GRANT_PASSED_ON,
        KNOCK_IGNORED,
        KNOCK_STAYS,
        LOSER_NEVER_POSTS,
        POLLS_IGNORE_THE_QUEUE,
        NO_BACK_OFF,
        LEAVER_CHECKS_NOBODY,
        FAILURE_IS_FINAL,
        OLD_VALUE_TRUSTED,
        RELEASE_AWAITS_NO_CLAIM
    }

    private static final AtomicLong WORLDS = new AtomicLong();

    final SeededRandom random;
    final SimThreads threads;
    final Store store;
    final Bug bug;
    private final EventScheduler timeline = new EventScheduler();
    private final BackendUri address = BackendUri.parse("memory:progress-" + WORLDS.incrementAndGet());
    private final MemoryVersionedServer server;
    private int clients;
    private int holders;
    private boolean isExclusive;
    private long freeSince;
    private boolean isDown;
    private boolean killsKnockers;
    private long serviceNanos;
    private long busyUntil;
    private long stallNanos;
    private long holds;
    private long requests;
    private long unusedNanos;

    /** What happened in a period: the holds, the requests, and the time without a holder. */
    record Tally(long holds, long requests, long unusedNanos) {
        double requestsPerHold() {
            return (double) requests / holds;
        }

        double gapMillis() {
            return (double) unusedNanos / MILLI / holds;
        }
    }

    ProgressWorld(long seed, Store store, Bug bug) {
        this.store = store;
        this.bug = bug;
        random = new SeededRandom(seed);
        threads = new SimThreads(new SimProcess(timeline, random, new LocalClock(timeline, 0, 0)), random);
        Feature feed = store.carriesValues() ? Feature.VALUE_FEED : Feature.FEED;
        server = store == Store.FEED || store.carriesValues()
                ? new MemoryVersionedServer(threads, Feature.CLOCK, feed)
                : new MemoryVersionedServer(threads, Feature.CLOCK);
    }

    /** Starts clients that each repeat a step until the world ends, and returns a list that they join as they open. */
    List<ProgressClient> repeat(int count, long roundTripMillis, Consumer<ProgressClient> step) {
        List<ProgressClient> opened = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            threads.execute(() -> {
                ProgressClient client = open(roundTripMillis, Duration.ofHours(1));
                opened.add(client);
                while (!threads.isStopped()) {
                    step.accept(client);
                }
            });
        }
        return opened;
    }

    /** Opens a client on a simulated thread. It sends no heartbeats, and so dies after its lease. */
    ProgressClient open(long roundTripMillis, Duration lease) {
        Link link = new Link(roundTripMillis * MILLI);
        OpenRequest request = new OpenRequest(address, Duration.ofSeconds(5), link);
        StoreBackend backend = store.hasInbox()
                ? (StoreBackend) new MemoryBackendProvider().open(request)
                : CallerThreadBackend.open(new DistantStore(server.connect(threads), link), request);
        ProgressClient client = new ProgressClient(this, link, backend, "client" + ++clients, lease);
        link.isOpen = true;
        return client;
    }

    Tally run(long millis) {
        holds = 0;
        requests = 0;
        unusedNanos = 0;
        timeline.runUntil(timeline.now() + millis * MILLI);
        return new Tally(holds, requests, unusedNanos);
    }

    void killClientsThatKnock() {
        killsKnockers = true;
    }

    boolean hasKnock() {
        return server.items().keySet().stream().anyMatch(ProgressWorld::isKnock);
    }

    private static boolean isKnock(String key) {
        return key.startsWith("sknock");
    }

    /** Lets the store serve one request after the other, at the given rate. */
    void limitRequestsPerSecond(int rate) {
        serviceNanos = 1_000 * MILLI / rate;
    }

    private void awaitService() {
        if (serviceNanos > 0) {
            busyUntil = Math.max(busyUntil, timeline.now()) + serviceNanos;
            threads.sleep(busyUntil - timeline.now());
        }
    }

    /** Delays the next read of a versioned store, as a failover does. */
    void stallNextRead(long millis) {
        stallNanos = millis * MILLI;
    }

    void setDown(boolean down) {
        isDown = down;
    }

    /** Blocks for a random time around the given one. */
    void pause(long millis) {
        threads.sleep(random.between(millis * MILLI / 2, millis * MILLI * 3 / 2));
    }

    /** Works under the lock, and checks that no other holder conflicts. */
    void work(Demand demand, long millis) {
        assertThat(holders == 0 || !(isExclusive || demand.isExclusive()))
                .as("the holds exclude each other")
                .isTrue();
        unusedNanos += holders == 0 ? timeline.now() - freeSince : 0;
        isExclusive = demand.isExclusive();
        holders++;
        holds++;
        pause(millis);
        holders--;
        freeSince = timeline.now();
    }

    @Override
    public void close() {
        threads.stop();
    }

    /** The network and the clock of one client. Opening takes no time, and no clean-up runs in the background. */
    final class Link implements TimeSource {
        private final long roundTrip;
        private boolean isOpen;
        private boolean isDelivering;

        Link(long roundTrip) {
            this.roundTrip = roundTrip;
        }

        long oneWay() {
            return random.between(roundTrip * 4 / 10, roundTrip * 6 / 10);
        }

        long wakeUpDelay() {
            return oneWay() + (store == Store.SLOW_INBOX ? random.between(0, 20 * MILLI) : 0);
        }

        /** Delivers a value of the feed. Only the timers that this sets run. */
        void deliver(long delay, Runnable notification) {
            threads.at(nanos() + delay, () -> {
                isDelivering = true;
                notification.run();
                isDelivering = false;
            });
        }

        <T> T send(Supplier<T> request) {
            if (!isOpen) {
                return request.get();
            }
            requests++;
            threads.sleep(oneWay());
            if (isDown) {
                throw new BackendUnavailableException("The store is down.", null);
            }
            awaitService();
            T response = request.get();
            threads.sleep(oneWay());
            return response;
        }

        @Override
        public long nanos() {
            return threads.nanos();
        }

        @Override
        public Timer at(long atNanos, Runnable task) {
            return isDelivering ? threads.at(atNanos, task) : () -> {};
        }

        @Override
        public boolean await(long atNanos, CompletableFuture<?> done) {
            return bug != Bug.NO_BACK_OFF && threads.await(atNanos, done);
        }
    }

    private final class DistantStore extends ForwardingVersionedStore {
        private final Link link;

        DistantStore(VersionedStore target, Link link) {
            super(target);
            this.link = link;
        }

        @Override
        public Optional<Item> get(String key, Duration timeout) {
            long stall = stallNanos;
            if (stall > 0) {
                stallNanos = 0;
                threads.sleep(stall);
            }
            return link.send(() -> super.get(key, timeout)).filter(item -> bug != Bug.KNOCK_IGNORED || !isKnock(key));
        }

        @Override
        public Optional<String> put(Put put, Duration timeout) {
            Optional<String> version = link.send(() -> super.put(put, timeout));
            if (killsKnockers && isKnock(put.key())) {
                threads.block(new CompletableFuture<>());
            }
            return version;
        }

        @Override
        public boolean delete(String key, String version, Duration timeout) {
            return link.send(() -> !(bug == Bug.KNOCK_STAYS && isKnock(key)) && super.delete(key, version, timeout));
        }

        @Override
        public List<Item> list(String prefix, String after, int limit, Duration timeout) {
            return link.send(() -> super.list(prefix, after, limit, timeout));
        }

        @Override
        public Optional<ChangeFeed> changeFeed() {
            return super.changeFeed()
                    .map(feed -> (subscriber, listener) -> feed.subscribe(subscriber, new DistantFeed(listener, link)));
        }
    }

    /** Delays values below the adapter, which learns from them. The client delays the other wake-ups. */
    private final class DistantFeed implements ChangeFeed.Listener {
        private final ChangeFeed.Listener listener;
        private final Link link;
        private long lastArrival;

        DistantFeed(ChangeFeed.Listener listener, Link link) {
            this.listener = listener;
            this.link = link;
        }

        @Override
        public void written(Item item) {
            if (store == Store.VALUES) {
                // A server takes longer for an event than for a response.
                lastArrival = Math.max(lastArrival + 1, link.nanos() + 2 * link.oneWay());
                link.deliver(lastArrival - link.nanos(), () -> listener.written(item));
                return;
            }
            do {
                long longest = random.pick(List.of(1L, 1L, 30L, 1_000L)) * MILLI;
                link.deliver(link.oneWay() + random.between(0, longest), () -> listener.written(item));
            } while (random.chance(400));
        }

        @Override
        public void changed(String key) {
            listener.changed(key);
        }

        @Override
        public void gap() {
            listener.gap();
        }
    }
}
