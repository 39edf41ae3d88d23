package io.locker.versioned;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.api.LockName;
import io.locker.api.OutcomeUnknownException;
import io.locker.internal.store.BulkWriteStore.Outcome;
import io.locker.internal.store.BulkWriteStore.Result;
import io.locker.internal.store.BulkWriteStore.Write;
import io.locker.memory.VirtualTime;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.ChangeFeed;
import io.locker.spi.LockRecord;
import io.locker.spi.LockRecord.InboxEntry;
import io.locker.spi.StoreBackend;
import io.locker.spi.StoreSessions.NewSession;
import io.locker.spi.Swap;
import io.locker.spi.VersionedStore;
import io.locker.spi.VersionedStore.Item;
import io.locker.spi.VersionedStore.Put;
import io.locker.testkit.ForwardingVersionedStore;
import io.locker.testkit.WakeRecorder;
import io.locker.testsupport.sim.world.SeededRandom;
import io.locker.testsupport.versioned.MemoryVersionedServer;
import io.locker.testsupport.versioned.MemoryVersionedServer.Feature;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Clients that create, change and delete locks through the real adapter, and are paused between any two requests.
 * Requests and responses are lost, writes arrive late, reads of locks lag, and clients crash. The server's clock stands
 * still, so only the floor keeps revisions rising. Half of the clients have bulk writes, which can be paused or cut
 * short between any two steps. The others send the requests of every release that has none. At any time, a feed may
 * deliver any value that a lock has ever had.
 */
final class VersionedWorld {
    /** A mistake of the adapter or of a store, planted between the two. */
    enum Bug {
        NONE,
        FLOOR_READ_BEFORE_KEY_EXISTS,
        FLOOR_CHECKED_BEFORE_PLACEHOLDER,
        DOCUMENT_WRITTEN_BEFORE_FLOOR_CHECK,
        DOCUMENT_IGNORES_PLACEHOLDER_VERSION,
        KEY_DELETED_BEFORE_FLOOR_RISES,
        FLOOR_READ_FROM_REPLICA,
        DELETE_IGNORES_VERSION,
        WRITE_IS_RESENT
    }

    private static final List<LockName> NAMES = List.of(new LockName("a"), new LockName("b"));
    private static final Duration TIMEOUT = Duration.ofSeconds(1);
    private static final int LIVES = 6;

    private final VirtualTime time = new VirtualTime();
    private final MemoryVersionedServer server = new MemoryVersionedServer(time, Feature.CLOCK);
    private final VersionedHistoryCheck check = new VersionedHistoryCheck(server);
    private final List<Supplier<?>> delayed = new ArrayList<>();
    private final List<String> trace = new ArrayList<>();
    private final Set<Item> pastValues = new LinkedHashSet<>();
    private final SeededRandom random;
    private final SeededRandom feedRandom;
    private final TurnTaking turns;
    private final LaggingReplica replica;
    private final Bug bug;
    private final int faultPermille;
    private int posts;
    private int sessions;

    VersionedWorld(long seed, Bug bug) {
        this.bug = bug;
        random = new SeededRandom(seed);
        feedRandom = new SeededRandom(~seed);
        turns = new TurnTaking(random);
        replica = new LaggingReplica(server, seed);
        faultPermille = random.pick(List.of(0, 20, 80));
    }

    /** Runs the world, and returns what its checks have found. */
    VersionedHistoryCheck run() {
        turns.run(Collections.nCopies(2 + random.below(3), this::runClients));
        return check;
    }

    /** Returns the requests in the order in which they were sent. */
    List<String> trace() {
        return List.copyOf(trace);
    }

    private void runClients() {
        for (int life = 0; life < LIVES; life++) {
            try {
                StoreBackend backend = VersionedBackend.open(
                        new Connection(server.connect(time)),
                        new OpenRequest(BackendUri.parse("test:store"), TIMEOUT, time));
                backend.sessions().open(new NewSession("client" + ++sessions, TIMEOUT, ""), new WakeRecorder());
                for (int calls = 1 + random.below(3); calls > 0; calls--) {
                    useLock(backend, NAMES.get(random.chance(800) ? 0 : 1));
                }
                if (!random.chance(100)) {
                    backend.close();
                }
            } catch (LockException e) {
                trace.add("not opened");
            }
        }
    }

