package io.locker.tableclient;

import static io.locker.tableclient.ParticipantFixture.LOCK;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.BackendUnavailableException;
import io.locker.api.OutcomeUnknownException;
import io.locker.protocol.ClaimUpdate;
import io.locker.protocol.LockOperation;
import io.locker.service.ServiceMessage.Failed;
import io.locker.service.ServiceMessage.LockInspected;
import io.locker.statemachine.Claim;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.ClaimOrigin;
import io.locker.statemachine.Command;
import io.locker.statemachine.Demand;
import io.locker.tableclient.ServiceClientFixture.Client;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** Claims that carry work, on a log and at a service, step by step. */
final class ClaimWithWorkInATableTest {
    private static final Duration MOMENT = Duration.ofMillis(100);
    private static final ClaimId HOLDER = new ClaimId("a1", 100);
    private static final ClaimId WAITER = new ClaimId("b1", 100);
    private static final ClaimId NEXT = new ClaimId("b1", 101);
    private static final LockOperation SETTLES = new LockOperation.Settle(HOLDER, Map.of(WAITER, "3"), false);

    private static LockOperation acquire(ClaimId id, String work) {
        Claim claim = new Claim(id, Demand.exclusive(), ClaimOrigin.NONE, work, List.of());
        return new LockOperation.Acquire(claim, LockOperation.WaitMode.QUEUE);
    }

    private static List<ClaimUpdate> last(List<ClaimUpdate> updates, ClaimId id) {
        List<ClaimUpdate> about =
                updates.stream().filter(each -> each.id().equals(id)).toList();
        return about.subList(Math.max(0, about.size() - 1), about.size());
    }

    private static void endsUnknown(List<ClaimUpdate> updates) {
        assertThat(last(updates, WAITER))
                .singleElement()
                .isInstanceOfSatisfying(
                        ClaimUpdate.Failed.class,
                        failed -> assertThat(failed.why()).isInstanceOf(OutcomeUnknownException.class));
    }

    @Nested
    class OnALog {
        private final ParticipantFixture log = new ParticipantFixture();
        private final ParticipantFixture.Participant a = log.join("a");
        private final ParticipantFixture.Participant b = log.join("b");

        private void bWaits() {
            a.open("a1");
            b.open("b1");
            a.participant.want(LOCK, acquire(HOLDER, "add 1"), log.now);
            log.settle();
            b.participant.want(LOCK, acquire(WAITER, "add 2"), log.now);
            b.participant.want(LOCK, acquire(NEXT, "add 3"), log.now);
            log.settle();
        }

        private void isClean() {
            b.participant.want(LOCK, new LockOperation.Withdraw(NEXT), log.now);
            a.participant.want(LOCK, new LockOperation.Release(HOLDER, 0), log.now);
            log.settle();
            assertThat(a.participant.table().lock(LOCK)).isEmpty();
        }

        @Test
        void theHolderSeesEachClaimAndHandsItItsResult() {
            bWaits();
            assertThat(a.participant.waitingWork(LOCK))
                    .extracting(Claim::payload)
                    .containsExactly("add 2", "add 3");

            a.participant.want(LOCK, SETTLES, log.now);
            assertThat(a.participant.waitingWork(LOCK)).extracting(Claim::id).containsExactly(NEXT);
            log.settle();

            assertThat(last(a.updates, HOLDER)).containsExactly(new ClaimUpdate.Done(HOLDER));
            assertThat(last(b.updates, WAITER)).containsExactly(new ClaimUpdate.Settled(WAITER, "3"));
            isClean();
        }

