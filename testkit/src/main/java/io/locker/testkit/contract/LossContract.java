package io.locker.testkit.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.AcquireOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.Hold;
import io.locker.api.LockLostException;
import io.locker.api.Loss;
import io.locker.api.Release;
import io.locker.testkit.Await;
import io.locker.testkit.DetectsKnownFault;
import io.locker.testkit.PauseMeter;
import io.locker.testkit.check.MutualExclusion;
import io.locker.testkit.check.ResourceAccess.Kind;
import io.locker.testkit.contract.LockSubject.Client;
import io.locker.testkit.fault.Fault;
import io.locker.testkit.resource.MemoryFencedResource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Losing a hold: it is told, it is harmless, and what comes after is in order. */
abstract class LossContract extends ContractPart {
    /** By when another holds what a client with a short lease has lost. */
    private static final Duration RECOVERY = SHORT_LEASE.plus(GRACE);

    private Client victim() {
        return fixture().client("victim", SHORT_LEASE);
    }

    /** Stops the victim until somebody else has its lock. */
    private Hold overtake(Client victim, Client next) throws Exception {
        fixture().requires(Fault.PAUSE);
        CompletableFuture<Hold> turn = queueUp(next, 0);
        victim.faults().pause();
        return Await.get(turn, RECOVERY);
    }

    @Test
    @DetectsKnownFault({"A6", "U1", "U5", "U17"})
    void aCutOffHolderLearnsOfItsLossBeforeTheNextGrant() throws Exception {
        fixture().requires(Fault.CUT_OFF);
        Client victim = victim();
        Hold hold = take(victim);
        AtomicInteger told = new AtomicInteger();
        CompletableFuture<Loss> loss = hold.lost().whenComplete((lost, failure) -> told.incrementAndGet());
        CompletableFuture<Hold> turn = queueUp(fixture().client("b"), 0);
        CompletableFuture<Boolean> validWhenGranted = turn.thenApply(next -> hold.isValid());

        long cut = System.nanoTime();
        victim.faults().cutOff();

        Hold next = Await.get(turn, RECOVERY);
        assertThat(Await.get(validWhenGranted)).isFalse();
        Loss lost = Await.get(loss, Duration.ofMillis(500));
        // A client whose heartbeat is late by a sixth of the lease may rightly blame its own pause.
        boolean stoodStill = PauseMeter.since(cut).compareTo(SHORT_LEASE.dividedBy(6)) >= 0;
        if (!stoodStill || lost.reason() != Loss.Reason.PAUSED) {
            assertThat(Await.loss(hold).reason()).isEqualTo(Loss.Reason.BACKEND_DOWN);
        }
        assertThat(lost.token()).isEqualTo(hold.token()).isLessThan(next.token());
        Await.always(SHORT_LEASE, "told once", () -> told.get() == 1);
        next.release();
    }

    @Test
    @DetectsKnownFault({"A9", "U1"})
    void theFirstCheckAfterAPauseFails() throws Exception {
        fixture().requires(Fault.PAUSE);
        Client victim = victim();
        Hold hold = take(victim);
        victim.faults().pause();
        fixture().letPass(SHORT_LEASE);

        assertThat(hold.isValid()).isFalse();
        assertThat(hold.remaining()).isZero();
        assertThatThrownBy(hold::check)
                .isInstanceOfSatisfying(
                        LockLostException.class,
                        lost -> assertThat(lost.loss().reason()).isEqualTo(Loss.Reason.PAUSED));
        victim.faults().resume();

        assertThat(Await.get(hold.lost(), GRACE).reason()).isEqualTo(Loss.Reason.PAUSED);
    }

    @Test
    @DetectsKnownFault({"A2", "A10", "U5"})
    void aLateWriteOfAPausedHolderIsRefused() throws Exception {
        MemoryFencedResource register = new MemoryFencedResource();
        Client victim = victim();
        Hold hold = take(victim);
        assertThat(register.access(hold.token(), "victim", Kind.WRITE)).isTrue();
        Hold next = overtake(victim, fixture().client("b"));
        assertThat(register.access(next.token(), "b", Kind.WRITE)).isTrue();
        victim.faults().resume();

        assertThat(register.access(hold.token(), "victim", Kind.WRITE)).isFalse();
        assertThat(MutualExclusion.atResource(register.accesses())).isEmpty();
        next.release();
    }

