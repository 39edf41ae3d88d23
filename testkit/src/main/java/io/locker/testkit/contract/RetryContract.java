package io.locker.testkit.contract;

import static io.locker.api.AcquireOptions.within;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.locker.LockerOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.DistributedSemaphore;
import io.locker.api.Hold;
import io.locker.api.LockException;
import io.locker.api.LockInfo;
import io.locker.api.LockTimeoutException;
import io.locker.api.MultiHold;
import io.locker.api.NotPermittedException;
import io.locker.api.OutcomeUnknownException;
import io.locker.api.Ticket;
import io.locker.api.Waiting;
import io.locker.spi.Capability;
import io.locker.testkit.Await;
import io.locker.testkit.DetectsKnownFault;
import io.locker.testkit.contract.LockSubject.Client;
import io.locker.testkit.fault.CallCounts;
import io.locker.testkit.fault.Fault;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Requests whose outcome is unknown, that come late, or do not come at all: nothing happens twice, nothing is lost. */
abstract class RetryContract extends ContractPart {
    private static final Duration LATE = Duration.ofMillis(150);
    /** Less than an answer takes: the time to wait is for waiting, and the backend is heard in any case. */
    private static final Duration SHORT = Duration.ofMillis(50);

    private static final Duration SLOW = Duration.ofMillis(700);

    /** Acquires through a fault: either there is a hold, or a failure that says that the outcome is not known. */
    private Optional<Hold> tryThroughFault(Client client) throws InterruptedException {
        try {
            return Optional.of(take(client));
        } catch (OutcomeUnknownException | BackendUnavailableException unsure) {
            return Optional.empty();
        }
    }

    private void awaitLateWrites(Client client, Duration delay) {
        fixture().letPass(delay);
        Await.until("the delayed writes are applied", () -> !client.faults().hasLateWrites());
    }

    private void assertFreeForGood(Client observer) throws InterruptedException {
        Hold probe = take(observer);
        probe.release();
        Await.until(
                "the lock has no holders or waiters",
                () -> isFree(lockOf(observer).inspect()));
        long end = System.nanoTime() + LATE.multipliedBy(2).toNanos();
        while (System.nanoTime() - end < 0) {
            LockInfo seen = lockOf(observer).inspect();
            assertThat(isFree(seen)).as(seen.explain()).isTrue();
            fixture().letPass(Duration.ofMillis(2));
        }
    }

    private static boolean isFree(LockInfo seen) {
        return seen.isFree() && seen.waiters().isEmpty();
    }

    @Test
    @DetectsKnownFault({"E1", "E3"})
    void anAcquireWithoutAnAnswerTakesAtMostOnce() throws Exception {
        fixture().requires(Fault.LOST_REPLIES);
        Client observer = fixture().client("observer");
        for (int lost = 1; lost <= 3; lost++) {
            Client client = fixture().client("a" + lost);
            client.faults().loseReplies(lost);

            Optional<Hold> hold = tryThroughFault(client);

            client.faults().loseReplies(0);
            assertThat(lockOf(observer).inspect().holders()).hasSizeLessThanOrEqualTo(1);
            hold.ifPresent(good -> assertThat(good.isValid()).isTrue());
            hold.ifPresent(Hold::release);
            assertFreeForGood(observer);
        }
    }

    @Test
    @DetectsKnownFault({"E1", "E3"})
    void aClaimWithoutAnAnswerStandsInTheQueueAtMostOnce() throws Exception {
        fixture().requires(Fault.LOST_REPLIES);
        Client observer = fixture().client("observer");
        for (int lost = 1; lost <= 3; lost++) {
            Hold before = take(observer);
            Client client = fixture().client("a" + lost);
            client.faults().loseReplies(lost);
            CompletableFuture<Optional<Hold>> turn = fixture().start(() -> tryThroughFault(client));
            Await.always(
                    LATE,
                    "at most one claim",
                    () -> lockOf(observer).inspect().waiters().size() <= 1);

            before.release();

            Await.get(turn).ifPresent(Hold::release);
            client.faults().loseReplies(0);
            assertFreeForGood(observer);
        }
    }

