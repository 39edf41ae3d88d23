package io.locker.tableclient;

import static io.locker.tableclient.ServiceClientFixture.LEASE;
import static io.locker.tableclient.ServiceClientFixture.LOCK;
import static io.locker.tableclient.ServiceClientFixture.REQUEST_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.BackendUnavailableException;
import io.locker.api.NotPermittedException;
import io.locker.api.OutcomeUnknownException;
import io.locker.protocol.BackendRequest;
import io.locker.protocol.ClaimUpdate;
import io.locker.protocol.LockOperation;
import io.locker.service.ServiceMessage.Failed;
import io.locker.service.ServiceMessage.LockInspected;
import io.locker.spi.StoreSessions.NewSession;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.Command;
import io.locker.tableclient.ServiceClientFixture.Client;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** What a client of a service says and believes, step by step. */
final class ServiceClientTest {
    private static final Duration MOMENT = Duration.ofMillis(100);
    private final BackendUnavailableException later = new BackendUnavailableException("Not now.", null);

    private final ServiceClientFixture service = new ServiceClientFixture();
    private final Client a = service.join();
    private final Client b = service.join();

    private void open() {
        a.open("a1");
        b.open("b1");
    }

    @Nested
    class Requests {

        @Test
        void aGrantCountsOnceTheServiceReportsIt() {
            open();
            a.deaf = true;
            ClaimId claim = a.acquire("a1");
            service.settle();
            assertThat(service.table.locks()).hasSize(1);
            assertThat(a.token(claim)).isZero();

            a.deaf = false;
            service.settle();

            assertThat(a.token(claim)).isPositive();
        }

        @Test
        void aWaiterGetsItsNumberAndThenItsGrant() {
            open();
            ClaimId first = a.acquire("a1");
            service.settle();
            ClaimId second = b.acquire("b1");
            service.settle();
            assertThat(b.updates).contains(new ClaimUpdate.Queued(second, 2, 0));
            assertThat(a.updates).contains(new ClaimUpdate.Contended(first));

            a.release(first);
            service.settle();

            assertThat(a.updates).contains(new ClaimUpdate.Released(first, true));
            assertThat(b.token(second)).isGreaterThan(a.token(first));
        }

        @Test
        void aLostAnswerIsAskedForAgainAndTheClaimIsTakenOnce() {
            open();
            a.deaf = true;
            ClaimId claim = a.acquire("a1");
            service.settle();
            a.disconnect();
            a.deaf = false;
            service.pass(MOMENT);

            assertThat(a.token(claim)).isPositive();
            assertThat(a.commands(Command.Acquire.class))
                    .hasSize(2)
                    .extracting(command -> command.request().number())
                    .containsOnly(1L);
        }

        @Test
        void aTransientFailureIsRetriedAfterAPause() {
            open();
            a.answersOtherwise.put(Command.Acquire.class, id -> new Failed(id, later));
            ClaimId claim = a.acquire("a1");
            service.settle();
            assertThat(a.commands(Command.Acquire.class)).hasSize(1);

            a.answersOtherwise.clear();
            service.pass(MOMENT);

            assertThat(a.token(claim)).isPositive();
        }

        @Test
        void aClaimIsWithdrawnAfterThreeFailures() {
            open();
            a.answersOtherwise.put(Command.Acquire.class, id -> new Failed(id, later));
            ClaimId claim = a.acquire("a1");
            service.pass(Duration.ofSeconds(1));

            assertThat(a.updates).contains(new ClaimUpdate.Failed(claim, later));
            assertThat(a.commands(Command.Withdraw.class)).isNotEmpty();
        }

        private ClaimId withdrawBeforeHearingOfARefusal() {
            open();
            a.deaf = true;
            a.answersOtherwise.put(Command.Acquire.class, id -> new Failed(id, later));
            ClaimId claim = a.acquire("a1");
            service.settle();
            a.answersOtherwise.clear();
            a.serviceClient.want(LOCK, new LockOperation.Withdraw(claim), service.now);
            return claim;
        }

