package io.locker.versioned;

import io.locker.api.LockException;
import io.locker.api.OutcomeUnknownException;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.StoreSessions;
import io.locker.spi.StoreSessions.NewSession;
import io.locker.spi.VersionedStore.Item;
import io.locker.spi.VersionedStore.Put;
import io.locker.testkit.ForwardingVersionedStore;
import io.locker.testkit.WakeRecorder;
import io.locker.testsupport.sim.world.SeededRandom;
import io.locker.testsupport.versioned.MemoryVersionedServer.Feature;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Clients that open, renew, close and bury sessions through the real adapter, and are paused between any two requests.
 * Reads lag, responses are lost, writes arrive late, and leases expire.
 */
final class SessionWorld {
    /** A mistake of the adapter or of a store, planted between the two. */
    enum Bug {
        NONE,
        EMPTY_READ_IS_TRUSTED,
        TOMBSTONE_IS_RENEWED
    }

    private static final Duration LEASE = Duration.ofSeconds(4);
    private static final int STEPS = 20;

    private final VersionedScene scene;
    private final SeededRandom random;
    private final TurnTaking turns;
    private final LaggingReplica replica;
    private final Bug bug;
    private final List<Supplier<?>> delayed = new ArrayList<>();
    private final List<String> opened = new ArrayList<>();
    private final List<String> violations = new ArrayList<>();

    /** The sessions whose key the primary has deleted. */
    private final Set<String> ended = new HashSet<>();

    /** Until when each owner relies on its session. */
    private final Map<String, Long> validUntil = new HashMap<>();

    private int sessionCount;
    private boolean disturbed;

    SessionWorld(long seed, Bug bug) {
        this.bug = bug;
        random = new SeededRandom(seed);
        scene = random.chance(500) ? new VersionedScene(Feature.CLOCK) : new VersionedScene();
        turns = new TurnTaking(random);
        replica = new LaggingReplica(scene.server, seed);
    }

    /** Runs the world, and returns the violations. */
    List<String> run() {
        List<StoreSessions> clients =
                Stream.generate(this::openClient).limit(2L + random.below(3)).toList();
        disturbed = true;
        turns.run(clients.stream()
                .<Runnable>map(client -> () -> runClient(client))
                .toList());
        disturbed = false;
        for (StoreSessions client : clients) {
            bury(client, Set.copyOf(opened));
            scene.time.advance(LEASE);
            Set<String> dead = client.bury(Set.copyOf(opened));
            opened.forEach(session -> require(dead.contains(session), "A dead session was not found.", session));
        }
        return violations;
    }

    private StoreSessions openClient() {
        OpenRequest request =
                new OpenRequest(scene.request.uri(), scene.request.requestTimeout(), scene.withoutTimers());
        return VersionedBackend.open(new Connection(), request).sessions();
    }

    private void runClient(StoreSessions client) {
        String own = null;
        for (int step = 0; step < STEPS; step++) {
            scene.time.advance(random.chance(50) ? LEASE : Duration.ofMillis(100));
            try {
                if (own == null || random.chance(100)) {
                    own = open(client);
                } else if (random.chance(100)) {
                    validUntil.remove(own);
                    client.close(own);
                } else if (random.chance(400)) {
                    beat(client, own);
                } else {
                    bury(client, Set.of(random.pick(opened)));
                }
            } catch (LockException e) {
                // The client goes on with its next step.
            }
        }
    }

    private String open(StoreSessions client) {
        String session = "id" + ++sessionCount;
        long sentAt = scene.time.nanos();
        client.open(new NewSession(session, LEASE, "holder"), new WakeRecorder());
        validUntil.put(session, sentAt + LEASE.toNanos());
        opened.add(session);
        return session;
    }

    private void beat(StoreSessions client, String session) {
        boolean hadEnded = ended.contains(session);
        long sentAt = scene.time.nanos();
        if (client.beat(session)) {
            require(!hadEnded, "A heartbeat revived a dead session.", session);
            validUntil.replace(session, sentAt + LEASE.toNanos());
        } else {
            require(ended.contains(session), "An owner gave up a live session.", session);
        }
    }

    private void bury(StoreSessions client, Set<String> suspects) {
        for (String session : client.bury(suspects)) {
            long now = scene.time.nanos();
            boolean isDead = ended.contains(session) && validUntil.getOrDefault(session, now) - now <= 0;
            require(isDead, "A live session was buried.", session);
        }
    }

    private void require(boolean holds, String violation, String session) {
        if (!holds) {
            violations.add(violation + " session=" + session);
        }
    }

    /** The network of one client. */
    private final class Connection extends ForwardingVersionedStore {
        Connection() {
            super(scene.connect());
        }

        @Override
        public boolean guaranteesFreshReads() {
            return bug == Bug.EMPTY_READ_IS_TRUSTED;
        }

        @Override
        public Optional<Item> get(String key, Duration timeout) {
            if (!disturbed) {
                return super.get(key, timeout);
            }
            beforeRequest();
            return replica.read(key, super.get(key, timeout))
                    .map(item -> bug == Bug.TOMBSTONE_IS_RENEWED
                            ? new Item(key, item.value().replace(" 0 0", " 1 0"), item.version())
                            : item);
        }

        @Override
        public Optional<String> put(Put put, Duration timeout) {
            return write(() -> super.put(put, timeout));
        }

        @Override
        public boolean delete(String key, String version, Duration timeout) {
            return write(() -> {
                boolean deleted = super.delete(key, version, timeout);
                if (deleted) {
                    ended.add(key.substring(1));
                }
                return deleted;
            });
        }

        private void beforeRequest() {
            turns.step();
            replica.follow();
            if (!delayed.isEmpty() && random.chance(300)) {
                Object _ = delayed.remove(random.below(delayed.size())).get();
            }
        }

        private <T> T write(Supplier<T> request) {
            if (disturbed) {
                beforeRequest();
                if (random.chance(100)) {
                    delayed.add(request);
                    throw new OutcomeUnknownException("The request is delayed, and its response is lost.", null);
                }
            }
            return request.get();
        }
    }
}