    @Test
    @DetectsKnownFault({"E1", "F2", "U21"})
    void permitsWithoutAnAnswerAreTakenAtMostOnce() throws Exception {
        fixture().requires(Fault.LOST_REPLIES);
        fixture().requires(Capability.SHARED);
        Client client = fixture().client("a");
        DistributedSemaphore semaphore = client.locker().semaphore(fixture().name(), 3);
        Hold other =
                fixture().client("b").locker().semaphore(fixture().name(), 3).acquire(1, within(Await.SOON));
        client.faults().loseReplies(2);

        Hold hold = semaphore.acquire(1, within(Await.SOON));
        client.faults().loseReplies(0);

        Hold last = semaphore.tryAcquire(1).orElseThrow();
        assertThat(semaphore.tryAcquire(1)).isEmpty();
        hold.release();
        last.release();
        other.release();
    }

    @Test
    @DetectsKnownFault({"E1", "E4"})
    void aLateAcquireLeavesNoOrphan() throws Exception {
        fixture().requires(Fault.LATE_WRITES);
        Client observer = fixture().client("observer");
        for (int writes = 1; writes <= 2; writes++) {
            Client client = fixture().client("a" + writes);
            client.faults().delayWrites(writes, LATE);

            Optional<Hold> hold = tryThroughFault(client);

            hold.ifPresent(Hold::close);
            awaitLateWrites(client, LATE);
            assertFreeForGood(observer);
        }
    }

    @Test
    @DetectsKnownFault({"E3", "E4"})
    void aLateClaimOfACallerThatGaveUpLeavesNoOrphan() throws Exception {
        fixture().requires(Fault.LATE_WRITES);
        Client observer = fixture().client("observer");
        Hold before = take(observer);
        Client client = fixture().client("a");
        client.faults().delayWrites(1, LATE.multipliedBy(2));

        assertThatThrownBy(() -> lockOf(client).acquire(within(LATE))).isInstanceOf(LockException.class);

        awaitLateWrites(client, LATE.multipliedBy(2));
        before.release();
        assertFreeForGood(observer);
    }

    @Test
    @DetectsKnownFault({"D2", "E4", "U24"})
    void aLateReleaseDoesNotHitTheNextHold() throws Exception {
        fixture().requires(Fault.LATE_WRITES);
        Client client = fixture().client("a");
        Client other = fixture().client("b");
        Hold first = take(client);
        client.faults().delayWrites(1, LATE);
        first.close();

        Hold second = take(client);

        Await.always(
                LATE.multipliedBy(2),
                "the second hold is not released by the first",
                () -> second.isValid() && lockOf(other).tryAcquire().isEmpty());
        second.release();
        assertFreeForGood(other);
    }

    @Test
    @DetectsKnownFault({"D2", "U24"})
    void theLockStaysUsableAfterAnUnansweredRelease() throws Exception {
        fixture().requires(Fault.LOST_REPLIES);
        Client client = fixture().client("a");
        Client other = fixture().client("b");
        for (int lost = 1; lost <= 3; lost++) {
            Hold hold = take(client);
            client.faults().loseReplies(lost);
            hold.close();
            client.faults().loseReplies(0);

            take(client).release();
            take(other).release();
            assertFreeForGood(other);
        }
    }

    @Test
    @DetectsKnownFault({"D2", "U24"})
    void aFailedReleaseIsRepeated() throws Exception {
        fixture().requires(Fault.CUT_OFF);
        Client client = fixture()
                .client(LockerOptions.defaults()
                        .withLease(ContractFixture.LONG_LEASE)
                        .withRequestTimeout(LATE.multipliedBy(4)));
        Hold hold = take(client);
        CompletableFuture<Hold> turn = queueUp(fixture().client("b"), 0);
        client.faults().cutOff();
        hold.close();
        assertThat(hold.isValid()).isFalse();

        client.faults().reconnect();

        Await.get(turn, ContractFixture.LONG_LEASE.dividedBy(2)).release();
    }

    @Test
    @DetectsKnownFault("H3")
    void inAnOutageAnAcquireBacksOffAndFailsInTime() throws Exception {
        fixture().requires(Fault.CUT_OFF, Fault.COUNTED_CALLS);
        Client client = fixture().client("a");
        take(client).release();
        client.faults().cutOff();
        CallCounts before = client.faults().calls();

        LockException failure =
                catchThrowableOfType(LockException.class, () -> lockOf(client).acquire(within(Duration.ofSeconds(1))));

        assertThat(failure).isInstanceOfAny(BackendUnavailableException.class, LockTimeoutException.class);
        assertThat(failure.retryIsSafe()).isTrue();
        assertThat(client.faults().calls().since(before).roundTrips()).isLessThan(200);
        assertThatThrownBy(() -> lockOf(client).tryAcquire()).isInstanceOf(BackendUnavailableException.class);
        client.faults().reconnect();
        take(client).release();
    }