        @Test
        void aWithdrawnClaimDoesNotComeBackWithARepeatedRequest() {
            ClaimId claim = withdrawBeforeHearingOfARefusal();
            a.deaf = false;
            service.pass(MOMENT);

            assertThat(a.updates).contains(new ClaimUpdate.Withdrawn(claim));
            assertThat(a.commands(Command.Acquire.class)).hasSize(2);
            assertThat(service.table.locks()).isEmpty();
        }

        @Test
        void aWithdrawalThatOvertookItsClaimIsRepeated() {
            ClaimId claim = withdrawBeforeHearingOfARefusal();
            service.settle();
            a.disconnect();
            a.deaf = false;
            service.pass(MOMENT);

            assertThat(a.updates).containsOnlyOnce(new ClaimUpdate.Withdrawn(claim));
            assertThat(service.table.locks()).isEmpty();
        }

        @Test
        void aDeniedRequestFailsAtOnceAndLeavesNothing() {
            open();
            NotPermittedException why = new NotPermittedException("Not for you.", null);
            a.answersOtherwise.put(Command.Acquire.class, id -> new Failed(id, why));
            ClaimId claim = a.acquire("a1");
            service.settle();

            assertThat(a.updates).containsExactly(new ClaimUpdate.Failed(claim, why));
            service.pass(MOMENT);
            assertThat(a.said).hasSize(2);
        }

        @Test
        void anAcquireFailsPromptlyIfTheServiceIsUnreachable() {
            open();
            a.disconnect();
            a.unreachable = true;
            ClaimId claim = a.acquire("a1");
            service.pass(Duration.ofMillis(500));

            assertThat(a.updates(ClaimUpdate.Failed.class, claim))
                    .isNotNull()
                    .satisfies(failed -> assertThat(failed.why()).isInstanceOf(BackendUnavailableException.class));
        }

        @Test
        void anUncertainClaimIsWithdrawnWhenTheServiceReturns() {
            open();
            a.deaf = true;
            ClaimId claim = a.acquire("a1");
            service.settle();
            a.disconnect();
            a.deaf = false;
            a.unreachable = true;
            service.pass(Duration.ofMillis(500));
            assertThat(a.updates(ClaimUpdate.Failed.class, claim))
                    .isNotNull()
                    .satisfies(failed -> assertThat(failed.why()).isInstanceOf(OutcomeUnknownException.class));
            assertThat(service.table.locks()).hasSize(1);

            a.unreachable = false;
            service.pass(Duration.ofSeconds(2));

            assertThat(service.table.locks()).isEmpty();
        }

        @Test
        void aReleaseIsNeverGivenUp() {
            open();
            ClaimId claim = a.acquire("a1");
            service.settle();
            a.disconnect();
            a.unreachable = true;
            a.release(claim);
            service.pass(Duration.ofSeconds(5));
            assertThat(service.table.locks()).hasSize(1);

            a.unreachable = false;
            service.pass(Duration.ofSeconds(2));

            assertThat(service.table.locks()).isEmpty();
            assertThat(a.updates).contains(new ClaimUpdate.Released(claim, true));
        }

        @Test
        void aLocalHandOverNeedsNoRequest() {
            open();
            ClaimId first = a.acquire("a1", LockOperation.WaitMode.QUEUE, List.of());
            ClaimId second = a.acquire("a1", LockOperation.WaitMode.QUEUE, List.of());
            service.settle();
            a.serviceClient.want(LOCK, new LockOperation.Attach(first, "slot 7", 0), service.now);
            service.settle();
            int before = a.said.size();

            a.release(first);
            service.settle();

            assertThat(a.said).hasSize(before);
            assertThat(a.token(second)).isEqualTo(a.token(first) + 1);
            assertThat(a.updates(ClaimUpdate.Granted.class, second))
                    .isNotNull()
                    .satisfies(granted -> assertThat(granted.lock().attached())
                            .isNotNull()
                            .satisfies(value -> assertThat(value.text()).isEqualTo("slot 7")));
        }
    }

