package io.locker.versioned;

import static io.locker.versioned.VersionedScene.LEASE;
import static io.locker.versioned.VersionedScene.NAME;
import static io.locker.versioned.VersionedScene.write;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.api.AcquireOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.Hold;
import io.locker.api.LimitReachedException;
import io.locker.api.LockName;
import io.locker.api.OutcomeUnknownException;
import io.locker.api.Release;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.LockRecord;
import io.locker.spi.StoreBackend;
import io.locker.spi.Swap;
import io.locker.spi.TimeSource;
import io.locker.spi.VersionedStore;
import io.locker.spi.VersionedStore.Item;
import io.locker.testkit.Await;
import io.locker.testkit.ForwardingVersionedStore;
import io.locker.testsupport.versioned.MemoryVersionedServer.Feature;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the adapter stores, how much of it, and what it removes again. */
final class VersionedStorageTest {
    private static final String KEY = "ldtp68pbiec";
    private static final int SMALL = 16_384;

    private final VersionedScene scene = new VersionedScene(Feature.CLOCK, Feature.FEED);

    @Test
    void format1IsReadAndWrittenAsDocumented() {
        store(KEY, "locker 1 x 7 5\ndocument 4\nh\n\ud83d\udd12\nid1 0\n\nid2 5\nclaim");
        StoreBackend backend = scene.openWithSession("abc", LEASE);

        LockRecord read = backend.read(NAME);
        long revision = write(backend, NAME, "new").revision();

        List<LockRecord.InboxEntry> inbox =
                List.of(new LockRecord.InboxEntry("id1", ""), new LockRecord.InboxEntry("id2", "claim"));
        assertThat(read).isEqualTo(new LockRecord(7, 5, "h\n\ud83d\udd12", inbox, read.now()));
        assertThat(value(KEY)).matches("locker 1 \\w+ " + revision + " \\d+\ndocument 3\nnew\nid1 0\n\nid2 5\nclaim");
        assertThat(value("sabc")).matches("locker 1 \\w+ 30000 \\d{16}");
        assertThat(value("f")).matches("locker 1 \\w+ 0 0");
    }