    @Test
    @DetectsKnownFault("U27")
    void theWaitTimeAlsoCoversReachingTheBackend() throws Exception {
        fixture().requires(Fault.CUT_OFF);
        Client client = fixture().client("a");
        client.faults().cutOff();

        CompletableFuture<Hold> turn = takeLater(client);
        CompletableFuture<Hold> later = lockOf(client).acquireAsync(within(Await.SOON));
        Await.always(LATE.multipliedBy(2), "nobody gives up", () -> !turn.isDone() && !later.isDone());
        client.faults().reconnect();

        Await.get(CompletableFuture.allOf(turn.thenAccept(Hold::close), later.thenAccept(Hold::close)));
        assertFreeForGood(client);
    }

    @Test
    @DetectsKnownFault("U27")
    void aWaiterThatLosesItsPlaceQueuesAgainWithinItsLimit() throws Exception {
        fixture().requires(Fault.CUT_OFF);
        Hold hold = take(fixture().client("a"));
        Client waiter = fixture().client(LockerOptions.defaults().withLease(LATE.multipliedBy(2)));
        CompletableFuture<Hold> turn = lockOf(waiter).acquireAsync(within(Await.SOON));
        fixture().awaitWaiters(waiter, 1);
        waiter.faults().cutOff();
        Await.always(LATE.multipliedBy(6), "the client waits for longer than its lease", () -> !turn.isDone());

        waiter.faults().reconnect();
        hold.release();

        Await.get(turn).release();
    }

    @Test
    void unlimitedWaitsSurviveTheLossOfTheirSession() throws Exception {
        fixture().requires(Fault.CUT_OFF);
        fixture().requires(Capability.FIFO);
        Hold hold = take(fixture().client("a"));
        Client waiter = fixture().client(LockerOptions.defaults().withLease(Duration.ofSeconds(1)));
        CompletableFuture<?> queued = queueUp(waiter, 0).thenAccept(Hold::close);
        Hold witness = waiter.lock(fixture().name() + "/witness").acquire();

        waiter.faults().cutOff();
        CompletableFuture<?> blocking =
                fixture().start(() -> lockOf(waiter).acquire().release());
        Await.get(witness.lost());
        waiter.faults().reconnect();
        hold.release();

        Await.get(CompletableFuture.allOf(queued, blocking));
    }

    @Test
    @DetectsKnownFault("C2")
    void aWaiterThatWasCutOffForAMomentKeepsItsPlace() throws Exception {
        fixture().requires(Capability.FIFO);
        fixture().requires(Fault.CUT_OFF);
        Hold hold = take(fixture().client("a"));
        Client waiter = fixture().client("b");
        CompletableFuture<Hold> turn = lockOf(waiter).takeTicket().onTurn();
        waiter.faults().cutOff();
        hold.release();
        fixture().letPass(LATE);
        assertThat(turn).isNotDone();

        waiter.faults().reconnect();

        Await.get(turn, ContractFixture.LONG_LEASE.dividedBy(2)).release();
    }

    @Test
    @DetectsKnownFault("E5")
    void aRefusedAcquireLeavesNothing() throws Exception {
        fixture().requires(Capability.SHARED);
        Client holder = fixture().client("a");
        Client client = fixture().client("b");
        Hold hold = take(holder);

        assertThatThrownBy(() -> client.locker().semaphore(fixture().name(), 2).acquire(1))
                .isInstanceOf(NotPermittedException.class);
        assertThat(lockOf(holder).inspect().waiters()).isEmpty();
        hold.release();

        assertThat(client.locker().names(fixture().name(), "", 1)).isEmpty();
    }

    @Test
    @DetectsKnownFault("E6")
    void aGrantIsVisibleToAllClients() throws Exception {
        Client holder = fixture().client("a");
        Client observer = fixture().client("b");
        for (int i = 0; i < 20; i++) {
            Hold hold = take(holder);
            assertThat(lockOf(observer).inspect().holders())
                    .singleElement()
                    .satisfies(seen -> assertThat(seen.token()).isEqualTo(hold.token()));
            hold.release();
            assertThat(lockOf(observer).inspect().isFree()).isTrue();
        }
    }

