package io.locker.versioned;

import static io.locker.versioned.VersionedScene.NAME;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.api.NotPermittedException;
import io.locker.api.OutcomeUnknownException;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.Checkup;
import io.locker.spi.StoreBackend;
import io.locker.spi.Swap;
import io.locker.spi.TimeSource;
import io.locker.spi.VersionedStore;
import io.locker.testkit.Await;
import io.locker.testkit.ForwardingVersionedStore;
import java.net.ConnectException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Opening, using and closing a store that fails, is slow, or hangs. */
final class TroubledStoreTest {
    private static final Swap FIRST_GRANT = new Swap(NAME, 0, "held", Swap.Taken.NOTHING, Set.of());

    private final VersionedScene scene = new VersionedScene();
    private final OpenRequest request = new OpenRequest(scene.request.uri(), Duration.ofSeconds(5), scene.time);
    private final AtomicInteger requests = new AtomicInteger();

    private interface Trouble {
        /** Runs before a request is applied, and again afterwards. */
        void strike(boolean writes, boolean applied, Duration timeout);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8, 9})
    void openingSurvivesAFailureOfAnyRequest(int failing) {
        for (boolean afterwards : List.of(false, true)) {
            VersionedScene fresh = new VersionedScene();
            requests.set(0);

            fresh.open(troubled(fresh, (writes, applied, timeout) -> {
                        if (requests.get() == failing && applied == afterwards) {
                            throw writes && applied ? new OutcomeUnknownException("No response.", null) : overloaded();
                        }
                    }))
                    .close();

            assertThat(requests).hasValueGreaterThan(failing);
            assertThat(fresh.server.items()).containsOnlyKeys("f");
        }
    }

    @Test
    void openingRetriesFailuresOnlyUntilItsTimeout() {
        VersionedStore store = troubled(scene, (writes, applied, timeout) -> {
            scene.time.advance(Duration.ofSeconds(1));
            throw overloaded();
        });

        assertThatThrownBy(() -> VersionedBackend.open(store, request)).hasMessage("Overloaded.");

        assertThat(requests).hasValue(5);
    }

    @Test
    void aWrongLoginOrAddressFailsAtOnce() {
        for (LockException failure : List.of(
                new NotPermittedException("Denied.", null),
                BackendUnavailableException.lasting("Wrong password.", null),
                new BackendUnavailableException("Nobody listens.", new ConnectException()))) {
            VersionedStore store = troubled(scene, (writes, applied, timeout) -> {
                throw failure;
            });

            assertThatThrownBy(() -> VersionedBackend.open(store, request)).isSameAs(failure);

            assertThat(requests.getAndSet(0)).isOne();
        }
    }

    @Test
    void clientsAndToolsWorkIfEachWriteTakesTwoSeconds() {
        Duration latency = Duration.ofSeconds(2);
        Trouble slow = (writes, applied, timeout) -> {
            if (writes && !applied) {
                assertThat(timeout).isGreaterThan(latency);
                scene.time.advance(latency);
            }
        };

        StoreBackend client = VersionedBackend.open(troubled(scene, slow), request);
        assertThat(VersionedScene.write(client, NAME, "held").document()).isEqualTo("held");
        client.close();

        StoreBackend tool = VersionedBackend.openExisting(troubled(scene, slow), request);
        assertThat(VersionedScene.write(tool, NAME, "broken").document()).isEqualTo("broken");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7})
    void anOpenThatTimesOutDeletesItsTemporaryKey(int late) {
        VersionedStore store = troubled(scene, (writes, applied, timeout) -> {
            if (applied && requests.get() == late) {
                scene.time.advance(timeout);
                throw new OutcomeUnknownException("No response.", null);
            }
        });

        assertThatThrownBy(() -> VersionedBackend.open(store, request)).isInstanceOf(BackendUnavailableException.class);

        assertThat(scene.server.items()).isEmpty();
    }

    @Test
    void oneCallRecreatesADeletedKeyIfEachWriteTakesTwoSeconds() {
        StoreBackend client = openSlow(0, 2_000);
        VersionedScene.write(client, NAME, "held");
        VersionedScene.write(client, NAME, null);
        scene.server.restore(scene.server.items().headMap("l"));

        assertThat(client.compareAndSet(FIRST_GRANT).applied()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"0, 3000", "0, 4900", "1400, 3000", "2000, 2000", "3000, 3000", "4400, 1000", "4900, 4900"})
    void retriesCompleteAChangeIfTheStoreAnswersEachRequestInTime(long readMillis, long writeMillis) {
        StoreBackend client = openSlow(readMillis, writeMillis);
        boolean applied = false;

        for (int calls = 0; calls < 3 && !applied; calls++) {
            long start = scene.time.nanos();
            try {
                applied = client.compareAndSet(FIRST_GRANT).applied();
            } catch (BackendUnavailableException e) {
                assertThat(e.mayPass()).isTrue();
            }
            assertThat(Duration.ofNanos(scene.time.nanos() - start)).isLessThanOrEqualTo(request.requestTimeout());
        }

        assertThat(applied).isTrue();
    }

    /** The writes create the key, grant the lock and release it; and again, after another client deleted the key. */
    @ParameterizedTest
    @ValueSource(ints = {1, 3, 4, 6})
    void closingDuringAWriteLeavesNoFreeKey(int interrupted) throws InterruptedException {
        AtomicInteger writesLeft = new AtomicInteger(Integer.MAX_VALUE);
        CompletableFuture<StoreBackend> opened = new CompletableFuture<>();
        Thread closer = new Thread(() -> opened.join().close());
        opened.complete(scene.open(troubled(scene, (writes, applied, timeout) -> {
            if (writes && applied && writesLeft.decrementAndGet() == 0) {
                closer.start();
                Await.until(
                        "closing waits or has ended",
                        () -> !closer.isAlive() || closer.getState() == Thread.State.WAITING);
            }
        })));
        writesLeft.set(interrupted);

        try {
            VersionedScene.write(opened.join(), NAME, "held");
            VersionedScene.write(opened.join(), NAME, null);
            if (writesLeft.get() > 0) {
                scene.server.restore(scene.server.items().headMap("l"));
                VersionedScene.write(opened.join(), NAME, "held");
                VersionedScene.write(opened.join(), NAME, null);
            }
        } catch (BackendUnavailableException e) {
            assertThat(e).hasMessageContaining("closed");
        }
        closer.join();

        assertThat(scene.server.items()).containsOnlyKeys("f");
    }

    /** The client's timers never fire, so only its calls move the clock. */
    private StoreBackend openSlow(long readMillis, long writeMillis) {
        VersionedStore store = troubled(scene, (writes, applied, timeout) -> {
            Duration latency = Duration.ofMillis(applied ? 0 : writes ? writeMillis : readMillis);
            if (latency.compareTo(timeout) > 0) {
                scene.time.advance(timeout);
                throw writes ? new OutcomeUnknownException("No response.", null) : overloaded();
            }
            scene.time.advance(latency);
        });
        return VersionedBackend.open(
                store, new OpenRequest(request.uri(), request.requestTimeout(), scene.withoutTimers()));
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aStoreThatBlocksForEverBlocksNoCaller() {
        CompletableFuture<Boolean> testEnds = new CompletableFuture<>();
        VersionedStore store =
                new ForwardingVersionedStore(troubled(scene, (writes, applied, timeout) -> testEnds.join())) {
                    @Override
                    public void close() {
                        testEnds.join();
                    }
                };
        OpenRequest brief = new OpenRequest(request.uri(), Duration.ofMillis(50), TimeSource.system());
        try {
            assertThatThrownBy(() -> VersionedBackend.open(store, brief))
                    .isInstanceOf(BackendUnavailableException.class);
            assertThatThrownBy(() -> VersionedBackend.openExisting(store, brief))
                    .isInstanceOf(BackendUnavailableException.class);
            assertThatThrownBy(() -> VersionedBackend.examine(store, brief, new Checkup(Clock.systemUTC())))
                    .isInstanceOf(BackendUnavailableException.class);
        } finally {
            testEnds.complete(true);
        }
    }

    private static LockException overloaded() {
        return new BackendUnavailableException("Overloaded.", null);
    }

    private VersionedStore troubled(VersionedScene on, Trouble trouble) {
        return new ForwardingVersionedStore(on.connect()) {
            @Override
            public Optional<Item> get(String key, Duration timeout) {
                return send(false, timeout, () -> super.get(key, timeout));
            }

            @Override
            public Optional<String> put(Put put, Duration timeout) {
                return send(true, timeout, () -> super.put(put, timeout));
            }

            @Override
            public boolean delete(String key, String version, Duration timeout) {
                return send(true, timeout, () -> super.delete(key, version, timeout));
            }

            private <T> T send(boolean writes, Duration timeout, Supplier<T> call) {
                requests.incrementAndGet();
                trouble.strike(writes, false, timeout);
                T result = call.get();
                trouble.strike(writes, true, timeout);
                return result;
            }
        };
    }
}
