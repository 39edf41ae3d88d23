package io.locker.testkit.contract;

import static io.locker.api.AcquireOptions.within;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.BackendUnavailableException;
import io.locker.api.Hold;
import io.locker.api.LockTimeoutException;
import io.locker.api.Release;
import io.locker.api.Ticket;
import io.locker.spi.Capability;
import io.locker.testkit.Await;
import io.locker.testkit.DetectsKnownFault;
import io.locker.testkit.contract.LockSubject.Client;
import io.locker.testkit.fault.Fault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CyclicBarrier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Drawing a number and coming back for one's turn. */
abstract class TicketContract extends ContractPart {

    @BeforeEach
    void needsAQueue() {
        fixture().requires(Capability.FIFO);
    }

    private Ticket draw(Client client) {
        return lockOf(client).takeTicket();
    }

    @Test
    void aTicketOfAFreeLockHasItsTurnAtOnce() throws Exception {
        Ticket ticket = draw(fixture().client("a"));

        Hold hold = ticket.await();

        assertThat(hold.isValid()).isTrue();
        assertThat(ticket.position()).isZero();
        assertThat(hold.release()).isEqualTo(Release.RELEASED);
    }

    @Test
    @DetectsKnownFault("C5")
    void ticketsAreServedInTheOrderOfTheirNumbers() throws Exception {
        Hold hold = take(fixture().client("holder"));
        List<Ticket> tickets = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            tickets.add(draw(fixture().client("t" + i)));
        }

        assertThat(tickets).extracting(Ticket::number).isSorted().doesNotHaveDuplicates();
        assertThat(tickets).extracting(Ticket::position).containsExactly(0, 1, 2, 3, 4);
        hold.release();