    private void useLock(StoreBackend backend, LockName name) {
        try {
            if (random.chance(150)) {
                backend.post(name, List.of("request" + ++posts), Set.of());
            }
            LockRecord record = random.chance(700) ? LockRecord.ABSENT : backend.read(name);
            record = swap(backend, name, record, true);
            swap(backend, name, record, random.chance(100));
        } catch (LockException e) {
            trace.add("failed");
        }
    }

    /** A document names the revision that it replaces. */
    private static LockRecord swap(StoreBackend backend, LockName name, LockRecord seen, boolean writes) {
        Swap.Taken taken =
                Swap.Taken.of(seen.inbox().stream().map(InboxEntry::id).toList());
        String document = writes ? "replaces=" + seen.revision() : null;
        return backend.compareAndSet(new Swap(name, seen.revision(), document, taken, Set.of()))
                .record();
    }

    /** The network of one client. The test of conditions, whose keys are of the kind "s", passes undisturbed. */
    private final class Connection extends ForwardingVersionedStore {
        private final VersionedStore direct = server.connect(time);
        private final boolean hasBulkWrites = random.chance(500);
        private Optional<Item> earlyFloor = Optional.empty();
        private ChangeFeed.@Nullable Listener feed;

        Connection(VersionedStore target) {
            super(target);
        }

        @Override
        public Optional<ChangeFeed> changeFeed() {
            return Optional.of((subscriber, listener) -> {
                feed = listener;
                return () -> {};
            });
        }

        private void deliverPastValue() {
            pastValues.addAll(server.items().subMap("l", "m").values());
            if (feed != null && !pastValues.isEmpty() && feedRandom.chance(150)) {
                feed.written(feedRandom.pick(List.copyOf(pastValues)));
            }
        }

        @Override
        public Optional<Item> get(String key, Duration timeout) {
            Optional<Item> early = earlyFloor;
            earlyFloor = Optional.empty();
            beforeRequest("get", key);
            Optional<Item> current = super.get(key, timeout);
            if (key.startsWith("l") || bug == Bug.FLOOR_READ_FROM_REPLICA) {
                return replica.read(key, current);
            }
            return key.equals("f") && early.isPresent() ? early : current;
        }

        @Override
        public Optional<String> put(Put put, Duration timeout) {
            if (put.key().startsWith("s")) {
                return super.put(put, timeout);
            }
            if (bug == Bug.FLOOR_READ_BEFORE_KEY_EXISTS && put.expectedVersion() == null) {
                earlyFloor = direct.get("f", timeout).filter(floor -> put.key().startsWith("l"));
            }
            beforeRequest("put", put.key());
            if (bug == Bug.KEY_DELETED_BEFORE_FLOOR_RISES && put.key().equals("f") && put.expectedVersion() != null) {
                delayed.add(() -> direct.put(put, timeout));
                return Optional.of(put.value());
            }
            return write(put.key(), () -> direct.put(put, timeout));
        }

        @Override
        public boolean delete(String key, String version, Duration timeout) {
            if (key.startsWith("s")) {
                return super.delete(key, version, timeout);
            }
            beforeRequest("delete", key);
            String expected = bug == Bug.DELETE_IGNORES_VERSION
                    ? direct.get(key, timeout).map(Item::version).orElse(version)
                    : version;
            return write(key, () -> direct.delete(key, expected, timeout));
        }

        @Override
        public boolean acceptsBulkWrites() {
            return hasBulkWrites;
        }

