package io.locker.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.AcquireOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.Hold;
import io.locker.api.MultiHold;
import io.locker.api.Release;
import io.locker.internal.store.BatchingStore;
import io.locker.memory.MemoryBackendProvider;
import io.locker.memory.VirtualTime;
import io.locker.spi.Backend;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.StoreBackend;
import io.locker.spi.TimeSource;
import io.locker.testkit.Await;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How a multi-lock uses the batches of a store. */
final class MultiLockBatchTest {
    private static final LockerOptions PATIENT = LockerOptions.defaults().withRequestTimeout(Await.EVENTUALLY);
    private static final String[] MANY =
            IntStream.range(0, 2_000).mapToObj(i -> "row/" + i).toArray(String[]::new);

    private final String address = "memory:" + UUID.randomUUID();
    private final AtomicInteger refusals = new AtomicInteger();
    private final AtomicInteger writtenAlone = new AtomicInteger();
    private volatile CompletableFuture<?> answer = CompletableFuture.completedFuture(true);

    private StoreBackend store(Runnable beforeBatch) {
        Backend store = new MemoryBackendProvider()
                .open(new OpenRequest(BackendUri.parse(address), Await.EVENTUALLY, TimeSource.system()));
        Class<?>[] types = {StoreBackend.class, BatchingStore.class};
        return (StoreBackend) Proxy.newProxyInstance(getClass().getClassLoader(), types, (self, method, args) -> {
            if (method.getName().equals("writeAll")) {
                beforeBatch.run();
            } else if (Set.of("compareAndSet", "release").contains(method.getName())) {
                writtenAlone.incrementAndGet();
                answer.join();
            }
            return method.invoke(store, args);
        });
    }

    private StoreBackend storeThatRefusesBatches() {
        return store(() -> {
            refusals.incrementAndGet();
            throw new BackendUnavailableException("One row of the batch is locked.", null);
        });
    }

    /** The opening and the batch each fit into the request timeout, but not both together. */
    @Test
    void aSlowOpeningOfTheSessionLeavesTheTriesTheirTimeout() {
        VirtualTime time = new VirtualTime();
        Duration slow = Duration.ofSeconds(3);
        Set<String> slowCalls = ConcurrentHashMap.newKeySet();
        Backend store = new MemoryBackendProvider().open(new OpenRequest(BackendUri.parse(address), slow, time));
        Class<?>[] types = {StoreBackend.class, BatchingStore.class};
        Backend proxy = (Backend) Proxy.newProxyInstance(getClass().getClassLoader(), types, (_, method, args) -> {
            if (slowCalls.remove(method.getName())) {
                time.advance(slow);
            }
            return method.invoke(store, args);
        });
        LockerOptions options =
                PATIENT.withTime(time).withLease(Duration.ofHours(1)).withRequestTimeout(Duration.ofSeconds(5));
        try (Locker client = Locker.using(proxy, options)) {
            slowCalls.addAll(Set.of("sessions", "writeAll"));

            assertThat(client.all("a", "b").tryAcquire()).isPresent();
            assertThat(slowCalls).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 8})
    void aFewFreeNamesTakeOneRequestAndTheirReleaseAnother(int count) throws Exception {
        AtomicInteger batches = new AtomicInteger();
        try (Locker client = Locker.using(store(batches::incrementAndGet), PATIENT);
                Hold _ = client.lock("opens the session").acquire()) {
            int before = writtenAlone.get();

            client.all(Arrays.copyOf(MANY, count)).acquire().close();

            assertThat(batches).hasValue(2);
            assertThat(writtenAlone).hasValue(before);
        }
    }

    @Test
    void noNameIsTriedBeyondOneThatThisClientHolds() throws Exception {
        AtomicInteger batches = new AtomicInteger();
        try (Locker client = Locker.using(store(batches::incrementAndGet), PATIENT);
                Hold second = client.lock("b").acquire()) {
            assertThat(client.all("a", "b", "c", "d").tryAcquire()).isEmpty();

            assertThat(batches).hasValue(0);
            assertThat(client.names("", "", 9)).containsExactly(second.name());
        }
    }

    @Test
    void aClosingClientReleasesInBatches() {
        try (Locker other = Locker.open(address)) {
            Locker client = Locker.using(store(() -> {}), PATIENT);
            MultiHold hold = client.all(MANY).tryAcquire().orElseThrow();

            client.close();

            assertThat(hold.isValid()).isFalse();
            assertThat(other.names("", "", 1)).isEmpty();
            assertThat(writtenAlone).hasValueLessThan(10);
        }
    }

    @Test
    void theEndOfTheMaximumHoldTimeReleasesInBatches() throws Exception {
        try (Locker client = Locker.using(store(() -> {}), PATIENT)) {
            MultiHold hold = client.all(MANY).acquire(AcquireOptions.defaults().maxHold(Duration.ofSeconds(2)));
            int whileAcquiring = writtenAlone.get();
            // A store that takes its time lets the holds that expire meanwhile gather.
            answer = hold.holds().get(MANY.length - 1).lost();

            Await.until("all locks are free", () -> client.names("", "", 1).isEmpty());

            assertThat(writtenAlone.get() - whileAcquiring).isLessThan(MANY.length / 10);
        }
    }

    @Test
    void triesThatFindNoThreadFailWhileTheStoreIsSilent() {
        CompletableFuture<Boolean> answers = new CompletableFuture<>();
        LockerOptions brief = LockerOptions.defaults().withRequestTimeout(Duration.ofMillis(500));
        AcquireOptions noWait = AcquireOptions.defaults().waitAtMost(Duration.ZERO);
        try (Locker client = Locker.using(store(answers::join), brief)) {
            try {
                List<CompletableFuture<MultiHold>> calls = IntStream.range(0, 40)
                        .mapToObj(i -> client.all(i + "/a", i + "/b", i + "/c").acquireAsync(noWait))
                        .toList();

                Await.until(
                        "all calls have failed but the 16 that the store keeps",
                        () -> calls.stream()
                                        .filter(CompletableFuture::isCompletedExceptionally)
                                        .count()
                                >= 24);
            } finally {
                answers.complete(true);
            }
        }
    }

    @Test
    void theWritesOfARefusedBatchAreSentAlone() {
        try (Locker client = Locker.using(storeThatRefusesBatches(), PATIENT)) {
            MultiHold hold = client.all("a", "b", "c", "d").tryAcquire().orElseThrow();

            assertThat(hold.release()).isEqualTo(Release.RELEASED);
            assertThat(client.names("", "", 1)).isEmpty();
            assertThat(refusals).hasValue(2);
        }
    }
}
