package io.locker.versioned;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.api.OutcomeUnknownException;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.TimeSource;
import io.locker.spi.VersionedStore;
import io.locker.spi.VersionedStore.Put;
import io.locker.testkit.Await;
import io.locker.testkit.ForwardingVersionedStore;
import io.locker.testsupport.versioned.MemoryVersionedServer;
import io.locker.versioned.StoreRunner.Kind;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** When a runner sends pings, and how many. */
final class PoolProbeTest {
    private static final Duration LONG = Duration.ofHours(1);
    private static final Duration SHORT = Duration.ofMillis(400);
    private static final int MAX_PINGS = 20;
    private static final OpenRequest REQUEST =
            new OpenRequest(BackendUri.parse("test:store"), LONG, TimeSource.system());

    private final StoreRunner runner = new StoreRunner("test", REQUEST, 1, 8);
    private final AtomicInteger pings = new AtomicInteger();
    private final CompletableFuture<Boolean> silence = new CompletableFuture<>();

    @AfterEach
    void close() {
        silence.complete(true);
        runner.close();
    }

    @Test
    void noPingIsSentUnlessAHeartbeatWasUnanswered() {
        runner.probePoolWith(MAX_PINGS, attempt -> pings.incrementAndGet());
        fail(Kind.WRITE, unanswered());
        fail(Kind.HEARTBEAT, new BackendUnavailableException("Throttled.", null));

        send(Kind.HEARTBEAT, LONG);

        assertThat(pings).hasValue(0);
    }

    @Test
    void onlyTheNextHeartbeatPingsAndEvenAFailureEndsThePings() {
        runner.probePoolWith(MAX_PINGS, attempt -> {
            pings.incrementAndGet();
            throw new BackendUnavailableException("Refused.", null);
        });
        fail(Kind.HEARTBEAT, unanswered());

        send(Kind.WRITE, LONG);
        assertThat(pings).hasValue(0);
        send(Kind.HEARTBEAT, LONG);
        send(Kind.HEARTBEAT, LONG);

        assertThat(pings).hasValue(1);
    }

    @Test
    void anOutageCostsALimitedNumberOfPingsAndSoDoesTheNext() {
        runner.probePoolWith(MAX_PINGS, attempt -> {
            pings.incrementAndGet();
            silence.join();
        });
        for (int outages = 1; outages <= 2; outages++) {
            for (int heartbeat = 0; heartbeat < 3; heartbeat++) {
                assertThatThrownBy(() -> runner.run(Kind.HEARTBEAT, SHORT, attempt -> silence.join()))
                        .isInstanceOf(LockException.class);
            }
            send(Kind.HEARTBEAT, Await.SOON);

            int expected = outages * MAX_PINGS;
            Await.until("the pings have started", () -> pings.get() >= expected);
            assertThat(pings).hasValue(expected);
        }
    }

    @Test
    void aPlainStoreGetsPastItsDeadConnections() {
        AtomicInteger dead = new AtomicInteger(4);
        VersionedStore pooled =
                new ForwardingVersionedStore(new MemoryVersionedServer(REQUEST.time()).connect(REQUEST.time())) {
                    @Override
                    public Optional<Item> get(String key, Duration timeout) {
                        if (dead.getAndDecrement() > 0) {
                            silence.join();
                        }
                        return super.get(key, timeout);
                    }

                    @Override
                    public Optional<String> put(Put put, Duration timeout) {
                        if (dead.getAndDecrement() > 0) {
                            throw unanswered();
                        }
                        return super.put(put, timeout);
                    }
                };
        Put heartbeat = new Put("s1", null, "alive", Set.of());
        try (VersionedStore store = PlainStore.limit(pooled, PlainStore.newRunner(REQUEST), Timing.of(REQUEST))) {
            assertThatThrownBy(() -> store.put(heartbeat, LONG)).isInstanceOf(OutcomeUnknownException.class);

            assertThat(store.put(heartbeat, Await.SOON)).isPresent();
        }
    }

    private void send(Kind kind, Duration timeout) {
        boolean _ = runner.run(kind, timeout, attempt -> true);
    }

    private void fail(Kind kind, LockException failure) {
        assertThatThrownBy(() -> runner.run(kind, LONG, attempt -> {
                    throw failure;
                }))
                .isSameAs(failure);
    }

    private static LockException unanswered() {
        return new OutcomeUnknownException("No response.", null);
    }
}