        for (int i = 0; i < tickets.size(); i++) {
            Hold next = Await.get(tickets.get(i).onTurn());
            assertThat(tickets.subList(i + 1, tickets.size()))
                    .noneMatch(later -> later.onTurn().isDone());
            next.release();
        }
    }

    @Test
    void concurrentTicketsHaveDifferentNumbers() throws Exception {
        Hold hold = take(fixture().client("holder"));
        List<Client> clients = List.of(fixture().client("t0"), fixture().client("t1"));
        Client observer = fixture().client("observer");
        for (Client client : clients) {
            draw(client).cancel();
        }

        for (int round = 0; round < 40; round++) {
            CyclicBarrier moment = new CyclicBarrier(clients.size());
            List<CompletableFuture<Ticket>> drawn = clients.stream()
                    .map(client -> fixture().start(() -> {
                        moment.await();
                        return draw(client);
                    }))
                    .toList();
            List<Ticket> tickets = new ArrayList<>();
            for (CompletableFuture<Ticket> ticket : drawn) {
                tickets.add(Await.get(ticket));
            }

            assertThat(tickets).as("round %d", round).extracting(Ticket::number).doesNotHaveDuplicates();
            tickets.forEach(Ticket::cancel);
            fixture().awaitWaiters(observer, 0); // so that all ask at once again
        }
        hold.release();
    }

    @Test
    void ticketsOfOneClientAreServedInOrderToo() throws Exception {
        Client client = fixture().client("a");
        Hold hold = take(client);
        List<Ticket> tickets = List.of(draw(client), draw(client), draw(client));

        assertThat(tickets).extracting(Ticket::number).isSorted().doesNotHaveDuplicates();
        hold.release();

        for (Ticket ticket : tickets) {
            Await.get(ticket.onTurn()).release();
        }
    }

    @Test
    @DetectsKnownFault("U18")
    void aTicketSaysWhoIsInFront() throws Exception {
        Hold hold = lockOf(fixture().client("web-2")).acquire(within(Await.SOON).purpose("nightly"));
        Ticket ticket = draw(fixture().client("b"));

        assertThat(answered(ticket.holdersInFront()))
                .singleElement()
                .satisfies(front -> assertThat(front.holder()).isEqualTo("web-2"))
                .satisfies(front -> assertThat(front.purpose()).isEqualTo("nightly"));
        hold.release();
        ticket.await().release();
    }

    @Test
    void whenOneInFrontLeavesTheOthersMoveUp() throws Exception {
        Hold hold = take(fixture().client("a"));
        Ticket front = draw(fixture().client("b"));
        Ticket behind = draw(fixture().client("c"));
        assertThat(behind.position()).isEqualTo(1);

        front.cancel();
        hold.release();

        Await.get(behind.onTurn()).release();
        assertThat(front.onTurn()).isCancelled();
    }

    @Test
    void aCancelledTicketLeavesTheQueue() throws Exception {
        Client holder = fixture().client("a");
        Hold hold = take(holder);
        Ticket ticket = draw(fixture().client("b"));

        ticket.cancel();
        ticket.cancel();

        fixture().awaitWaiters(holder, 0);
        assertThatThrownBy(() -> ticket.onTurn().join()).isInstanceOf(CancellationException.class);
        hold.release();
    }

    @Test
    void cancellingTheTurnCancelsTheTicket() throws Exception {
        Client holder = fixture().client("a");
        Hold hold = take(holder);
        Ticket ticket = draw(fixture().client("b"));

        ticket.onTurn().cancel(false);

        fixture().awaitWaiters(holder, 0);
        hold.release();
    }

    @Test
    void anUncollectedTicketIsReleased() throws Exception {
        Client client = fixture().client("a");
        Ticket ticket = draw(client);
        Await.until("the ticket is granted", () -> !lockOf(client).inspect().isFree());

        ticket.cancel();

        Await.until("the lock is free", () -> lockOf(client).inspect().isFree());
    }

    @Test
    void aTurnThatWasGivenBackCannotBeTaken() throws Exception {
        Client client = fixture().client("a");
        Ticket ticket = draw(client);
        Await.until("the ticket is granted", () -> !lockOf(client).inspect().isFree());

        ticket.close();

        assertThatThrownBy(ticket::await).isInstanceOf(CancellationException.class);
    }

    @Test
    void closingATicketKeepsAHoldThatWasTaken() throws Exception {
        Client client = fixture().client("a");
        Ticket ticket = draw(client);
        Hold hold = ticket.await();

        ticket.close();

        assertThat(hold.isValid()).isTrue();
        assertThat(hold.release()).isEqualTo(Release.RELEASED);
    }

    @Test
    void anInterruptedWaitKeepsThePlace() throws Exception {
        Client holder = fixture().client("a");
        Hold hold = take(holder);
        Ticket ticket = draw(fixture().client("b"));
        CompletableFuture<Hold> waiting = fixture().start(ticket::await);
        fixture().interruptLast();
        assertThatThrownBy(() -> Await.get(waiting)).hasCauseInstanceOf(InterruptedException.class);

        assertThat(lockOf(holder).inspect().waiters()).hasSize(1);
        hold.release();

        assertThat(Await.get(ticket.onTurn()).release()).isEqualTo(Release.RELEASED);
    }

    @Test
    void aTicketCanTimeOutBeforeItHasANumber() throws Exception {
        fixture().requires(Fault.SLOW_REPLIES);
        Client holder = fixture().client("a");
        Hold hold = take(holder);
        Client waits = fixture().client("b");
        waits.faults().delayReplies(Duration.ofMillis(300));

        CompletableFuture<Hold> turn = fixture()
                .start(() ->
                        lockOf(waits).takeTicket(within(Duration.ofMillis(50))).await());

        assertThatThrownBy(() -> Await.get(turn)).hasCauseInstanceOf(LockTimeoutException.class);
        waits.faults().delayReplies(Duration.ZERO);
        fixture().awaitWaiters(holder, 0);
        hold.release();
    }

    @Test
    void aTicketGivesUpByItself() throws Exception {
        Client holder = fixture().client("a");
        Hold hold = take(holder);
        Client waits = fixture().client("b");
        assertThat(lockOf(waits).tryAcquire()).isEmpty();
        Ticket ticket;
        try {
            ticket = lockOf(waits).takeTicket(within(Duration.ofSeconds(2)));
        } catch (LockTimeoutException late) {
            throw new Await.OutOfTime("Timed out before the ticket received a number.", late);
        }

        assertThatThrownBy(() -> Await.get(ticket.onTurn())).hasCauseInstanceOf(LockTimeoutException.class);

        fixture().awaitWaiters(holder, 0);
        hold.release();
    }

    @Test
    @DetectsKnownFault("E5")
    void aTicketOfAClientThatClosesFails() throws Exception {
        Client holder = fixture().client("a");
        Hold hold = take(holder);
        Client leaver = fixture().client("b");
        Ticket ticket = draw(leaver);

        leaver.locker().close();

        assertThatThrownBy(() -> Await.get(ticket.onTurn())).hasCauseInstanceOf(BackendUnavailableException.class);
        Client next = fixture().client("c");
        CompletableFuture<Hold> turn = takeLater(next);
        hold.release();
        Await.get(turn).release();
    }
}