        @Test
        void theNextLocalHolderDoesNotGetItsPredecessorsReply() {
            a.open("a1");
            ClaimId heir = new ClaimId("a1", 101);
            a.participant.want(LOCK, acquire(HOLDER, ""), log.now);
            a.participant.want(LOCK, acquire(heir, ""), log.now);
            log.settle();
            a.participant.want(LOCK, SETTLES, log.now);
            a.participant.want(LOCK, new LockOperation.Release(HOLDER, 0), log.now);
            log.settle();

            assertThat(last(a.updates, HOLDER)).containsExactly(new ClaimUpdate.Done(HOLDER));
            assertThat(last(a.updates, heir)).singleElement().isInstanceOf(ClaimUpdate.Granted.class);
        }

        @Test
        void anUnknownOutcomeSettlesOnce() {
            bWaits();
            a.unknown = 1;
            a.participant.want(LOCK, SETTLES, log.now);
            log.pass(MOMENT);

            assertThat(a.updates.stream().filter(ClaimUpdate.Done.class::isInstance))
                    .hasSize(1);
            assertThat(b.updates.stream().filter(ClaimUpdate.Settled.class::isInstance))
                    .hasSize(1);
            isClean();
        }

        @Test
        void aClaimSettledDuringItsWithdrawalGetsTheResult() {
            bWaits();
            b.deaf = true;
            a.participant.want(LOCK, SETTLES, log.now);
            log.settle();
            b.participant.want(LOCK, new LockOperation.Withdraw(WAITER, true), log.now);
            log.settle();
            b.deaf = false;
            log.settle();

            assertThat(last(b.updates, WAITER)).containsExactly(new ClaimUpdate.Settled(WAITER, "3"));
            isClean();
        }

        @Test
        void aResultIsFoundAfterALostConnection() {
            bWaits();
            b.disconnect();
            a.participant.want(LOCK, SETTLES, log.now);
            a.step();
            log.pass(MOMENT);

            assertThat(last(b.updates, WAITER)).containsExactly(new ClaimUpdate.Settled(WAITER, "3"));
            isClean();
        }

        @Test
        void aClaimWhosePlaceTheLogHasLostIsNotQueuedAgain() {
            bWaits();
            log.entries.subList(log.entries.size() - 1, log.entries.size()).clear();
            log.epoch = 1;
            log.write("locker-log 1 c 1");
            a.disconnect();
            b.disconnect();
            log.pass(Duration.ofSeconds(1));

            endsUnknown(b.updates);
            assertThat(a.participant.waitingWork(LOCK)).isEmpty();
        }

        /** Others have applied the entry, and may have done the work before the log lost it. */
        @Test
        void aClaimWhoseEntryTheLogHasLostIsNotMadeAgain() {
            a.open("a1");
            b.open("b1");
            a.participant.want(LOCK, acquire(HOLDER, "add 1"), log.now);
            log.settle();
            b.deaf = true;
            b.participant.want(LOCK, acquire(WAITER, "add 2"), log.now);
            log.settle();
            assertThat(a.participant.waitingWork(LOCK)).hasSize(1);

            log.entries.subList(log.entries.size() - 1, log.entries.size()).clear();
            log.epoch = 1;
            log.write("locker-log 1 c 1");
            log.write("locker-log 1 c 2");
            a.disconnect();
            b.deaf = false;
            log.pass(Duration.ofSeconds(1));

            // What is heard after that is how the withdrawal ended, for which nobody waits.
            endsUnknown(b.updates.stream().limit(1).toList());
            assertThat(a.participant.waitingWork(LOCK)).isEmpty();
        }
    }

    @Nested
    class AtAService {
        private final ServiceClientFixture service = new ServiceClientFixture();
        private final Client a = service.join();
        private final Client b = service.join();

        private void bWaits() {
            a.open("a1");
            b.open("b1");
            wants(a, acquire(HOLDER, "add 1"));
            wants(b, acquire(WAITER, "add 2"));
        }

        private void wants(Client client, LockOperation operation) {
            client.serviceClient.want(LOCK, operation, service.now);
            service.settle();
        }

        private void isClean() {
            wants(a, new LockOperation.Release(HOLDER, 0));
            service.pass(MOMENT);
            assertThat(service.table.locks()).isEmpty();
        }

