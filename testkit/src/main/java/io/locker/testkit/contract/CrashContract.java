package io.locker.testkit.contract;

import static io.locker.api.AcquireOptions.within;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.Hold;
import io.locker.api.LockTimeoutException;
import io.locker.api.Release;
import io.locker.testkit.Await;
import io.locker.testkit.DetectsKnownFault;
import io.locker.testkit.check.MutualExclusion;
import io.locker.testkit.check.ObservedHold;
import io.locker.testkit.check.ResourceAccess.Kind;
import io.locker.testkit.check.TokenOrder;
import io.locker.testkit.contract.LockSubject.Client;
import io.locker.testkit.fault.Fault;
import io.locker.testkit.resource.FencedWorker;
import io.locker.testkit.resource.MemoryFencedResource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Clients that die without a word, and many pauses at once: who lives gets on, in order, and nothing is left. */
abstract class CrashContract extends ContractPart {
    private static final Duration OFTEN_LOST = Duration.ofSeconds(1);

    @Test
    @DetectsKnownFault({"U17", "C9"})
    void aDeadHolderIsReplacedWithinLeaseAndTwoSeconds() throws Exception {
        fixture().requires(Fault.CUT_OFF);
        Client dead = fixture().client("dead", SHORT_LEASE);
        Hold hold = take(dead);
        CompletableFuture<Hold> turn = queueUp(fixture().client("b"), 0);

        dead.faults().cutOff();

        Hold next = Await.get(turn, SHORT_LEASE.plus(GRACE));
        assertThat(next.token()).isGreaterThan(hold.token());
        next.release();
    }

    @Test
    @DetectsKnownFault({"U17", "C9"})
    void aLaterClientReplacesADeadHolder() throws Exception {
        fixture().requires(Fault.CUT_OFF);
        Client dead = fixture().client("dead", SHORT_LEASE);
        Hold hold = take(dead);
        dead.faults().cutOff();
        Await.until("the lease has expired", () -> !hold.isValid());

        CompletableFuture<Hold> late = takeLater(fixture().client("b"));

        Await.get(late).release();
    }

    @Test
    @DetectsKnownFault({"U17", "C9"})
    void anInspectingClientDetectsADeadHolder() throws Exception {
        fixture().requires(Fault.CUT_OFF);
        Client dead = fixture().client("dead", SHORT_LEASE);
        Client inspects = fixture().client("b");
        Hold hold = take(dead);
        boolean wasFree = lockOf(inspects).inspect().isFree();
        Await.staysValid(Duration.ZERO, hold);
        assertThat(wasFree).isFalse();

        dead.faults().cutOff();

        Await.until("the lock is free", () -> lockOf(inspects).inspect().isFree());
        assertThat(hold.isValid()).isFalse();
    }

    @Test
    @DetectsKnownFault({"U17", "C9"})
    void aClientThatDoesNotQueueDetectsADeadHolder() throws Exception {
        fixture().requires(Fault.CUT_OFF);
        Client dead = fixture().client("dead", SHORT_LEASE);
        Hold hold = take(dead);
        Client looks = fixture().client("b");
        dead.faults().cutOff();

        Await.until(
                "an attempt succeeds",
                () -> lockOf(looks).tryAcquire().map(Hold::release).isPresent());

        assertThat(hold.isValid()).isFalse();
    }

    @Test
    @DetectsKnownFault({"U17", "C9"})
    void repeatedShortWaitsTakeOverFromADeadHolder() throws Exception {
        fixture().requires(Fault.CUT_OFF);
        Client dead = fixture().client("dead", SHORT_LEASE);
        Hold hold = take(dead);
        Client hasty = fixture().client("b");
        dead.faults().cutOff();

        Await.until("one of many short waits succeeds", () -> succeeds(hasty));

        assertThat(hold.isValid()).isFalse();
    }