    /** A client that is known at the backend, and hears everything late from now on. */
    private Client slow(String holder) throws InterruptedException {
        fixture().requires(Fault.SLOW_REPLIES);
        Client client = fixture().client(holder);
        take(client).release();
        client.faults().delayReplies(SLOW);
        return client;
    }

    private static void isGood(Client client, Hold hold) {
        assertThat(hold.isValid()).isTrue();
        client.faults().delayReplies(Duration.ZERO);
        hold.release();
    }

    @Test
    @DetectsKnownFault("E3")
    void aFreeLockIsGrantedDespiteALateResponse() throws Exception {
        Client client = slow("a");

        isGood(client, lockOf(client).acquire(within(SHORT)));
    }

    @Test
    void aFreeLockIsGrantedDespiteLateFirstResponses() throws Exception {
        fixture().requires(Fault.SLOW_REPLIES);
        Client client = fixture().client("a");
        client.faults().delayReplies(SLOW);

        isGood(client, lockOf(client).acquire(within(SHORT)));
    }

    @Test
    void aFutureGetsAFreeLockDespiteALateResponse() throws Exception {
        Client client = slow("a");

        isGood(client, Await.get(lockOf(client).acquireAsync(within(SHORT))));
    }

    @Test
    void aTryGetsAFreeLockDespiteALateResponse() throws Exception {
        Client client = slow("a");

        isGood(client, lockOf(client).tryAcquire().orElseThrow());
    }

    @Test
    void pollingGetsAFreeLockDespiteALateResponse() throws Exception {
        Client client = slow("a");

        isGood(client, lockOf(client).acquire(within(SHORT).waiting(Waiting.poll(Duration.ofMillis(10)))));
    }

    @Test
    void aTicketGetsAFreeLockDespiteALateResponse() throws Exception {
        fixture().requires(Capability.FIFO);
        Client client = slow("a");

        Ticket ticket = lockOf(client).takeTicket(within(SHORT));

        assertThat(ticket.number()).isEqualTo(1);
        isGood(client, Await.get(ticket.onTurn()));
    }

    @Test
    void freePermitsAreGrantedDespiteALateResponse() throws Exception {
        fixture().requires(Capability.SHARED);
        Client client = slow("a");
        DistributedSemaphore semaphore = client.locker().semaphore(fixture().name(), 2);

        isGood(client, semaphore.acquire(1, within(SHORT)));
    }

    @Test
    void severalFreeLocksAreGrantedDespiteLateResponses() throws Exception {
        Client client = slow("a");

        try (MultiHold holds =
                client.locker().all(fixture().name(), fixture().name() + "/2").acquire(within(SHORT))) {
            assertThat(holds.isValid()).isTrue();
            client.faults().delayReplies(Duration.ZERO);
        }
    }

    @Test
    @DetectsKnownFault("U18")
    void aLateAnswerNamesTheHolderOfATakenLock() throws Exception {
        Client client = slow("b");
        client.faults().delayReplies(SHORT.multipliedBy(3)); // well below the second that an explanation may take
        Hold hold = take(fixture().client("a"));

        LockTimeoutException late = catchThrowableOfType(
                LockTimeoutException.class, () -> lockOf(client).acquire(within(SHORT)));

        client.faults().delayReplies(Duration.ZERO);
        assertThat(answered(late.seen().holders()))
                .singleElement()
                .satisfies(seen -> assertThat(seen.holder()).isEqualTo("a"));
        hold.release();
        take(client).release();
    }

    @Test
    @DetectsKnownFault("E3")
    void aMissingResponseIsReportedAsAnUnknownOutcome() throws Exception {
        fixture().requires(Fault.SLOW_REPLIES);
        Client client = fixture()
                .client(LockerOptions.defaults()
                        .withLease(ContractFixture.LONG_LEASE)
                        .withRequestTimeout(Duration.ofSeconds(1)));
        take(client).release();
        client.faults().delayReplies(Duration.ofSeconds(4));

        CompletableFuture<Hold> turn = lockOf(client).acquireAsync(within(SHORT));

        assertThatThrownBy(() -> Await.get(turn)).hasCauseInstanceOf(OutcomeUnknownException.class);
        client.faults().delayReplies(Duration.ZERO);
        take(fixture().client("b")).release();
    }
}