        @Test
        void theHolderAsksForWorkAndHandsItsResultOver() {
            bWaits();
            a.serviceClient.look(LOCK);
            service.settle();
            LockInspected looked = (LockInspected) a.lastAnswer();
            assertThat(a.serviceClient.waitingWork(LOCK, looked))
                    .extracting(Claim::payload)
                    .containsExactly("add 2");

            wants(a, SETTLES);

            assertThat(last(a.updates, HOLDER)).containsExactly(new ClaimUpdate.Done(HOLDER));
            assertThat(last(b.updates, WAITER)).containsExactly(new ClaimUpdate.Settled(WAITER, "3"));
            isClean();
        }

        @Test
        void aResultIsRemovedEvenIfTheWithdrawalOvertookItsAcquire() {
            BackendUnavailableException later = new BackendUnavailableException("Not now.", null);
            a.open("a1");
            b.open("b1");
            wants(a, acquire(HOLDER, "add 1"));
            b.deaf = true;
            b.answersOtherwise.put(Command.Acquire.class, id -> new Failed(id, later));
            wants(b, acquire(WAITER, "add 2"));
            b.answersOtherwise.clear();
            wants(b, new LockOperation.Withdraw(WAITER));
            b.disconnect();
            b.answersOtherwise.put(Command.Withdraw.class, id -> new Failed(id, later));
            service.pass(MOMENT);

            wants(a, SETTLES);
            b.answersOtherwise.clear();
            b.deaf = false;
            service.pass(MOMENT);

            assertThat(last(b.updates, WAITER)).containsExactly(new ClaimUpdate.Settled(WAITER, "3"));
            isClean();
        }

        @Test
        void anUnansweredSettlementIsResentAndAppliedOnce() {
            bWaits();
            a.deaf = true;
            wants(a, SETTLES);
            a.disconnect();
            a.deaf = false;
            service.pass(MOMENT);

            assertThat(a.commands(Command.Settle.class)).hasSize(2);
            assertThat(last(a.updates, HOLDER)).containsExactly(new ClaimUpdate.Done(HOLDER));
            assertThat(b.updates.stream().filter(ClaimUpdate.Settled.class::isInstance))
                    .hasSize(1);
            isClean();
        }

        @Test
        void aResultIsDeliveredWhenTheSessionIsResumed() {
            bWaits();
            b.disconnect();
            wants(a, SETTLES);
            service.pass(MOMENT);

            assertThat(last(b.updates, WAITER)).containsExactly(new ClaimUpdate.Settled(WAITER, "3"));
            isClean();
        }

        @Test
        void aResultIsDeliveredInTheReplyToARepeatedAcquire() {
            a.open("a1");
            b.open("b1");
            wants(a, acquire(HOLDER, ""));
            b.deaf = true;
            wants(b, acquire(WAITER, "add 2"));
            b.disconnect();
            b.deaf = false;
            wants(a, SETTLES);
            service.pass(MOMENT);

            assertThat(b.updates).containsExactly(new ClaimUpdate.Settled(WAITER, "3"));
            isClean();
        }

        @Test
        void aClaimSettledDuringItsWithdrawalGetsTheResult() {
            bWaits();
            b.deaf = true;
            wants(a, SETTLES);
            wants(b, new LockOperation.Withdraw(WAITER));
            b.disconnect();
            b.deaf = false;
            service.pass(MOMENT);

            assertThat(last(b.updates, WAITER)).containsExactly(new ClaimUpdate.Settled(WAITER, "3"));
            isClean();
        }

        @Test
        void aClaimThatLostItsPlaceIsNotQueuedAgain() {
            bWaits();
            b.disconnect();
            service.forget("a1", "b1");
            service.pass(MOMENT);

            endsUnknown(b.updates);
            assertThat(b.commands(Command.Acquire.class)).hasSize(1);
        }
    }
}