    @Nested
    class Connections {

        @Test
        void areNotOpenedUntilTheyAreNeeded() {
            service.pass(Duration.ofSeconds(1));

            assertThat(a.connects).isEmpty();
            assertThat(a.serviceClient.due(service.now) - service.now).isGreaterThan(LEASE.toNanos());
        }

        @Test
        void canBeOpenedAheadOfTheFirstCall() {
            a.serviceClient.join();
            service.settle();

            assertThat(a.serviceClient.isConnected()).isTrue();
        }

        @Test
        void areOpenedWithPausesThatGrow() {
            open();
            a.acquire("a1");
            service.settle();
            a.connects.clear();
            a.disconnect();
            a.unreachable = true;
            service.pass(Duration.ofSeconds(5));

            List<Long> pauses = new ArrayList<>();
            for (int i = 1; i < a.connects.size(); i++) {
                pauses.add((a.connects.get(i) - a.connects.get(i - 1)) / 1_000_000);
            }
            assertThat(pauses).startsWith(40L, 80L, 160L, 320L, 640L, 1_280L, 1_280L);
        }

        @Test
        void areGivenUpWhenAnAnswerIsMissing() {
            open();
            a.deaf = true;
            a.serviceClient.ask(new BackendRequest.Heartbeat("a1", Duration.ofSeconds(5)));
            service.settle();
            assertThat(a.serviceClient.isSilent(service.now)).isFalse();

            service.now += LEASE.toNanos() / 4;

            assertThat(a.serviceClient.isSilent(service.now)).isTrue();
            assertThat(a.serviceClient.due(service.now) - service.now).isNotPositive();
        }

        @Test
        void mayBeSilentWhenNothingIsAsked() {
            open();
            a.acquire("a1");
            service.settle();

            service.now += REQUEST_TIMEOUT.toNanos() * 10;

            assertThat(a.serviceClient.isSilent(service.now)).isFalse();
        }

        @Test
        void areReopenedForAWaitingClaim() {
            open();
            a.acquire("a1");
            service.settle();
            a.disconnect();
            service.pass(MOMENT);

            assertThat(a.serviceClient.isConnected()).isTrue();
        }

        @Test
        void responsesToCallsOfEarlierConnectionsAreIgnored() {
            open();
            a.deaf = true;
            ClaimId claim = a.acquire("a1");
            service.settle();
            var late = List.copyOf(a.heard);
            a.disconnect();
            service.pass(MOMENT);
            a.heard.clear();

            a.serviceClient.onMessages(late, service.now);

            assertThat(a.serviceClient.updates()).isEmpty();
            assertThat(a.token(claim)).isZero();
        }
    }

    @Nested
    class Breaking {
        private final ClaimId id = new ClaimId("break", 1);

        private void breakHolds() {
            b.serviceClient.want(LOCK, new LockOperation.BreakHolds(id, "ann", "stuck", 0), service.now);
        }

        @Test
        void endsTheHoldThatWasInspected() {
            open();
            ClaimId claim = a.acquire("a1");
            service.settle();

            breakHolds();
            service.settle();

            assertThat(b.updates).contains(new ClaimUpdate.Done(id));
            assertThat(a.updates(ClaimUpdate.Lost.class, claim)).isNotNull();
            assertThat(service.table.locks()).isEmpty();
        }

        @Test
        void byTokenEndsOnlyTheGrantWithThatToken() {
            open();
            ClaimId claim = a.acquire("a1");
            service.settle();
            long token = a.token(claim);

            b.serviceClient.want(LOCK, new LockOperation.BreakHolds(id, "ann", "stuck", token + 1), service.now);
            service.settle();
            assertThat(b.updates).containsExactly(new ClaimUpdate.Done(id, true));
            assertThat(service.table.locks()).hasSize(1);

            b.serviceClient.want(LOCK, new LockOperation.BreakHolds(id, "ann", "stuck", token), service.now);
            service.settle();
            assertThat(b.updates).endsWith(new ClaimUpdate.Done(id));
            assertThat(service.table.locks()).isEmpty();
        }

