package io.locker.versioned;

import static io.locker.versioned.VersionedScene.write;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.api.BackendUnavailableException;
import io.locker.api.Hold;
import io.locker.api.LockName;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.LockRecord;
import io.locker.spi.RecordListing;
import io.locker.spi.StoreBackend;
import io.locker.spi.TimeSource;
import io.locker.spi.VersionedStore;
import io.locker.testkit.Await;
import io.locker.testkit.ForwardingVersionedStore;
import io.locker.testsupport.versioned.MemoryVersionedServer.Feature;
import io.locker.testsupport.versioned.MeteredStore;
import io.locker.testsupport.versioned.MeteredStore.Traffic;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The requests and records that listing, polling, sweeping and closing cost. {@code CLOCK} is a plain ordered store.
 */
final class VersionedCostTest {
    private static List<LockName> names(int count, int step) {
        return IntStream.range(0, count)
                .mapToObj(i -> new LockName("n" + (10_000 + i * step)))
                .toList();
    }

    private static VersionedScene sceneWith(Feature feature, int locks) {
        VersionedScene scene = new VersionedScene(feature);
        StoreBackend writer = scene.open();
        names(locks, 1).forEach(name -> write(writer, name, name.value()));
        return scene;
    }

    @ParameterizedTest
    @EnumSource(names = {"CLOCK", "UNORDERED"})
    void aListingWithStatusReadsEachLockOnce(Feature feature) throws InterruptedException {
        VersionedScene scene = new VersionedScene(feature);
        MeteredStore store = new MeteredStore(scene.connect());
        try (Locker holder = scene.locker();
                Locker reader = scene.locker(store)) {
            List<Hold> holds = new ArrayList<>();
            for (LockName name : names(500, 1)) {
                holds.add(holder.lock(name.value()).acquire());
            }
            List<LockName> held = new ArrayList<>();

            reader.forEachStatus(
                    "n",
                    status -> status.info()
                            .holders()
                            .forEach(each -> held.add(status.info().name())));

            assertThat(held).isEqualTo(holds.stream().map(Hold::name).toList());
            assertThat(store.drain()).returns(500L, Traffic::locks).returns(3L, Traffic::lockReads);
        }
    }

    @ParameterizedTest
    @CsvSource({"CLOCK, 7", "CLOCK, 100", "UNORDERED, 1", "UNORDERED, 100", "UNORDERED, 2147483647"})
    void pagesOfNamesReadEachLockOnce(Feature feature, int limit) {
        VersionedScene scene = sceneWith(feature, 500);
        MeteredStore store = new MeteredStore(scene.connect());
        StoreBackend reader = scene.open(store);

        List<LockName> page = reader.names("", "", limit);
        List<LockName> listed = new ArrayList<>(page);
        while (page.size() == limit) {
            page = reader.names("", page.get(limit - 1).value(), limit);
            listed.addAll(page);
        }

        assertThat(listed).isEqualTo(names(500, 1));
        assertThat(store.drain().locks()).isEqualTo(500);
    }

    @Test
    void aScanIsReusedOnlyForANextPageThatIsRequestedSoon() {
        VersionedScene scene = sceneWith(Feature.UNORDERED, 3);
        StoreBackend reader = scene.open();
        List<LockName> all = names(3, 1);
        String first = reader.names("", "", 1).get(0).value();
        write(scene.open(), all.get(1), null);

        assertThat(reader.readAll(all).get(1).isEmpty()).isTrue();
        assertThat(reader.names("", "", 9)).containsExactly(all.get(0), all.get(2));
        assertThat(reader.names("n", first, 9)).containsExactly(all.get(2));
        scene.time.advance(Duration.ofSeconds(30));
        assertThat(reader.names("", first, 9)).containsExactly(all.get(2));
    }

    @Test
    void aListingMayTakeLongerThanOneRequestTimeout() {
        VersionedScene scene = sceneWith(Feature.UNORDERED, 700);
        StoreBackend reader = scene.open(new ForwardingVersionedStore(scene.connect()) {
            @Override
            public ScanPage scan(String prefix, String cursor, int limit, Duration timeout) {
                scene.time.advance(scene.request.requestTimeout().dividedBy(2));
                return super.scan(prefix, cursor, limit, timeout);
            }
        });

        assertThat(reader.names("", "", 1_000)).hasSize(700);
    }