    @Test
    @DetectsKnownFault("A16")
    void aSleepThatStopsTheClockIsCaughtByTheToken() throws Exception {
        fixture().requires(Fault.PAUSE);
        MemoryFencedResource register = new MemoryFencedResource();
        Client sleeper = victim();
        Hold hold = take(sleeper);
        CompletableFuture<Hold> turn = queueUp(fixture().client("b"), 0);
        sleeper.faults().sleep();
        Hold next = Await.get(turn, RECOVERY);
        assertThat(register.access(next.token(), "b", Kind.WRITE)).isTrue();

        assertThat(register.access(hold.token(), "sleeper", Kind.WRITE)).isFalse();
        sleeper.faults().resume();

        assertThat(Await.get(hold.lost(), RECOVERY).token()).isEqualTo(hold.token());
        assertThat(hold.isValid()).isFalse();
        next.release();
    }

    @Test
    @DetectsKnownFault({"D1", "D3", "U7", "I2"})
    void aLostHoldCannotReleaseItsSuccessor() throws Exception {
        Client victim = victim();
        Hold hold = take(victim);
        long token = hold.token().value();
        Hold next = overtake(victim, fixture().client("b"));
        victim.faults().resume();
        Await.get(hold.lost());

        assertThat(hold.release()).isEqualTo(Release.ALREADY_LOST);
        hold.close();

        assertThat(hold.token().value())
                .isEqualTo(token)
                .isLessThan(next.token().value());
        assertThat(next.isValid()).isTrue();
        assertThat(lockOf(fixture().client("c")).tryAcquire()).isEmpty();
        assertThat(next.release()).isEqualTo(Release.RELEASED);
    }

    @Test
    @DetectsKnownFault("A5")
    void anEntryOfTheOldSessionIsNotTakenForTheNew() throws Exception {
        fixture().requires(Fault.PAUSE);
        Client victim = victim();
        Client other = fixture().client("c");
        assertThat(lockOf(other).inspect().isFree()).isTrue();
        Hold old = take(victim);
        Hold between = overtake(victim, fixture().client("b"));
        victim.faults().resume();
        Await.get(old.lost());
        CompletableFuture<Hold> again = queueUp(victim, 0);
        between.release();

        Hold fresh = Await.get(again);

        assertThat(fresh.token()).isGreaterThan(between.token());
        assertThat(old.release()).isEqualTo(Release.ALREADY_LOST);
        boolean taken = lockOf(other).tryAcquire().isPresent();
        Await.staysValid(Duration.ZERO, fresh);
        assertThat(taken).isFalse();
        fresh.release();
    }

    @Test
    @DetectsKnownFault({"A5", "C9"})
    void aClientCanAcquireALostLockAgain() throws Exception {
        fixture().requires(Fault.PAUSE);
        Client victim = victim();
        Hold old = take(victim);
        victim.faults().pause();
        Await.until("the lease has expired", () -> !old.isValid());
        victim.faults().resume();
        Await.get(old.lost());

        Hold fresh = take(victim);

        assertThat(fresh.token()).isGreaterThan(old.token());
        assertThat(old.isValid()).isFalse();
        assertThat(fresh.release()).isEqualTo(Release.RELEASED);
    }

    @Test
    @DetectsKnownFault({"A1", "U22"})
    void aWaiterWhoseSessionDiedIsNeverGranted() throws Exception {
        fixture().requires(Fault.PAUSE);
        Hold hold = take(fixture().client("a"));
        Client dead = victim();
        CompletableFuture<Hold> deadTurn = queueUp(dead, 0);
        CompletableFuture<Hold> living = queueUp(fixture().client("c"), 1);
        dead.faults().pause();
        fixture().letPass(SHORT_LEASE);
        assertThat(deadTurn).isNotDone();

        hold.release();
        Hold next = Await.get(living, RECOVERY.plus(SHORT_LEASE));
        dead.faults().resume();

        assertThat(deadTurn).isNotDone();
        assertThat(next.isValid()).isTrue();
        assertThat(next.release()).isEqualTo(Release.RELEASED);
        try (Hold inNewSession = Await.get(deadTurn)) {
            assertThat(inNewSession.token()).isGreaterThan(next.token());
        }
    }