        @Test
        void completesOnAFreeLock() {
            open();
            breakHolds();
            service.settle();

            assertThat(b.updates).containsExactly(new ClaimUpdate.Done(id));
            assertThat(b.commands(Command.BreakHolds.class)).isEmpty();
        }

        @Test
        void sparesTheNextHolderWhenItIsRepeated() {
            open();
            ClaimId first = a.acquire("a1");
            ClaimId second = a.acquire("a1");
            service.settle();
            breakHolds();
            b.step();
            b.deaf = true;
            service.settle();
            assertThat(a.token(second)).isGreaterThan(a.token(first));

            b.disconnect();
            b.deaf = false;
            service.pass(MOMENT);

            assertThat(b.commands(Command.BreakHolds.class)).hasSize(2);
            assertThat(b.updates).contains(new ClaimUpdate.Done(id));
            assertThat(a.updates(ClaimUpdate.Lost.class, second)).isNull();
        }

        @Test
        void failsIfTheServiceIsUnreachable() {
            open();
            b.disconnect();
            b.unreachable = true;
            breakHolds();
            service.pass(Duration.ofSeconds(1));

            assertThat(b.updates(ClaimUpdate.Failed.class, id)).isNotNull();
        }
    }

    @Nested
    class Questions {

        @Test
        void areAskedAgainOnANewConnection() {
            open();
            a.deaf = true;
            long ticket = a.serviceClient.look(LOCK);
            service.settle();
            a.disconnect();
            a.deaf = false;
            service.pass(MOMENT);

            assertThat(a.answers.get(a.answers.size() - 1).ticket()).isEqualTo(ticket);
            assertThat(a.lastAnswer()).isInstanceOf(LockInspected.class);
        }

        @Test
        void mayBeAbandoned() {
            open();
            a.deaf = true;
            long sent = a.serviceClient.look(LOCK);
            service.settle();
            assertThat(a.serviceClient.abandon(sent)).isTrue();
            a.disconnect();
            long unsent = a.serviceClient.look(LOCK);
            assertThat(a.serviceClient.abandon(unsent)).isFalse();

            a.deaf = false;
            int before = a.answers.size();
            service.pass(MOMENT);
            assertThat(a.answers).hasSize(before);
        }

        @Test
        void anUnansweredOpeningHasAnUnknownOutcome() {
            a.deaf = true;
            a.serviceClient.ask(new BackendRequest.OpenSession(new NewSession("a1", LEASE, "")));
            service.settle();
            a.disconnect();
            a.unreachable = true;
            service.pass(Duration.ofSeconds(1));

            assertThat(a.lastAnswer())
                    .isInstanceOfSatisfying(
                            Failed.class,
                            failed -> assertThat(failed.why()).isInstanceOf(OutcomeUnknownException.class));
        }

        @Test
        void giveAPositionEvenIfTheQueueIsTruncated() {
            open();
            a.acquire("a1");
            List<ClaimId> waiting = new ArrayList<>();
            for (int i = 0; i < 5; i++) {
                waiting.add(b.acquire("b1"));
                service.settle();
            }
            assertThat(b.serviceClient.position(waiting.get(4), null)).isEqualTo(4);
            b.serviceClient.want(LOCK, new LockOperation.Withdraw(waiting.get(0)), service.now);
            b.serviceClient.want(LOCK, new LockOperation.Withdraw(waiting.get(1)), service.now);
            b.serviceClient.look(LOCK);
            service.settle();
            b.serviceClient.look(LOCK);
            service.settle();

            LockInspected looked = (LockInspected) b.lastAnswer();
            assertThat(b.serviceClient.position(waiting.get(2), looked)).isZero();
            assertThat(b.serviceClient.position(waiting.get(4), looked)).isEqualTo(2);
        }
    }
}