    @ParameterizedTest
    @CsvSource({"BATCHES, 1, 40", "UNORDERED, 40, 40", "CLOCK, 40, 47"})
    void aPollCostsTheSameAmongAnyNumberOfOtherLocks(Feature feature, long requests, long records) {
        for (int spread : List.of(10, 40)) {
            VersionedScene scene = sceneWith(feature, 40 * spread);
            MeteredStore store = new MeteredStore(scene.connect());
            List<LockName> wanted = names(40, spread);

            assertThat(scene.open(store).readAll(wanted))
                    .extracting(LockRecord::document)
                    .isEqualTo(wanted.stream().map(LockName::value).toList());
            assertThat(store.drain()).returns(requests, Traffic::lockReads).returns(records, Traffic::locks);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"CLOCK", "UNORDERED"})
    void samplesReachEveryLockWithOneSmallRequestEach(Feature feature) {
        VersionedScene scene = sceneWith(feature, 500);
        MeteredStore store = new MeteredStore(scene.connect());
        RecordListing listing = scene.open(store).listing().orElseThrow();
        List<LockName> seen = new ArrayList<>();

        for (int sample = 0; sample < 5; sample++) {
            seen.addAll(listing.nextSample().keySet());
            assertThat(store.drain()).returns(1L, Traffic::lockReads).returns(100L, Traffic::locks);
        }

        assertThat(seen).containsExactlyInAnyOrderElementsOf(names(500, 1));
    }

    @ParameterizedTest
    @EnumSource(names = {"CLOCK", "UNORDERED"})
    void sweepsRemoveTheLocksOfADeadClient(Feature feature) throws InterruptedException {
        VersionedScene origin = new VersionedScene(feature);
        VersionedScene scene = new VersionedScene(feature);
        try (Locker dead = origin.locker()) {
            List<Hold> holds = new ArrayList<>();
            for (LockName name : names(150, 1)) {
                holds.add(dead.lock(name.value()).acquire());
            }
            scene.server.restore(origin.server.items().headMap("s"));
            holds.forEach(Hold::close);
        }

        try (Locker survivor = scene.locker(new MeteredStore(scene.connect()));
                Hold own = survivor.lock("own").acquire()) {
            Await.until("only the survivor's lock is left", () -> {
                scene.time.advance(Duration.ofSeconds(5));
                return scene.server.items().subMap("l", "m").size() == 1;
            });
            assertThat(survivor.names("", "", 9)).containsExactly(own.name());
        }
    }

    @Test
    void closingOutlastsTheRequestTimeoutWhileDeletesSucceed() {
        VersionedScene scene = new VersionedScene();
        MeteredStore store = new MeteredStore(beforeDeletes(scene, () -> scene.time.advance(Duration.ofDays(1))));
        StoreBackend backend = withFreeLocks(scene.open(store));
        store.drain();

        backend.close();

        assertThat(scene.server.items()).containsOnlyKeys("f");
        assertThat(store.drain().requests())
                .as("the deletes and one write of the floor")
                .isEqualTo(51);
    }

    @Test
    void closingDeletesInParallel() {
        VersionedScene scene = new VersionedScene();
        AtomicInteger begun = new AtomicInteger();
        VersionedStore store = beforeDeletes(scene, () -> {
            begun.incrementAndGet();
            Await.until("four deletes have begun", () -> begun.get() >= 4);
        });

        withFreeLocks(VersionedBackend.open(
                        store, new OpenRequest(scene.request.uri(), Await.EVENTUALLY, TimeSource.system())))
                .close();

        assertThat(scene.server.items()).containsOnlyKeys("f");
    }

    @Test
    void closingDeletesWhatAnEarlierFailureHasLeft() throws InterruptedException {
        VersionedScene scene = new VersionedScene();
        AtomicReference<@Nullable Thread> failed = new AtomicReference<>();
        StoreBackend backend = withFreeLocks(scene.open(beforeDeletes(scene, () -> {
            if (failed.compareAndSet(null, Thread.currentThread())) {
                throw new BackendUnavailableException("The server is busy.", null);
            }
        })));
        scene.time.advance(Duration.ofSeconds(10));
        Await.until("a delete has failed", () -> failed.get() != null);
        Objects.requireNonNull(failed.get()).join();
        assertThat(backend.read(VersionedScene.NAME).isEmpty()).isTrue();

        backend.close();

        assertThat(scene.server.items()).containsOnlyKeys("f");
    }

    @Test
    void closingStopsWhenTheStoreFails() {
        VersionedScene scene = new VersionedScene();
        AtomicInteger deletes = new AtomicInteger();

        withFreeLocks(scene.open(beforeDeletes(scene, () -> {
                    deletes.incrementAndGet();
                    throw new BackendUnavailableException("The server is down.", null);
                })))
                .close();

        assertThat(deletes).hasValue(1);
    }

    private static StoreBackend withFreeLocks(StoreBackend backend) {
        for (LockName name : names(50, 1)) {
            write(backend, name, "held");
            write(backend, name, null);
        }
        return backend;
    }

    private static VersionedStore beforeDeletes(VersionedScene scene, Runnable action) {
        return new ForwardingVersionedStore(scene.connect()) {
            @Override
            public boolean delete(String key, String expectedVersion, Duration timeout) {
                if (key.startsWith("l")) {
                    action.run();
                }
                return super.delete(key, expectedVersion, timeout);
            }
        };
    }
}
