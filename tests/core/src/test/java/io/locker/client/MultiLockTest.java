package io.locker.client;

import static io.locker.api.AcquireOptions.within;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.AcquireOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.ClaimObserver;
import io.locker.api.Hold;
import io.locker.api.LimitReachedException;
import io.locker.api.LockTimeoutException;
import io.locker.api.MultiHold;
import io.locker.api.Release;
import io.locker.client.InterceptedBackend.Kind;
import io.locker.internal.holding.HoldOrigin;
import io.locker.testkit.Await;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The times, limits and failures of a multi-lock. */
final class MultiLockTest {
    private static final AcquireOptions FOR_A_MINUTE = AcquireOptions.defaults().holdAtLeast(Duration.ofMinutes(1));

    private static String[] rows(int count) {
        return IntStream.range(0, count)
                .mapToObj(row -> "rows/" + (100_000 + row))
                .toArray(String[]::new);
    }

    private static void awaitWaiter(InterceptedBackend backend, String name) {
        backend.awaitWithoutTime(
                "a claim waits for " + name,
                () -> !backend.other.lock(name).inspect().waiters().isEmpty());
    }

    private static void awaitFree(InterceptedBackend backend, String... names) {
        backend.awaitWithoutTime("the locks are free", () -> {
            for (String name : names) {
                if (!backend.other.lock(name).inspect().isFree()) {
                    return false;
                }
            }
            return true;
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"memory:", "memory-log:"})
    void tenThousandNamesAreTakenAndReleased(String address) throws Exception {
        LockerOptions patient =
                LockerOptions.defaults().withLease(Duration.ofMinutes(5)).withRequestTimeout(Await.EVENTUALLY);
        try (Locker client = Locker.open(address, patient)) {
            MultiHold hold = client.all(rows(10_000)).acquire();

            assertThat(hold.holds())
                    .allMatch(one -> hold.token(one.name().value()).equals(one.token()));
            assertThat(client.lock("rows/109999").tryAcquire()).isEmpty();
            assertThat(Await.get(hold.releaseAsync())).isEqualTo(Release.RELEASED);
            assertThat(client.names("rows/", "", 1)).isEmpty();
        }
    }

    @Test
    void eachPartTellsAGuardTheWaitTimeOfTheWhole() throws Exception {
        try (Locker client = Locker.open("memory:");
                MultiHold all = client.all(rows(3)).acquire(within(Await.EVENTUALLY))) {
            assertThat(all.holds())
                    .map(part -> HoldOrigin.known(part).orElseThrow().waitTimeNanos())
                    .containsOnly(Await.EVENTUALLY.toNanos());
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"LOG", "SERVICE"})
    void fiveHundredNamesTakeAFewRequestsOfALockTable(Kind kind) throws Exception {
        try (InterceptedBackend backend = new InterceptedBackend(kind)) {
            backend.call(() -> backend.client.lock("x").acquire().release());
            AtomicInteger requests = new AtomicInteger();
            backend.interceptor = (method, request) -> {
                requests.incrementAndGet();
                return request.call();
            };

            backend.call(() -> backend.client.all(rows(500)).acquire().release());

            assertThat(requests).hasValueLessThan(50);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aTimeoutNamesTheAwaitedLockAndStartsNoMinimumHoldTime(Kind kind) throws Exception {
        try (InterceptedBackend backend = new InterceptedBackend(kind)) {
            backend.call(backend.other.lock("c")::acquire);
            Future<MultiHold> waiting = InterceptedBackend.start(() ->
                    backend.client.all("a", "b", "c", "d").acquire(FOR_A_MINUTE.waitAtMost(Duration.ofSeconds(2))));
            awaitWaiter(backend, "c");

            backend.time.advance(Duration.ofSeconds(2));
            backend.awaitWithTime("the call ends", waiting::isDone);

            assertThatThrownBy(waiting::get)
                    .cause()
                    .isInstanceOf(LockTimeoutException.class)
                    .hasMessageContaining("name=c");
            awaitFree(backend, "a", "b", "d");
        }
    }

    @ParameterizedTest
    @EnumSource
    void theHoldTimesCountFromTheGrantOfTheWhole(Kind kind) throws Exception {
        try (InterceptedBackend backend = new InterceptedBackend(kind)) {
            Hold busy = backend.call(backend.other.lock("b")::acquire);
            AcquireOptions options = FOR_A_MINUTE.maxHold(Duration.ofMinutes(2));
            Future<MultiHold> waiting = backend.client.all("a", "b").acquireAsync(options);
            awaitWaiter(backend, "b");
            backend.time.advance(Duration.ofMinutes(3));
            backend.call(busy::release);
            MultiHold hold = backend.call(waiting::get);

            assertThat(hold.holds()).allMatch(one -> one.remaining().equals(Duration.ofMinutes(2)));
            backend.call(hold.holds().get(0)::release);
            backend.call(hold::release);
            assertThat(backend.other.lock("a").tryAcquire()).isEmpty();
            assertThat(backend.other.lock("b").tryAcquire()).isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource
    void aLockThatIsLostDuringTheWaitIsTakenAgain(Kind kind) throws Exception {
        try (InterceptedBackend backend = new InterceptedBackend(kind)) {
            Hold busy = backend.call(backend.other.lock("b")::acquire);
            Future<MultiHold> waiting = InterceptedBackend.start(backend.client.all("a", "b")::acquire);
            awaitWaiter(backend, "b");
            backend.call(() -> backend.client.lock("a").breakHolds("stuck"));
            Hold successor = backend.call(backend.other.lock("a")::acquire);

            backend.call(busy::release);

            awaitWaiter(backend, "a");
            awaitFree(backend, "b");
            backend.call(successor::release);
            assertThat(backend.call(waiting::get).isValid()).isTrue();
        }
    }

    @ParameterizedTest
    @EnumSource
    void theCallerCanTakeTheLocksAtOnceAfterACancellation(Kind kind) throws Exception {
        try (InterceptedBackend backend = new InterceptedBackend(kind)) {
            backend.call(backend.other.lock("c")::acquire);
            AcquireOptions options = FOR_A_MINUTE.actor("transfer");
            CompletableFuture<MultiHold> waiting =
                    backend.client.all("a", "b", "c").acquireAsync(options);
            awaitWaiter(backend, "c");

            MultiHold again = backend.call(() -> {
                waiting.cancel(false);
                return backend.client.all("a", "b").acquire(options);
            });

            assertThat(again.isValid()).isTrue();
        }
    }

    @Test
    void anInterruptedCallDoesNotWaitForASilentStore() throws Exception {
        CompletableFuture<Boolean> resumed = new CompletableFuture<>();
        try (InterceptedBackend backend = new InterceptedBackend(Kind.STORE)) {
            String[] rows = rows(100);
            backend.call(backend.other.lock(rows[99])::acquire);
            FutureTask<MultiHold> waiting = new FutureTask<>(backend.client.all(rows)::acquire);
            Thread caller = new Thread(waiting);
            caller.start();
            awaitWaiter(backend, rows[99]);
            backend.interceptor = (method, request) -> resumed.join() ? request.call() : null;
            long interruptedAt = backend.time.nanos();

            caller.interrupt();
            backend.awaitWithTime("the call ends", waiting::isDone);

            assertThatThrownBy(waiting::get).hasCauseInstanceOf(InterruptedException.class);
            assertThat(backend.time.nanos() - interruptedAt).isLessThan(InterceptedBackend.TIMEOUT.toNanos());
            resumed.complete(true);
            backend.awaitWithTime(
                    "one lock is left",
                    () -> backend.other.names("rows/", "", 2).size() == 1);
        } finally {
            resumed.complete(true);
        }
    }

    @Test
    void aFailureInTheMiddleOfATryLeavesNothingLocked() throws Exception {
        try (InterceptedBackend backend = new InterceptedBackend(Kind.STORE)) {
            AtomicInteger writes = new AtomicInteger();
            backend.interceptor = (method, request) -> {
                if (writes.addAndGet(method.equals("compareAndSet") ? 1 : 0) > 20) {
                    throw new BackendUnavailableException("The test has switched the store off.", null);
                }
                return request.call();
            };

            Future<?> trying = InterceptedBackend.start(backend.client.all(rows(50))::tryAcquire);
            backend.awaitWithTime("the call ends", trying::isDone);

            assertThatThrownBy(trying::get).hasCauseInstanceOf(BackendUnavailableException.class);
            backend.interceptor = InterceptedBackend.NONE;
            backend.awaitWithTime(
                    "no lock is left", () -> backend.other.names("rows/", "", 1).isEmpty());
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 100})
    void theLocksOfADeadHolderTakeOnePollTogether(int count) throws Exception {
        try (InterceptedBackend backend = new InterceptedBackend(Kind.STORE)) {
            String[] rows = rows(count);
            AcquireOptions brief = AcquireOptions.defaults().lease(Duration.ofSeconds(1));
            backend.call(() -> backend.client.all(rows).acquire(brief));
            backend.client.abandon();
            // The lease must end before the poll is due, because the clock does not wait for the poll's thread.
            backend.time.advance(Duration.ofMillis(999));
            FutureTask<MultiHold> waiting = new FutureTask<>(backend.other.all(rows)::acquire);
            Thread caller = Thread.ofPlatform().daemon().start(waiting);
            awaitWaiter(backend, rows[0]);
            InterceptedBackend.awaitBlocked(caller); // It schedules the poll first.

            backend.time.advance(backend.other.capabilities().lookAgain().plusSeconds(1));

            assertThat(backend.call(waiting::get).isValid()).isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"memory:", "memory-log:"})
    void tooManyNamesAreRefusedBeforeAnyIsClaimed(String address) throws Exception {
        try (Locker client = Locker.open(address, LockerOptions.defaults().withMaxClaims(20_000));
                Hold other = client.lock("other").acquire()) {
            AtomicInteger claims = new AtomicInteger();
            client.addObserver((template, mode) -> {
                claims.incrementAndGet();
                return new ClaimObserver() {};
            });

            assertThatThrownBy(() -> client.all(rows(20_000)).acquire(within(Await.SOON)))
                    .isInstanceOf(LimitReachedException.class)
                    .hasMessageContaining("names=20000");

            assertThat(claims).hasValue(0);
            assertThat(other.isValid()).isTrue();
        }
    }

    @Test
    void observersSeeOneClaimForEachNameAndNoTryThatWasGivenBack() throws Exception {
        try (InterceptedBackend backend = new InterceptedBackend(Kind.STORE)) {
            AtomicInteger claims = new AtomicInteger();
            AtomicInteger releases = new AtomicInteger();
            backend.client.addObserver((template, mode) -> {
                claims.incrementAndGet();
                return new ClaimObserver() {
                    @Override
                    public void released(Duration held) {
                        releases.incrementAndGet();
                    }
                };
            });
            Hold busy = backend.call(backend.other.lock("c")::acquire);
            Future<MultiHold> waiting = InterceptedBackend.start(backend.client.all("a", "b", "c", "d", "e")::acquire);
            awaitWaiter(backend, "c");
            backend.call(busy::release);

            backend.call(() -> waiting.get().release());

            backend.awaitWithoutTime("all releases are reported", () -> releases.get() == 5);
            assertThat(claims).hasValue(5);
        }
    }
}