    @Test
    void closingDeletesAFreeKeyThatWasDeletedAndCreatedAgain() {
        try (StoreBackend backend = scene.open()) {
            write(backend, NAME, "held");
            write(backend, NAME, null);
            try (StoreBackend other = scene.open()) {
                assertThat(other.read(NAME).document()).isNull();
            }
            assertThat(scene.server.items()).doesNotContainKey(KEY);

            String request = backend.post(NAME, List.of("request"), Set.of())
                    .inbox()
                    .get(0)
                    .id();
            Swap takeBack = new Swap(NAME, 0, null, new Swap.Taken(List.of(request), true), Set.of());
            assertThat(backend.compareAndSet(takeBack).applied()).isTrue();
        }

        assertThat(scene.server.items()).doesNotContainKey(KEY);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "other",
                "locker 2 x 1 1",
                "locker 1 x -1 1",
                "locker 1 x 1 1\n",
                "locker 1 x 0 1\ndocument 1\na",
                "locker 1 x 1 1\ndocument 9\nshort",
                "locker 1 x 1 1\ndocument 1\ntoo long"
            })
    void anUnreadableValueIsReportedAndLeftAlone(String value) {
        store(KEY, value);
        StoreBackend backend = scene.open();

        assertThatThrownBy(() -> backend.post(NAME, List.of("request"), Set.of()))
                .isInstanceOf(BackendUnavailableException.class)
                .hasMessageContainingAll("cannot read", "name=orders");

        assertThat(backend.names("", "", 10)).containsExactly(NAME);
        assertThat(value(KEY)).isEqualTo(value);
    }

    @Test
    void aNewClientsRevisionsRiseAfterARestore() {
        StoreBackend old = scene.open();
        write(old, NAME, "first");
        Map<String, Item> backUp = scene.server.items();
        scene.time.advance(Duration.ofSeconds(2));
        long lost = write(old, NAME, "second").revision();

        scene.server.restore(backUp);
        scene.time.advance(Duration.ofSeconds(2));

        assertThat(write(scene.open(), NAME, "third").revision()).isGreaterThan(lost);
    }

    @Test
    void aRunningClientsRevisionsRiseAfterLossAndAWrongClock() {
        StoreBackend backend = scene.open();
        long lost = write(backend, NAME, "first").revision();

        scene.server.restore(Map.of());
        scene.server.jump(Duration.ofDays(-1));

        assertThat(write(backend, NAME, "second").revision()).isGreaterThan(lost);
    }

    @Test
    void aFullLockRefusesClaimsAndValuesButNoRelease() throws Exception {
        String text = "\u6f22".repeat(200);
        List<Locker> readers = new ArrayList<>();
        List<Hold> holds = new ArrayList<>();

        assertThatThrownBy(() -> {
                    while (true) {
                        readers.add(0, scene.locker(withSmallValues()));
                        holds.add(readers.get(0)
                                .lock("full")
                                .shared()
                                .acquire(AcquireOptions.defaults().purpose(text)));
                    }
                })
                .isInstanceOf(LimitReachedException.class)
                .hasMessageContaining("no room in the store");

        assertThat(holds).hasSizeBetween(10, SMALL / 2 / 600);
        assertThat(holds).allSatisfy(hold -> assertThat(hold.release()).isEqualTo(Release.RELEASED));
        try (Hold writer = readers.get(0).lock("full").acquire()) {
            assertThatThrownBy(() -> writer.attach(text.repeat(20), Duration.ZERO))
                    .hasMessageContaining("no room in the store");
            assertThat(writer.release()).isEqualTo(Release.RELEASED);
        }
        readers.forEach(Locker::close);
    }

    @Test
    void anInboxThatIsFullOfClaimsLeavesRoomForARelease() {
        StoreBackend backend = scene.open();
        write(backend, NAME, "held");
        List<String> claim = List.of("claim " + "\u6f22".repeat(1_000));

        assertThatThrownBy(() -> IntStream.range(0, 100).forEach(i -> backend.post(NAME, claim, Set.of())))
                .isInstanceOfSatisfying(
                        BackendUnavailableException.class,
                        e -> assertThat(e.mayPass()).isFalse())
                .hasMessageContainingAll("too large", "bytes=", "limit=");

        backend.post(NAME, List.of("release " + "x".repeat(4_000)), Set.of());
        assertThat(write(backend, NAME, "x".repeat(40_000)).document()).hasSize(40_000);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aClientRemovesWhatDeadClientsHaveLeft(boolean hasClock) {
        VersionedScene own = hasClock ? scene : new VersionedScene();
        for (int i = 0; i < 120; i++) {
            store(own, "sdead" + i, "locker 1 x 30000 0");
            store(own, "l" + i, "locker 1 x " + ((1L << 52) + i) + " 1");
        }
        store(own, "lforeign", "not ours");

        try (StoreBackend janitor = own.openWithSession("janitor", Duration.ofDays(1_000))) {
            Await.until("only the living are left", () -> {
                own.time.advance(Duration.ofSeconds(5));
                return own.server.items().keySet().equals(Set.of("f", "lforeign", "sjanitor"));
            });

            assertThat(janitor.sessions().beat("janitor")).isTrue();
        }
        assertThat(write(own.open(), NAME, "held").revision()).isGreaterThan((1L << 52) + 119);
    }

    @Test
    void manyNewNamesLeaveABoundedNumberOfKeys() {
        StoreBackend backend = scene.open();

        for (int i = 0; i < 3_000; i++) {
            LockName name = new LockName("name/" + i);
            write(backend, name, "held");
            write(backend, name, null);
        }

        assertThat(scene.server.items().size()).isLessThanOrEqualTo(1_001);
        backend.close();
        assertThat(scene.server.items()).containsOnlyKeys("f");
    }

    @Test
    void neighbouringLocksAreReadInRanges() {
        AtomicInteger gets = new AtomicInteger();
        StoreBackend writer = scene.open();
        List<LockName> all =
                IntStream.range(100, 200).mapToObj(i -> new LockName("n" + i)).toList();
        all.forEach(name -> write(writer, name, name.value()));
        StoreBackend reader = scene.open(new ForwardingVersionedStore(scene.connect()) {
            @Override
            public Optional<Item> get(String key, Duration timeout) {
                gets.addAndGet(key.startsWith("l") ? 1 : 0);
                return super.get(key, timeout);
            }
        });
        List<LockName> wanted = new ArrayList<>(all.subList(10, 40));
        wanted.add(0, all.get(99));

        assertThat(reader.readAll(wanted))
                .extracting(LockRecord::document)
                .isEqualTo(wanted.stream().map(LockName::value).toList());
        assertThat(gets).as("reads beyond the ranges").hasValue(1);
    }

    @Test
    void anObserverOfAnElectionReadsOnceASecond() {
        VersionedScene bare = new VersionedScene();
        AtomicInteger reads = new AtomicInteger();
        VersionedStore store = new ForwardingVersionedStore(bare.connect()) {
            @Override
            public Optional<Item> get(String key, Duration timeout) {
                reads.addAndGet(key.startsWith("l") ? 1 : 0);
                return super.get(key, timeout);
            }
        };

        try (Locker locker = bare.locker(store)) {
            var _ = locker.election("leader").observe(leader -> {});
            Await.until("ten polls", () -> {
                bare.time.advance(Duration.ofMillis(50));
                return reads.get() >= 10;
            });
        }

        assertThat(Duration.ofNanos(bare.time.nanos())).isGreaterThanOrEqualTo(Duration.ofSeconds(8));
    }

    @Test
    void aReleaseWithALostResponseLeavesNoKey() {
        AtomicBoolean loses = new AtomicBoolean();
        StoreBackend backend = scene.open(new ForwardingVersionedStore(scene.connect()) {
            @Override
            public Optional<String> put(Put put, Duration timeout) {
                Optional<String> version = super.put(put, timeout);
                if (loses.getAndSet(false)) {
                    throw new OutcomeUnknownException("The response was lost.", null);
                }
                return version;
            }
        });
        write(backend, NAME, "held");
        loses.set(true);

        assertThatThrownBy(() -> write(backend, NAME, null)).isInstanceOf(OutcomeUnknownException.class);
        assertThat(backend.read(NAME).isEmpty()).isTrue();
        backend.close();

        assertThat(scene.server.items()).containsOnlyKeys("f");
    }

    @Test
    void endlessConflictsEndWithFewAttemptsAtTheTimeout() {
        AtomicInteger attempts = new AtomicInteger();
        VersionedStore store = new ForwardingVersionedStore(scene.connect()) {
            @Override
            public Optional<String> put(Put put, Duration timeout) {
                return put.key().equals(KEY) && attempts.incrementAndGet() > 0
                        ? Optional.empty()
                        : super.put(put, timeout);
            }
        };
        // Every pause passes at once.
        TimeSource time = new TimeSource() {
            @Override
            public long nanos() {
                return scene.time.nanos();
            }

            @Override
            public Timer at(long atNanos, Runnable task) {
                return scene.time.at(atNanos, task);
            }

            @Override
            public boolean await(long atNanos, CompletableFuture<?> done) {
                scene.time.advance(Duration.ofNanos(atNanos - nanos()));
                return done.isDone();
            }
        };
        StoreBackend backend =
                CallerThreadBackend.open(store, new OpenRequest(scene.request.uri(), Duration.ofSeconds(5), time));

        assertThatThrownBy(() -> backend.post(NAME, List.of("request"), Set.of()))
                .isInstanceOf(BackendUnavailableException.class)
                .hasMessageContaining("conflicts=");

        assertThat(attempts.get()).isBetween(20, 100);
        assertThat(Duration.ofNanos(time.nanos())).isLessThanOrEqualTo(Duration.ofSeconds(5));
    }

    @Test
    void aSubscriptionEndsWithItsSession() {
        StoreBackend closed = scene.openWithSession("closed", LEASE);
        StoreBackend buried = scene.openWithSession("buried", LEASE);
        assertThat(scene.server.subscribers()).containsOnly("closed", "buried");

        closed.sessions().close("closed");
        closed.sessions().close("buried");

        assertThat(buried.sessions().beat("buried")).isFalse();
        assertThat(scene.server.subscribers()).isEmpty();
    }

    private VersionedStore withSmallValues() {
        return new ForwardingVersionedStore(scene.connect()) {
            @Override
            public int maxValueBytes() {
                return SMALL;
            }
        };
    }

    private void store(String key, String value) {
        store(scene, key, value);
    }

    private static void store(VersionedScene into, String key, String value) {
        into.connect().put(new VersionedStore.Put(key, null, value, Set.of()), LEASE);
    }

    private String value(String key) {
        return scene.connect().get(key, LEASE).orElseThrow().value();
    }
}
