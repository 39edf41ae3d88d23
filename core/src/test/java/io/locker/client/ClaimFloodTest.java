package io.locker.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.AcquireOptions;
import io.locker.api.DistributedLock;
import io.locker.api.DistributedSemaphore;
import io.locker.api.Hold;
import io.locker.api.LimitReachedException;
import io.locker.api.LockInfo;
import io.locker.api.Ticket;
import io.locker.internal.holding.PendingHold;
import io.locker.memory.MemoryBackendProvider;
import io.locker.memory.VirtualTime;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.StoreBackend;
import io.locker.spi.Swap;
import io.locker.spi.TimeSource;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ClaimFloodTest {
    private static final Duration LONG = Duration.ofMinutes(5);
    private static final LockerOptions OPTIONS =
            LockerOptions.defaults().withLease(LONG).withRequestTimeout(LONG);

    private final AtomicInteger longestDocument = new AtomicInteger();

    private Locker open(LockerOptions options) {
        Object store = new MemoryBackendProvider()
                .open(new OpenRequest(BackendUri.parse("memory:" + UUID.randomUUID()), LONG, TimeSource.system()));
        InvocationHandler measuring = (proxy, method, arguments) -> {
            if (arguments != null && arguments[0] instanceof Swap swap) {
                longestDocument.accumulateAndGet(String.valueOf(swap.document()).length(), Math::max);
            }
            return method.invoke(store, arguments);
        };
        return Locker.using(
                (StoreBackend) Proxy.newProxyInstance(
                        getClass().getClassLoader(), new Class<?>[] {StoreBackend.class}, measuring),
                options);
    }

    private static List<CompletableFuture<Hold>> queue(Locker locker, int waiters) {
        List<CompletableFuture<Hold>> queued = Stream.generate(
                        () -> locker.semaphore("s", 1).acquireAsync(1, AcquireOptions.defaults()))
                .limit(waiters)
                .toList();
        locker.lock("last").acquireAsync().join().close();
        return queued;
    }

    @Test
    void claimsBeyondTheLimitAreRefusedAtOnce() throws Exception {
        try (Locker locker = open(OPTIONS.withMaxClaims(10));
                Hold hold = locker.lock("a").acquire()) {
            assertThat(Stream.generate(() -> locker.lock("a").acquireAsync())
                            .limit(100)
                            .filter(CompletableFuture::isCompletedExceptionally)
                            .count())
                    .isEqualTo(91);
            assertThatThrownBy(() -> locker.lock("b").acquire())
                    .isInstanceOf(LimitReachedException.class)
                    .hasMessageContaining("limit=10");
            assertThat(hold.isValid()).isTrue();
        }
    }

    @Test
    void releasedLostAndTimedOutClaimsFreeTheirSlots() throws Exception {
        try (Locker locker = open(OPTIONS.withMaxClaims(2))) {
            for (int i = 0; i < 3; i++) {
                locker.lock("a").update().acquire().upgrade().close();
                Hold hold = locker.lock("b" + i).acquire();
                assertThat(locker.lock("b" + i).tryAcquireWithin(Duration.ofMillis(1)))
                        .isEmpty();
                locker.lock("b" + i).breakHolds("stuck");
                assertThat(hold.isValid()).isFalse();
            }
        }
    }

    @Test
    void theDocumentDoesNotGrowWithTenTimesTheWaiters() throws Exception {
        assertThat(longestDocumentWith(10_000)).isLessThan(2 * longestDocumentWith(1_000));
    }

    private int longestDocumentWith(int waiters) throws Exception {
        longestDocument.set(0);
        List<CompletableFuture<Hold>> queued;
        try (Locker locker = open(OPTIONS)) {
            BlockingQueue<Hold> granted =
                    new LinkedBlockingQueue<>(List.of(locker.semaphore("s", 1).acquire(1)));
            queued = queue(locker, waiters);
            for (CompletableFuture<Hold> turn : queued) {
                CompletableFuture<?> _ = turn.thenAccept(granted::add);
            }
            for (int i = 0; i < 10; i++) {
                granted.take().close();
            }
        }
        queued.forEach(turn -> turn.handle((hold, failure) -> true).join());
        return longestDocument.get();
    }

    @Test
    void excessWaitersInUpdateModeStayOutOfTheStoreAndAreServed() throws Exception {
        try (Locker locker = open(OPTIONS)) {
            DistributedLock lock = locker.lock("a").update();
            Hold first = lock.acquire();
            List<CompletableFuture<Hold>> queued = Stream.generate(lock::acquireAsync)
                    .limit(WaiterBacklog.WINDOW + 20)
                    .toList();
            queued.forEach(turn -> ((PendingHold<?>) turn).waiting().join());

            assertThat(lock.inspect().waiters()).hasSize(WaiterBacklog.WINDOW);
            try (Ticket ticket = lock.takeTicket()) {
                assertThat(ticket.position()).isEqualTo(WaiterBacklog.WINDOW);
            }

            first.close();
            queued.stream().map(turn -> turn.thenAccept(Hold::close)).toList().forEach(CompletableFuture::join);
        }
    }

    @Test
    void theTimeoutsInALongQueueShareOneSnapshotForAMoment() throws Exception {
        VirtualTime time = new VirtualTime();
        TimeoutSnapshots snapshots = new TimeoutSnapshots(time);
        try (Locker locker = open(OPTIONS);
                Hold writer = locker.lock("a").acquire()) {
            DistributedLock lock = locker.lock("a").shared();
            LockInfo uncrowded = snapshots.of(writer.name(), lock::inspect).lock();
            Stream.generate(lock::acquireAsync)
                    .limit(TimeoutSnapshots.CROWD)
                    .toList()
                    .forEach(turn -> ((PendingHold<?>) turn).waiting().join());

            LockInfo crowded = snapshots.of(writer.name(), lock::inspect).lock();

            assertThat(crowded).isNotSameAs(uncrowded);
            assertThat(snapshots.of(writer.name(), lock::inspect).lock()).isSameAs(crowded);
            time.advance(Duration.ofNanos(TimeoutSnapshots.SHARED_FOR));
            assertThat(snapshots.of(writer.name(), lock::inspect).lock()).isNotSameAs(crowded);
        }
    }

    @Test
    void deferredWaitersTimeOutOrAreGranted() throws Exception {
        try (Locker locker = open(OPTIONS)) {
            DistributedSemaphore semaphore = locker.semaphore("s", 1);
            Hold first = semaphore.acquire(1);
            List<CompletableFuture<Void>> served = queue(locker, WaiterBacklog.WINDOW + 20).stream()
                    .map(turn -> turn.thenAccept(Hold::close))
                    .toList();
            assertThat(semaphore.tryAcquireWithin(1, Duration.ofMillis(10))).isEmpty();
            first.close();
            served.forEach(CompletableFuture::join);
            assertThat(semaphore.inspect().waiters()).isEmpty();
        }
    }
}
