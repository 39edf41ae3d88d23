package io.locker.versioned;

import static io.locker.versioned.VersionedScene.NAME;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockName;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.LockRecord;
import io.locker.spi.StoreBackend;
import io.locker.spi.Swap;
import io.locker.spi.SwapResult;
import io.locker.spi.TimeSource;
import io.locker.spi.VersionedStore.Item;
import io.locker.testkit.Await;
import io.locker.testkit.ForwardingVersionedStore;
import io.locker.testsupport.versioned.MemoryVersionedServer;
import io.locker.testsupport.versioned.MemoryVersionedServer.Feature;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Which requests the adapter sends to a store with bulk writes. The store is a plain one, on the real clock. */
final class BulkWriteRouteTest {
    private static final OpenRequest REQUEST =
            new OpenRequest(BackendUri.parse("test:store"), Duration.ofHours(1), TimeSource.system());
    private static final int CALLERS = 12;

    private final MemoryVersionedServer server =
            new MemoryVersionedServer(TimeSource.system(), Feature.FEED, Feature.BULK_WRITES);
    private final Queue<String> requests = new ConcurrentLinkedQueue<>();
    private final Queue<Integer> deletions = new ConcurrentLinkedQueue<>();
    private volatile Duration writeTime = Duration.ZERO;

    @AutoClose
    private final StoreBackend backend = VersionedBackend.open(new RecordingStore(), REQUEST);

    @AutoClose
    private final StoreBackend rival = VersionedBackend.open(server.connect(TimeSource.system()), REQUEST);

    /** What an imitation gets wrong in bulk writes. */
    enum Flaw {
        LACKS_THEM,
        IGNORES_THE_FLOOR,
        IGNORES_VERSIONS,
        INSERTS_REPLACEMENTS,
        DENIES_WHAT_IT_WROTE
    }

    @ParameterizedTest
    @EnumSource
    void aServerWithFlawedBulkWritesGetsSeparateRequests(Flaw flaw) {
        try (StoreBackend imitation = VersionedBackend.open(new FlawedStore(flaw), REQUEST)) {
            requests.clear();

            assertThat(VersionedScene.write(imitation, NAME, "held").document()).isEqualTo("held");

            assertThat(requests).isEmpty();
        }
    }

    @Test
    void aNewNameTakesOneRequest() {
        requests.clear();

        swap(NAME, 0, "held", Set.of());

        assertThat(requests).containsExactly("create");
    }

    @Test
    void aCreationBelowTheFloorContinuesWithSeparateRequests() {
        long floor = 1L << 52;
        String value = "locker 1 0 " + floor + " 0";
        server.restore(Map.of("f", new Item("f", value, value)));
        requests.clear();

        LockRecord record = swap(NAME, 0, "held", Set.of());

        assertThat(record.revision()).isGreaterThan(floor);
        assertThat(requests).containsExactly("create", "get f", "put l");
    }

    @Test
    void oneRequestDeletesUpToAHundredKeys() {
        for (LockName name : names(1_250)) {
            swap(name, swap(name, 0, "held", Set.of()).revision(), null, Set.of());
        }

        backend.close();

        assertThat(server.items()).containsOnlyKeys("f");
        assertThat(deletions).contains(100).allMatch(keys -> keys <= 100);
    }

    @Test
    void writesOfQuietLocksShareRequests() {
        Await.until(Await.EVENTUALLY, "writes have shared a request", () -> {
            atOnce(name -> swap(name, swap(name, 0, "held", Set.of()).revision(), null, Set.of()));
            return requests.contains("batch of replacements");
        });
    }

    @Test
    void aHandOverWaitsForNoBatch() {
        atOnce(name -> swap(name, swap(name, 0, "held", Set.of()).revision(), "next", Set.of("waiter")));

        assertThat(requests).doesNotContain("batch of replacements");
    }

    @Test
    void aWriteThatHasLostWaitsForNoBatch() {
        atOnce(name -> {
            long revision = VersionedScene.write(rival, name, "rival").revision();
            swap(name, revision, "first", Set.of());
        });
        assertThat(requests).doesNotContain("batch of replacements");
    }

    private void atOnce(Consumer<LockName> calls) {
        requests.clear();
        writeTime = Duration.ofMillis(20);
        List<CompletableFuture<?>> callers = new ArrayList<>();
        for (LockName name : names(CALLERS)) {
            callers.add(
                    CompletableFuture.runAsync(() -> calls.accept(name), task -> DaemonThreads.start("caller", task)));
        }
        callers.forEach(CompletableFuture::join);
    }

    private static List<LockName> names(int count) {
        return IntStream.range(0, count).mapToObj(i -> new LockName("name" + i)).toList();
    }

    private LockRecord swap(LockName name, long expected, @Nullable String document, Set<String> wake) {
        SwapResult result = backend.compareAndSet(new Swap(name, expected, document, Swap.Taken.NOTHING, wake));
        assertThat(result.applied()).isTrue();
        return result.record();
    }

    private final class FlawedStore extends ForwardingVersionedStore {
        private final Flaw flaw;

        FlawedStore(Flaw flaw) {
            super(server.connect(TimeSource.system()));
            this.flaw = flaw;
        }

        @Override
        public List<Result> writeAll(List<Write> writes, Duration timeout) {
            requests.add("bulk write");
            if (flaw == Flaw.LACKS_THEM) {
                throw BackendUnavailableException.lasting("The command is not supported.", null);
            }
            List<Result> results =
                    super.writeAll(writes.stream().map(this::misread).toList(), timeout);
            return flaw == Flaw.DENIES_WHAT_IT_WROTE && !writes.get(0).isCreation()
                    ? results.stream().map(result -> Result.of(Outcome.REFUSED)).toList()
                    : results;
        }

        private Write misread(Write write) {
            Put put = write.put();
            if (write.isCreation()) {
                return flaw == Flaw.IGNORES_THE_FLOOR ? new Write(put, write.placeholder(), Long.MAX_VALUE) : write;
            }
            Item present = server.items().get(put.key());
            if (flaw == Flaw.IGNORES_THE_FLOOR || (present == null) != (flaw == Flaw.INSERTS_REPLACEMENTS)) {
                return write;
            }
            return new Write(
                    new Put(put.key(), present == null ? null : present.version(), put.value(), Set.of()), null, 0);
        }
    }

    private final class RecordingStore extends ForwardingVersionedStore {
        RecordingStore() {
            super(server.connect(TimeSource.system()));
        }

        @Override
        public Optional<Item> get(String key, Duration timeout) {
            requests.add("get " + key.charAt(0));
            return super.get(key, timeout);
        }

        @Override
        public Optional<String> put(Put put, Duration timeout) {
            requests.add("put " + put.key().charAt(0));
            Await.letPass(writeTime);
            return super.put(put, timeout);
        }

        @Override
        public List<Result> writeAll(List<Write> writes, Duration timeout) {
            requests.add(writes.stream().allMatch(Write::isCreation) ? "create" : "batch of replacements");
            Await.letPass(writeTime);
            return super.writeAll(writes, timeout);
        }

        @Override
        public void deleteAll(Map<String, String> versions, Duration timeout) {
            deletions.add(versions.size());
            super.deleteAll(versions, timeout);
        }
    }
}