    @Test
    @DetectsKnownFault("A6")
    void closingTheClientTellsItsHolds() throws Exception {
        Client client = fixture().client("a");
        Hold hold = take(client);

        client.locker().close();

        assertThat(Await.get(hold.lost()).reason()).isEqualTo(Loss.Reason.CLOSED);
        assertThat(hold.isValid()).isFalse();
        assertThat(hold.release()).isEqualTo(Release.ALREADY_LOST);
    }

    @Test
    @RunsOnEveryBackend
    void anAbandonedClientLosesItsHoldsAndReleasesNothing() throws Exception {
        fixture().leavesSomethingToClear();
        Client other = fixture().client("b");
        Client client = fixture().client("a", Duration.ofSeconds(5));
        Hold hold = take(client);
        CompletableFuture<Hold> ownWaiter = client.lock(fixture().name()).acquireAsync(AcquireOptions.defaults());
        long validUntil = fixture().clock().nanos() + hold.remaining().toNanos();

        client.locker().abandon();
        client.locker().close();

        assertThat(Await.get(hold.lost()).reason()).isEqualTo(Loss.Reason.CLOSED);
        assertThat(hold.release()).isEqualTo(Release.ALREADY_LOST);
        Await.until("the client's waiter has failed", ownWaiter::isCompletedExceptionally);
        try (Hold next = other.lock(fixture().name()).acquire(AcquireOptions.within(Await.SOON))) {
            assertThat(fixture().clock().nanos() - validUntil).isNotNegative();
            assertThat(next.token()).isGreaterThan(hold.token());
        }
    }

    @Test
    void theSignalOfLossCannotBeForged() throws Exception {
        Hold hold = take(fixture().client("a"));

        assertThat(hold.lost().cancel(true)).isTrue();
        hold.lost().obtrudeValue(new Loss(Loss.Reason.EXPIRED, hold.name(), hold.token(), ""));

        assertThat(hold.isValid()).isTrue();
        assertThat(hold.lost()).isNotDone();
        assertThat(hold.release()).isEqualTo(Release.RELEASED);
    }

    @Test
    @DetectsKnownFault("A6")
    void aClosingClientDoesNotGrantLocksToItsOwnWaiters() throws Exception {
        Client client = fixture().client("a");
        Hold hold = take(client);
        List<CompletableFuture<Hold>> waiting = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            waiting.add(lockOf(client).acquireAsync());
        }
        Await.get(
                client.lock(fixture().name() + "/behind").acquireAsync()); // asked for last, so the others wait by now

        client.locker().close();

        assertThat(hold.isValid()).isFalse();
        for (CompletableFuture<Hold> one : waiting) {
            assertThatThrownBy(() -> Await.get(one))
                    .cause()
                    .isInstanceOfAny(BackendUnavailableException.class, IllegalStateException.class);
        }
    }

    @Test
    @DetectsKnownFault("E5")
    void aClosedClientRefusesCalls() {
        Client client = fixture().client("a");
        client.locker().close();

        assertThatThrownBy(() -> lockOf(client).tryAcquire()).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> lockOf(client).acquire()).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> lockOf(client).takeTicket()).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> Await.get(lockOf(client).acquireAsync()))
                .hasCauseInstanceOf(IllegalStateException.class);
    }

    @Test
    @DetectsKnownFault("U1")
    void aListenerAddedAfterALossIsNotified() throws Exception {
        Client client = fixture().client("a");
        Hold hold = take(client);
        client.locker().close();
        Await.get(hold.lost());

        assertThat(Await.get(hold.lost(), GRACE).token()).isEqualTo(hold.token());
    }
}