        /** A client has one thread, so the only write of a lock is a creation. */
        @Override
        public List<Result> writeAll(List<Write> writes, Duration timeout) {
            if (writes.get(0).put().key().startsWith("s")) {
                return writes.stream().map(write -> probe(write, timeout)).toList();
            }
            Creation creation = new Creation(writes.get(0));
            beforeRequest("create", creation.key);
            if (random.chance(faultPermille)) {
                return List.of(Result.of(Outcome.SKIPPED));
            }
            while (creation.result == null) {
                if (random.chance(faultPermille)) {
                    if (random.chance(700)) {
                        delayed.add(creation::continueUnawaited);
                    }
                    throw new OutcomeUnknownException("The request is delayed, or was cut short.", null);
                }
                creation.step();
                turns.step();
            }
            return List.of(random.chance(faultPermille) ? Result.of(Outcome.UNKNOWN) : creation.result);
        }

        /** The probe's creation is below the floor, so it leaves its placeholder. */
        private Result probe(Write write, Duration timeout) {
            Outcome applied = write.placeholder() == null ? Outcome.WRITTEN : Outcome.PLACEHOLDER;
            return super.put(write.put(), timeout)
                    .map(version -> new Result(applied, version))
                    .orElse(Result.of(Outcome.REFUSED));
        }

        @Override
        public void deleteAll(Map<String, String> versions, Duration timeout) {
            new TreeMap<>(versions).forEach((key, version) -> delete(key, version, timeout));
        }

        private void beforeRequest(String operation, String key) {
            turns.step();
            replica.follow();
            deliverPastValue();
            trace.add(operation + " " + key);
            if (!delayed.isEmpty() && random.chance(100)) {
                Object _ = delayed.remove(random.below(delayed.size())).get();
            }
            if (random.chance(faultPermille)) {
                throw new BackendUnavailableException("The request was not sent.", null);
            }
        }

        private <T> T write(String key, Supplier<T> request) {
            Supplier<T> checked = () -> check.around(key, request);
            if (random.chance(faultPermille)) {
                delayed.add(checked);
                throw new OutcomeUnknownException("The request is delayed.", null);
            }
            T result = checked.get();
            if (!random.chance(faultPermille)) {
                return result;
            }
            if (bug == Bug.WRITE_IS_RESENT) {
                return checked.get();
            }
            throw new OutcomeUnknownException("The response was lost.", null);
        }
    }

    /** The server's three steps for the first document of a key. */
    private final class Creation {
        private final VersionedStore direct = server.connect(time);
        private final Write write;
        private final String key;
        private @Nullable String placeholderVersion;
        private @Nullable Result result;
        private final long earlyFloor;
        private int steps;

        Creation(Write write) {
            this.write = write;
            key = write.put().key();
            earlyFloor = server.floor();
        }

        void step() {
            switch (++steps) {
                case 1 -> createPlaceholder();
                case 2 -> checkFloor();
                default -> writeDocument();
            }
        }

        /** Takes one step, and leaves the next for later. */
        boolean continueUnawaited() {
            step();
            return result == null && delayed.add(this::continueUnawaited);
        }

        private void createPlaceholder() {
            String value = bug == Bug.DOCUMENT_WRITTEN_BEFORE_FLOOR_CHECK
                    ? write.put().value()
                    : Objects.requireNonNull(write.placeholder());
            placeholderVersion = put(null, value).orElse(null);
            result = placeholderVersion == null ? Result.of(Outcome.REFUSED) : null;
        }

        private void checkFloor() {
            long floor = bug == Bug.FLOOR_CHECKED_BEFORE_PLACEHOLDER ? earlyFloor : server.floor();
            if (floor >= write.revision()) {
                result = new Result(Outcome.PLACEHOLDER, Objects.requireNonNull(placeholderVersion));
            }
        }

        private void writeDocument() {
            String expected = bug == Bug.DOCUMENT_IGNORES_PLACEHOLDER_VERSION
                    ? direct.get(key, TIMEOUT).map(Item::version).orElse(null)
                    : placeholderVersion;
            result = put(expected, write.put().value())
                    .map(version -> new Result(Outcome.WRITTEN, version))
                    .orElse(Result.of(Outcome.REFUSED));
        }

        private Optional<String> put(@Nullable String version, String value) {
            return check.around(key, () -> direct.put(new Put(key, version, value, Set.of()), TIMEOUT));
        }
    }
}
