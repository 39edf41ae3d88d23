package io.locker.testkit.contract;

import static io.locker.api.AcquireOptions.within;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.LockerOptions;
import io.locker.api.AcquireOptions;
import io.locker.api.Hold;
import io.locker.api.LockInfo;
import io.locker.api.LockLostException;
import io.locker.api.NotPermittedException;
import io.locker.api.Release;
import io.locker.spi.Capability;
import io.locker.testkit.Await;
import io.locker.testkit.contract.LockSubject.Client;
import io.locker.testkit.fault.Fault;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/** What a holder may do besides holding: values, holding at least, being asked to let go. */
abstract class HoldFeaturesContract extends ContractPart {
    private static final Duration KEPT = Duration.ofMillis(800);

    @Test
    void aHolderIsToldThatSomebodyWaits() throws Exception {
        fixture().requires(Capability.PUSH);
        Hold hold = take(fixture().client("a"));
        AtomicInteger told = new AtomicInteger();
        hold.onContended(told::incrementAndGet);
        Await.always(Duration.ofMillis(100), "nobody waits", () -> told.get() == 0);

        CompletableFuture<Hold> first = queueUp(fixture().client("b"), 0);
        CompletableFuture<Hold> second = queueUp(fixture().client("c"), 1);

        Await.until("the holder is notified", () -> told.get() > 0);
        hold.release();
        Await.get(first).release();
        Await.get(second).release();
        assertThat(told).hasValue(1);
    }

    @Test
    void aHolderThatAsksLateIsToldAtOnce() throws Exception {
        fixture().requires(Capability.PUSH);
        Hold hold = take(fixture().client("a"));
        CompletableFuture<Hold> turn = queueUp(fixture().client("b"), 0);
        CompletableFuture<Boolean> told = new CompletableFuture<>();

        hold.onContended(() -> told.complete(true));

        assertThat(Await.get(told)).isTrue();
        hold.release();
        Await.get(turn).release();
    }

    @Test
    void aHolderMayReleaseWhenAskedTo() throws Exception {
        fixture().requires(Capability.PUSH);
        Hold hold = take(fixture().client("a"));
        hold.onContended(hold::close);

        Hold next = take(fixture().client("b"));

        assertThat(hold.isValid()).isFalse();
        assertThat(hold.lost()).isNotDone();
        next.release();
    }

    @Test
    void aValueIsFoundByTheNextHolder() throws Exception {
        fixture().requires(Capability.STORE_TIME);
        fixture().leavesSomethingToClear();
        Client next = fixture().client("b");
        Hold first = take(fixture().client("a"));
        assertThat(first.attached()).isEmpty();
        first.attach("up to row 42", KEPT.multipliedBy(4));
        long begin = fixture().clock().nanos();
        first.attach("up to row 43 \u2013 \"done\"\n", KEPT.multipliedBy(4));
        first.release();

        Hold second = take(next);

        LockInfo seen = lockOf(next).inspect();
        Await.withinLease(
                fixture().clock(), begin, KEPT.multipliedBy(4), "a change of holders and an inspection of the lock");
        assertThat(second.attached())
                .get()
                .extracting(LockInfo.AttachedValue::text)
                .isEqualTo("up to row 43 \u2013 \"done\"\n");
        assertThat(seen.value()).isPresent();
        second.release();
    }

    @Test
    void aValueWithoutATimeStaysWhileTheLockIsInUse() throws Exception {
        Client client = fixture().client("a");
        Client next = fixture().client("b");
        Hold first = take(client);
        first.attach("for whoever comes", Duration.ZERO);
        CompletableFuture<Hold> turn = lockOf(next).acquireAsync();
        fixture().awaitWaiters(client, 1);
        first.release();

        Hold second = Await.get(turn);

        assertThat(second.attached())
                .get()
                .extracting(LockInfo.AttachedValue::text)
                .isEqualTo("for whoever comes");
        second.release();
        assertThat(lockOf(client).inspect().value()).isEmpty();
    }

    @Test
    void aValueIsGoneWhenItsTimeIsOver() throws Exception {
        fixture().requires(Capability.STORE_TIME);
        Client client = fixture().client("a");
        Hold first = take(client);
        first.attach("short-lived", KEPT);
        first.release();

        Await.until("the value is gone", () -> lockOf(client).inspect().value().isEmpty());

        Hold second = take(client);
        assertThat(second.attached()).isEmpty();
        second.release();
    }

    @Test
    void aLostHoldCannotAttachAValue() throws Exception {
        fixture().requires(Capability.STORE_TIME);
        Client client = fixture().client("a");
        Hold hold = take(client);
        lockOf(fixture().client("admin")).breakHolds("stuck");

        assertThatThrownBy(() -> hold.attach("too late", KEPT)).isInstanceOf(LockLostException.class);

        assertThat(lockOf(client).inspect().value()).isEmpty();
    }

