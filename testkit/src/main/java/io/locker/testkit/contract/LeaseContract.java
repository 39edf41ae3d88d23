package io.locker.testkit.contract;

import static io.locker.api.AcquireOptions.within;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.Hold;
import io.locker.api.Loss;
import io.locker.api.Release;
import io.locker.testkit.Await;
import io.locker.testkit.DetectsKnownFault;
import io.locker.testkit.contract.LockSubject.Client;
import io.locker.testkit.fault.CallCounts;
import io.locker.testkit.fault.Fault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Renewal: it goes on, it is retried, it ends; and what bounds a hold in time. */
abstract class LeaseContract extends ContractPart {

    @Test
    @DetectsKnownFault("U16")
    void aHoldOutlivesTenLeases() throws Exception {
        Duration lease = Duration.ofSeconds(2);
        Hold hold = take(fixture().client("a", lease));

        fixture().staysValid(lease.multipliedBy(10), hold);

        assertThat(hold.release()).isEqualTo(Release.RELEASED);
    }

    @Test
    @DetectsKnownFault({"A7", "U4", "I4"})
    void aRenewalThatFailedIsRetried() throws Exception {
        fixture().requires(Fault.FAILED_BEATS);
        Client client = fixture().client("a", SHORT_LEASE);
        Hold hold = take(client);

        for (int i = 0; i < 2; i++) {
            client.faults().failBeats(1);
            fixture().staysValid(SHORT_LEASE, hold);
        }

        assertThat(hold.lost()).isNotDone();
        assertThat(hold.release()).isEqualTo(Release.RELEASED);
    }

    @Test
    @DetectsKnownFault({"A7", "D2"})
    void aFailingRenewalIsReportedAndTheClientContinues() throws Exception {
        fixture().requires(Fault.FAILED_BEATS);
        Client client = fixture().client("a", SHORT_LEASE);
        Hold hold = take(client);

        client.faults().failBeats(Integer.MAX_VALUE);

        Await.get(hold.lost(), SHORT_LEASE.plus(GRACE));
        assertThat(Await.loss(hold).reason()).isEqualTo(Loss.Reason.BACKEND_DOWN);
        client.faults().failBeats(0);
        Hold fresh = take(client);
        fixture().staysValid(SHORT_LEASE.multipliedBy(2), fresh);
        assertThat(fresh.release()).isEqualTo(Release.RELEASED);
    }

    @Test
    @DetectsKnownFault({"A8", "U4"})
    void nothingIsRenewedAfterTheRelease() throws Exception {
        fixture().requires(Fault.COUNTED_CALLS);
        Duration lease = SHORT_LEASE.dividedBy(2);
        Client client = fixture().client("a", lease);
        take(client).release();
        CallCounts released = client.faults().calls();

        // A subscription that begins only now makes the client read once, because it may have missed a wake-up.
        Await.always(lease.multipliedBy(3), "no request for the lock", () -> {
            CallCounts later = client.faults().calls().since(released);
            return later.roundTrips() <= Math.min(1, later.reads());
        });

        client.locker().close();
        CallCounts closed = client.faults().calls();
        Await.always(lease, "no request at all", () -> client.faults().calls().equals(closed));
    }

    @Test
    @DetectsKnownFault("A14")
    void theLeaseCountsFromTheFirstSending() throws Exception {
        fixture().requires(Fault.SLOW_REPLIES);
        Duration delay = Duration.ofMillis(400);
        Duration lease = Duration.ofSeconds(2);
        Client client = fixture().client("a", lease);
        client.faults().delayReplies(delay);
        Hold hold = take(client);

        Await.always(
                lease,
                "the time in transit does not extend the lease",
                () -> hold.remaining().compareTo(lease.minus(delay)) <= 0);

        Await.staysValid(Duration.ZERO, hold);
        hold.release();
    }

    @Test
    @DetectsKnownFault({"U16", "I1"})
    void maxHoldEndsAHoldInSpiteOfRenewal() throws Exception {
        Client client = fixture().client("a");
        Duration longest = Duration.ofMillis(700);
        long begin = System.nanoTime();
        Hold hold = lockOf(client).acquire(within(Await.SOON).maxHold(longest));
        CompletableFuture<Hold> next = takeLater(fixture().client("b"));

        Hold later = Await.get(next, longest.plus(GRACE));

        assertThat(Duration.ofNanos(System.nanoTime() - begin)).isGreaterThanOrEqualTo(longest.minusMillis(100));
        assertThat(hold.isValid()).isFalse();
        assertThat(Await.get(hold.lost()).reason()).isEqualTo(Loss.Reason.EXPIRED);
        assertThat(hold.release()).isEqualTo(Release.ALREADY_LOST);
        later.release();
    }

    @Test
    @DetectsKnownFault("I1")
    void aLeaseThatIsNotRenewedEnds() throws Exception {
        Client client = fixture().client("a");
        long begin = System.nanoTime();
        Hold hold = lockOf(client).acquire(within(Await.SOON).lease(SHORT_LEASE).withoutRenewal());
        CompletableFuture<Hold> next = takeLater(fixture().client("b"));

        Hold later = Await.get(next, SHORT_LEASE.plus(GRACE));

        assertThat(Duration.ofNanos(System.nanoTime() - begin)).isGreaterThanOrEqualTo(SHORT_LEASE.dividedBy(2));
        assertThat(hold.isValid()).isFalse();
        assertThat(Await.expiry(hold).reason()).isEqualTo(Loss.Reason.EXPIRED);
        later.release();
    }

