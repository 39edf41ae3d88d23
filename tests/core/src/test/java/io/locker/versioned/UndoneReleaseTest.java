package io.locker.versioned;

import static io.locker.api.AcquireOptions.within;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.AcquireOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.Hold;
import io.locker.memory.VirtualTime;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.testkit.Await;
import io.locker.versioned.FailoverServer.Bug;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** What the users of a lock see after a failover has undone its release. */
final class UndoneReleaseTest {
    /** Shorter than the delay of the first sweep, which would repair the lock too. */
    private static final Duration HEARTBEAT = Duration.ofSeconds(1);

    private final VirtualTime time = new VirtualTime();
    private final FailoverServer server = new FailoverServer(time, Bug.NONE);
    private final AtomicInteger requests = new AtomicInteger();
    private volatile boolean onlyUnflushedWritesSucceed;

    @AutoClose
    private final Locker one = open();

    @AutoClose
    private final Locker other = open();

    private Locker open() {
        FailoverServer.Network network = new FailoverServer.Network() {
            @Override
            public <T> T send(boolean isUnflushed, Supplier<T> request) {
                requests.incrementAndGet();
                if (onlyUnflushedWritesSucceed && !isUnflushed) {
                    throw new BackendUnavailableException("The server has no majority.", null);
                }
                return request.get();
            }
        };
        OpenRequest request = new OpenRequest(BackendUri.parse("test:store"), Duration.ofDays(9), time);
        return Locker.using(
                VersionedBackend.open(server.connect(network), request),
                LockerOptions.defaults().withLease(HEARTBEAT.multipliedBy(12)).withTime(time));
    }

    private int failOver() {
        return server.failOver(key -> true);
    }

    private Hold undo(Hold hold) {
        hold.close();
        assertThat(failOver()).as("undone writes").isOne();
        return hold;
    }

    private void awaitRepairByNextHeartbeat(Hold released) {
        assertThat(server.locksWith(released.session())).isPositive();
        time.advance(HEARTBEAT);
        Await.until(Await.EVENTUALLY, "the claims are gone", () -> server.locksWith(released.session()) == 0);
    }

    private List<Hold> holdMany(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> one.lock("many/" + i).tryAcquire().orElseThrow())
                .toList();
    }

    @Test
    void anIdleClientFreesTheLockWithItsNextHeartbeat() {
        Hold first = undo(one.lock("a").tryAcquire().orElseThrow());
        assertThat(other.lock("a").tryAcquire()).isEmpty();

        awaitRepairByNextHeartbeat(first);

        assertThat(other.lock("a").tryAcquire().orElseThrow().token()).isGreaterThan(first.token());
    }

    @Test
    void aWaiterGetsTheLockAfterThatHeartbeat() throws Exception {
        Hold first = undo(one.lock("a").tryAcquire().orElseThrow());
        Future<Hold> second = other.lock("a").acquireAsync(within(Duration.ofDays(1)));
        Await.until("a waiter", () -> !other.lock("a").inspect().waiters().isEmpty());

        awaitRepairByNextHeartbeat(first);

        Await.until("the waiter has polled", () -> {
            time.advance(Duration.ofMillis(10));
            return second.isDone();
        });
        assertThat(Await.get(second).token()).isGreaterThan(first.token());
    }

    @Test
    void theClientsOwnNextTrySucceedsAtOnce() {
        Hold first = undo(one.lock("a").tryAcquire().orElseThrow());

        assertThat(one.lock("a").tryAcquire().orElseThrow().token()).isGreaterThan(first.token());
    }

    @Test
    void theRepairLeavesAReaderThatHasJoinedMeanwhile() {
        undo(one.lock("a").shared().tryAcquire().orElseThrow());
        Hold second = other.lock("a").shared().tryAcquire().orElseThrow();
        assertThat(other.lock("a").inspect().holders()).hasSize(2);

        time.advance(HEARTBEAT);

        Await.until("one reader", () -> other.lock("a").inspect().holders().size() == 1);
        assertThat(other.lock("a").inspect().holders().get(0).session()).isEqualTo(second.session());
    }

    @Test
    void aClosingClientLeavesAReaderThatHasJoinedMeanwhile() {
        undo(one.lock("a").shared().tryAcquire().orElseThrow());
        Hold second = other.lock("a").shared().tryAcquire().orElseThrow();

        one.close();

        assertThat(server.locksWith(second.session())).isOne();
    }

    @Test
    void closingTheClientRepeatsAnUndoneRelease() {
        Hold first = undo(one.lock("a").tryAcquire().orElseThrow());

        one.close();

        assertThat(server.locksWith(first.session())).isZero();
    }

    @Test
    void aClientThatStopsItsHeartbeatsRepeatsAnUndoneRelease() {
        Hold first = undo(one.lock("a").tryAcquire().orElseThrow());

        Await.until("the client is suspended", one::suspend);

        assertThat(server.locksWith(first.session())).isZero();
    }

    @Test
    void releasesWaitForTheFlushOnceTooManyAreUnchecked() {
        List<Hold> holds = holdMany(2_001);
        onlyUnflushedWritesSucceed = true;
        holds.subList(0, 2_000).forEach(Hold::close);
        onlyUnflushedWritesSucceed = false;
        holds.get(2_000).close();

        assertThat(server.failOver(Keys.ofLock("many/2000")::equals)).isZero();
    }

    @Test
    void aHeartbeatFreesAllOfManyLocks() {
        List<Hold> holds = holdMany(401);
        holds.forEach(Hold::close);

        assertThat(failOver()).isEqualTo(401);
        awaitRepairByNextHeartbeat(holds.get(0));
    }

    @Test
    void aBusyClientChecksItsReleasesBeforeItsHeartbeat() {
        List<Hold> holds = holdMany(510);
        requests.set(0);

        holds.forEach(Hold::close);

        assertThat(requests).as("510 writes, and 5 reads").hasValue(515);
        assertThat(failOver()).isEqualTo(11);
    }

    @Test
    void valuesMinimumHoldTimesAndHandOversAreDurable() {
        try (Hold hold = one.lock("value").tryAcquire().orElseThrow()) {
            hold.attach("text", Duration.ofHours(1));
        }
        one.lock("minimum")
                .tryAcquire(AcquireOptions.defaults().holdAtLeast(Duration.ofHours(1)))
                .orElseThrow()
                .close();
        Hold first = one.lock("wanted").tryAcquire().orElseThrow();
        Future<Hold> _ = other.lock("wanted").acquireAsync(within(Duration.ofDays(1)));
        Await.until("a waiter", () -> !other.lock("wanted").inspect().waiters().isEmpty());
        first.close();

        assertThat(failOver()).isZero();
    }

    @Test
    void aTickDoesNotRunTwice() throws Exception {
        Instant tick = Instant.now();
        assertThat(one.job("job").runOnceFor(tick, hold -> {})).isTrue();
        failOver();
        one.close();

        assertThat(other.job("job").runOnceFor(tick, hold -> {})).isFalse();
        assertThat(other.job("job").runOnceFor(tick.plusSeconds(1), hold -> {})).isTrue();
    }
}