    @Test
    void aMinimumHoldTimeOutlastsTheRelease() throws Exception {
        fixture().requires(Capability.STORE_TIME);
        Client client = fixture().client("a");
        Client other = fixture().client("b");
        assertThat(lockOf(other).inspect().isFree()).isTrue();
        long begin = fixture().clock().nanos();
        lockOf(client).acquire(within(Await.SOON).holdAtLeast(KEPT)).release();

        LockInfo seen = lockOf(other).inspect();
        Optional<Hold> early = lockOf(other).tryAcquire();
        Await.withinLease(
                fixture().clock(),
                begin,
                KEPT.minusMillis(50),
                "an inspection of the lock and an attempt to acquire it");
        assertThat(early).isEmpty();
        assertThat(seen.holders())
                .singleElement()
                .satisfies(holder -> assertThat(holder.grant().released()).isTrue());
        CompletableFuture<Hold> turn = takeLater(other);
        Hold next = Await.get(turn, KEPT.plus(GRACE).plus(fixture().clockError()));

        assertThat(Duration.ofNanos(fixture().clock().nanos() - begin)).isGreaterThanOrEqualTo(KEPT.minusMillis(50));
        next.release();
    }

    @Test
    void aHoldThatExpiresKeepsItsMinimumHoldTime() throws Exception {
        fixture().requires(Capability.STORE_TIME);
        Client other = fixture().client("b");
        // The session has the same lease: on a busy machine one that is shorter may end, and free the lock, before.
        Hold hold = lockOf(fixture().client("a"))
                .acquire(within(Await.SOON)
                        .lease(Duration.ofSeconds(3))
                        .withoutRenewal()
                        .holdAtLeast(Duration.ofMinutes(5)));

        Await.expiry(hold);
        Await.until(
                "the place knows",
                () -> lockOf(other).inspect().holders().stream()
                        .allMatch(holder -> holder.grant().released()));

        assertThat(lockOf(other).tryAcquire()).isEmpty();
        lockOf(other).breakHolds("the test is over");
    }

    @Test
    void aValueWithTheMaximumRetentionNeedsNoClock() throws Exception {
        fixture().requires(Capability.FIFO);
        try (Hold first = take(fixture().client("a"))) {
            first.attach("done", Duration.ofDays(3650));
        }

        try (Hold next = take(fixture().client("b"))) {
            assertThat(next.attached().orElseThrow().text()).isEqualTo("done");
            next.attach("", Duration.ZERO);
        }
    }

    @Test
    void featuresThatNeedAClockAreRefusedWithoutOne() throws Exception {
        fixture().requiresAbsenceOf(Capability.STORE_TIME);
        Client client = fixture().client("a");

        assertThatThrownBy(() -> lockOf(client).acquire(within(Await.SOON).holdAtLeast(KEPT)))
                .isInstanceOf(NotPermittedException.class)
                .hasMessageContaining("STORE_TIME");
        Hold hold = take(client);
        assertThatThrownBy(() -> hold.attach("up to row 42", KEPT))
                .isInstanceOf(NotPermittedException.class)
                .hasMessageContaining("STORE_TIME");
        assertThat(hold.isValid()).isTrue();
        hold.release();
    }

    @Test
    void theHoldersDeathEndsTheMinimumHoldTime() throws Exception {
        fixture().requires(Capability.STORE_TIME);
        fixture().requires(Fault.CUT_OFF);
        Client dead = fixture().client("dead", SHORT_LEASE);
        Hold hold = lockOf(dead).acquire(within(Await.SOON).holdAtLeast(Duration.ofMinutes(5)));
        CompletableFuture<Hold> turn = queueUp(fixture().client("b"), 0);

        dead.faults().cutOff();

        Await.get(turn, SHORT_LEASE.plus(GRACE)).release();
        assertThat(hold.isValid()).isFalse();
    }

    @Test
    void anExceptionInACallbackIsHarmless() throws Exception {
        Client client = fixture().client("a");
        Hold hold = take(client);
        hold.onContended(() -> {
            throw new IllegalStateException("planted");
        });
        CompletableFuture<Hold> turn = queueUp(fixture().client("b"), 0);

        assertThat(hold.isValid()).isTrue();
        hold.release();
        Await.get(turn).release();
        take(client).release();
    }

    @Test
    void aTextWithHalfACharacterIsRefusedAtOnce() throws Exception {
        Client client = fixture().client("a");
        Hold hold = take(client);
        String half = "a\ud83d";
        List<ThrowingCallable> all = List.of(
                () -> hold.attach(half, Duration.ofSeconds(1)),
                () -> lockOf(client).breakHolds(half),
                () -> client.locker().names(half, "", 1),
                () -> LockerOptions.defaults().withHolder(half),
                () -> AcquireOptions.defaults().purpose(half),
                () -> client.lock(half));

        assertThat(all)
                .allSatisfy(one -> assertThatThrownBy(one)
                        .isInstanceOf(IllegalArgumentException.class)
                        .hasMessageContaining("surrogate"));

        assertThat(hold.release()).isEqualTo(Release.RELEASED);
    }

    @Test
    void aValueMayHaveAnyCharacter() throws Exception {
        fixture().requires(Capability.STORE_TIME);
        Client client = fixture().client("a");
        Hold hold = take(client);

        hold.attach("a\ud83d\ude00", Duration.ofMinutes(5));

        assertThat(lockOf(client).inspect().value().orElseThrow().text()).isEqualTo("a\ud83d\ude00");
        hold.attach("", Duration.ZERO);
        assertThat(hold.release()).isEqualTo(Release.RELEASED);
    }
}