    @Test
    @DetectsKnownFault("U16")
    void aCustomLeaseIsRenewedToo() throws Exception {
        Hold hold = lockOf(fixture().client("a")).acquire(within(Await.SOON).lease(SHORT_LEASE));

        fixture().staysValid(SHORT_LEASE.multipliedBy(2), hold);

        assertThat(hold.remaining()).isLessThanOrEqualTo(SHORT_LEASE);
        assertThat(hold.release()).isEqualTo(Release.RELEASED);
    }

    @Test
    @DetectsKnownFault("U16")
    void aCustomLeaseDeterminesHowFastOthersRecover() throws Exception {
        fixture().requires(Fault.CUT_OFF);
        Client client = fixture().client("a");
        Hold hold = lockOf(client).acquire(within(Await.SOON).lease(SHORT_LEASE));
        CompletableFuture<Hold> next = queueUp(fixture().client("b"), 0);

        client.faults().cutOff();

        Await.get(next, SHORT_LEASE.plus(GRACE)).release();
        assertThat(hold.isValid()).isFalse();
    }

    @Test
    void onDangerFiresBeforeTheLoss() throws Exception {
        fixture().requires(Fault.CUT_OFF);
        // The warning has a third of the lease to arrive, and a heartbeat may be late by almost as much.
        Duration lease = SHORT_LEASE.multipliedBy(4);
        Client client = fixture().client("a", lease);
        Hold hold = take(client);
        CompletableFuture<Boolean> stillValid = new CompletableFuture<>();
        hold.onDanger(lease.dividedBy(3), () -> stillValid.complete(hold.isValid()));
        fixture().staysValid(lease.multipliedBy(2).dividedBy(3), hold);
        assertThat(stillValid).as("danger while renewed").isNotDone();

        client.faults().cutOff();

        assertThat(Await.get(stillValid, lease.plus(GRACE))).isTrue();
        Await.get(hold.lost());
    }

    @Test
    void onDangerDoesNotFireAfterTheRelease() throws Exception {
        Client client = fixture().client("a", SHORT_LEASE);
        Hold hold = take(client);
        AtomicInteger told = new AtomicInteger();
        hold.onDanger(Duration.ofMillis(900), told::incrementAndGet);

        hold.release();

        int before = told.get();
        Await.always(SHORT_LEASE, "nothing is told", () -> told.get() == before);
    }

    @Test
    @DetectsKnownFault("C8")
    void aCallbackThatBlocksStopsNothingElse() throws Exception {
        Client client = fixture().client("a", SHORT_LEASE);
        CompletableFuture<Boolean> end = new CompletableFuture<>();
        CompletableFuture<Boolean> began = new CompletableFuture<>();
        Hold before = take(fixture().client("b"));
        CompletableFuture<Boolean> blocked = lockOf(client).acquireAsync().thenApply(hold -> {
            began.complete(true);
            boolean ended = end.join();
            hold.release();
            return ended;
        });
        before.release();
        Await.get(began);

        Hold other = take(client.lock(fixture().name() + "/other"));
        fixture().staysValid(SHORT_LEASE.multipliedBy(2), other);
        Hold third = take(client.lock(fixture().name() + "/third"));

        assertThat(third.release()).isEqualTo(Release.RELEASED);
        assertThat(other.release()).isEqualTo(Release.RELEASED);
        end.complete(true);
        assertThat(Await.get(blocked)).isTrue();
    }

    @Test
    @DetectsKnownFault("U15")
    void manyHoldsCostOneHeartbeat() throws Exception {
        fixture().requiresManyWrites();
        fixture().requires(Fault.COUNTED_CALLS);
        Client client = fixture().client("a", SHORT_LEASE.multipliedBy(2));
        List<Hold> holds = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            holds.add(take(client.lock(fixture().name() + "/" + i)));
        }
        long begin = fixture().clock().nanos();
        CallCounts before = client.faults().calls();

        fixture().staysValid(SHORT_LEASE.multipliedBy(3), holds.getFirst());
        for (Hold hold : holds) {
            Await.staysValid(Duration.ZERO, hold);
        }

        CallCounts spent = client.faults().calls().since(before);
        long shortLeases = 1 + (fixture().clock().nanos() - begin) / SHORT_LEASE.toNanos();
        assertThat(spent.beats()).isBetween(1L, 14 * shortLeases);
        // To renew each of them would cost a request for each and heartbeat. A holder that gets no wake-ups reads
        // each of its locks every ten seconds, and the search for dead sessions reads a hundred locks a minute.
        Duration watched = Duration.ofNanos(fixture().clock().nanos() - begin);
        long polls = 1 + watched.toSeconds() / 10;
        long sweeps = 1 + watched.toMinutes();
        assertThat(spent.reads()).isLessThan(50 + 100 * (polls + sweeps));
        assertThat(spent.writes()).isLessThan(50);
        holds.forEach(Hold::close);
    }
}