    private boolean succeeds(Client hasty) {
        try {
            return lockOf(hasty).acquire(within(Duration.ofMillis(100))).release() == Release.RELEASED;
        } catch (LockTimeoutException tooLate) {
            return false;
        } catch (InterruptedException e) {
            throw new AssertionError("The test was interrupted.", e);
        }
    }

    @Test
    @DetectsKnownFault({"C3", "U12"})
    void tenDeadWaitersCostOneLeaseInAll() throws Exception {
        fixture().requires(Fault.CUT_OFF);
        Hold hold = take(fixture().client("a"));
        List<Client> dead = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            Client waiter = fixture().client("dead-" + i, SHORT_LEASE);
            assertThat(queueUp(waiter, i)).isNotDone();
            dead.add(waiter);
        }
        CompletableFuture<Hold> living = queueUp(fixture().client("living"), 10);
        dead.forEach(waiter -> waiter.faults().cutOff());

        hold.release();

        Duration look = fixture().client("asks").locker().capabilities().lookAgain();
        Await.get(living, SHORT_LEASE.plus(look).plus(GRACE)).release();
    }

    @Test
    @DetectsKnownFault("C6")
    void theClaimsOfDeadClientsAreEventuallyRemoved() throws Exception {
        fixture().requires(Fault.CUT_OFF);
        Client holder = fixture().client("dead-holder", SHORT_LEASE);
        Client waiter = fixture().client("dead-waiter", SHORT_LEASE);
        Hold hold = take(holder);
        assertThat(queueUp(waiter, 0)).isNotDone();
        CompletableFuture<Hold> turn = queueUp(fixture().client("living"), 1);
        holder.faults().cutOff();
        waiter.faults().cutOff();

        Await.get(turn).release();

        assertThat(hold.isValid()).isFalse();
        Client looks = fixture().client("looks");
        Await.until(
                "no state of the lock remains",
                () -> looks.locker().names(fixture().name(), "", 1).isEmpty());
    }

    /** Three clients take turns while each is stopped now and then, also past its lease. */
    @Test
    @DetectsKnownFault({"A2", "A3", "A10", "U5"})
    void manyPausesNeverMakeTwoValidHolders() throws Exception {
        fixture().requires(Fault.PAUSE);
        long seed = Long.getLong("contract.seed", System.nanoTime());
        try {
            pauseAtRandom(new Random(seed), Duration.ofSeconds(8));
        } catch (AssertionError failure) {
            throw new AssertionError("Replay with -Dcontract.seed=" + seed, failure);
        }
    }

    private void pauseAtRandom(Random random, Duration length) throws Exception {
        MemoryFencedResource register = new MemoryFencedResource();
        long end = System.nanoTime() + length.toNanos();
        List<Client> clients = new ArrayList<>();
        List<CompletableFuture<List<ObservedHold>>> workers = new ArrayList<>();
        for (String who : List.of("a", "b", "c")) {
            Client client = fixture().client(who, OFTEN_LOST);
            clients.add(client);
            FencedWorker worker = new FencedWorker(who, lockOf(client), register);
            workers.add(fixture().start(() -> worker.runUntil(end)));
        }
        while (System.nanoTime() - end < 0) {
            Client client = clients.get(random.nextInt(clients.size()));
            client.faults().pause();
            Await.letPass(Duration.ofMillis(50 + random.nextInt(1800)));
            client.faults().resume();
            Await.letPass(Duration.ofMillis(random.nextInt(300)));
        }
        List<ObservedHold> holds = new ArrayList<>();
        for (CompletableFuture<List<ObservedHold>> worker : workers) {
            holds.addAll(Await.get(worker));
        }
        assertThat(MutualExclusion.atResource(register.accesses())).isEmpty();
        assertThat(MutualExclusion.inTime(holds)).isEmpty();
        assertThat(TokenOrder.check(holds)).isEmpty();
        if (holds.isEmpty() || register.accesses().stream().noneMatch(access -> access.kind() == Kind.WRITE)) {
            throw new Await.OutOfTime("No client wrote under the lock in time. length=" + length, null);
        }
    }
}
