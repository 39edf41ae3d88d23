package io.locker.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.api.LockName;
import io.locker.api.OutcomeUnknownException;
import io.locker.spi.LockRecord;
import io.locker.spi.LockRecord.InboxEntry;
import io.locker.spi.Swap;
import io.locker.spi.SwapResult;
import io.locker.statemachine.Claim;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.ClaimOrigin;
import io.locker.statemachine.Demand;
import io.locker.statemachine.StateMachineLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** Claims that carry work, in two processes with one store, step by step. */
class ClaimWithWorkTest {
    private static final LockName NAME = new LockName("counter");
    private static final ClaimId HOLDER = new ClaimId("a", 1);
    private static final ClaimId WAITER = new ClaimId("b", 1);
    private static final ClaimId NEXT = new ClaimId("b", 2);

    private final Store store = new Store();
    private final LocalProcess a = new LocalProcess();
    private final LocalProcess b = new LocalProcess();
    private long now = 1;

    /** The record of one lock. */
    private final class Store {
        private long revision;
        private @Nullable String document;
        private List<InboxEntry> inbox = new ArrayList<>();
        private long entries;

        LockRecord record() {
            return new LockRecord(document == null ? 0 : revision, 0, document, inbox, now / 1_000);
        }

        void post(List<String> requests) {
            requests.forEach(request -> inbox.add(new InboxEntry(Long.toString(++entries), request)));
        }

        boolean write(Swap swap) {
            if (swap.expected() != record().revision() || !swap.taken().fits(inbox)) {
                return false;
            }
            inbox.removeIf(entry -> swap.taken().ids().contains(entry.id()));
            revision++;
            document = swap.document();
            return true;
        }

        void loseAll() {
            document = null;
            inbox = new ArrayList<>();
        }
    }

    /** One lock client, with all that it was told. */
    private final class LocalProcess {
        private final StoreLockClient lockClient = new StoreLockClient(
                NAME,
                StoreLockSettings.of(1_000_000_000L, StateMachineLimits.defaults()),
                new LingerDeadlines(),
                new TokenFloor(true),
                0);
        private final List<ClaimUpdate> updates = new ArrayList<>();

        void acquires(ClaimId id, String work) {
            Claim claim = new Claim(id, Demand.exclusive(), ClaimOrigin.NONE, work, List.of());
            wants(new LockOperation.Acquire(claim, LockOperation.WaitMode.QUEUE));
        }

        void wants(LockOperation operation) {
            lockClient.want(operation, now);
        }

        /** Asks the store until there is nothing to ask, and says how often. */
        int runs() {
            int asked = 0;
            for (BackendRequest ask = next(); ask != null; ask = next()) {
                lockClient.answer(answer(ask), now);
                asked++;
            }
            return asked;
        }

        /** Looks, as after a wake-up that came or the time in which none did. */
        void looks() {
            now += 30_000_000_000L;
            runs();
        }

        @Nullable
        BackendRequest next() {
            BackendRequest ask = lockClient.next(now);
            updates.addAll(lockClient.updates());
            return ask;
        }

        BackendRequest asks() {
            return Objects.requireNonNull(next());
        }

        /** The next request is taken, and nobody says so. */
        void isNotAnswered(boolean taken) {
            BackendRequest ask = asks();
            if (taken) {
                answer(ask);
            }
            fails(new OutcomeUnknownException("No answer.", null));
        }

        void fails(LockException why) {
            lockClient.answer(new BackendResponse.Failed(why), now);
            now += 1_000_000_000L;
        }

        private BackendResponse answer(BackendRequest ask) {
            if (ask instanceof BackendRequest.Write write) {
                boolean applied = store.write(write.swap());
                return new BackendResponse.Written(new SwapResult(applied, store.record()));
            }
            if (ask instanceof BackendRequest.FindDeadSessions) {
                return new BackendResponse.DeadSessions(Set.of());
            }
            if (ask instanceof BackendRequest.Post post) {
                store.post(post.requests());
            }
            return new BackendResponse.CurrentRecord(store.record());
        }

        List<ClaimUpdate> last(ClaimId id) {
            List<ClaimUpdate> about =
                    updates.stream().filter(each -> each.id().equals(id)).toList();
            return about.subList(Math.max(0, about.size() - 1), about.size());
        }

        List<String> work() {
            return lockClient.waitingWork().stream().map(Claim::payload).toList();
        }
    }

    private void bWaits() {
        a.acquires(HOLDER, "add 1");
        a.runs();
        b.acquires(WAITER, "add 2");
        b.runs();
    }

    @Test
    void behindAnotherWaiterOnlyAnAnnouncedClaimWakesTheHolder() {
        bWaits();

        assertThat(wokenBy(new ClaimId("c", 1), LockOperation.WaitMode.QUEUE)).isEmpty();
        assertThat(wokenBy(new ClaimId("d", 1), LockOperation.WaitMode.ANNOUNCED))
                .containsExactly("a");
    }

    @Test
    void resultsForAllWhoWaitTakeOneRequest() {
        bWaits();
        a.looks();

        a.wants(new LockOperation.Settle(HOLDER, Map.of(WAITER, "3"), true));

        assertThat(a.runs()).isOne();
        b.looks();
        assertThat(b.last(WAITER)).containsExactly(new ClaimUpdate.Settled(WAITER, "3"));
    }

    @Test
    void resultsAreHeldBackForAClaimThatTheHolderHasNotSeen() {
        bWaits();
        a.looks();
        b.acquires(NEXT, "add 3");
        b.runs();

        a.wants(new LockOperation.Settle(HOLDER, Map.of(WAITER, "3"), true));

        assertThat(a.runs()).isOne();
        assertThat(a.last(HOLDER)).containsExactly(new ClaimUpdate.Done(HOLDER, true));
        assertThat(a.work()).containsExactly("add 2", "add 3");
    }

    @Test
    void resultsThatMayHaveBeenWrittenAreNotReportedAsWithheld() {
        bWaits();
        a.looks();
        a.wants(new LockOperation.Settle(HOLDER, Map.of(WAITER, "3"), true));
        a.isNotAnswered(true);
        b.acquires(NEXT, "add 3");
        b.runs();

        a.runs();

        assertThat(a.last(HOLDER)).containsExactly(new ClaimUpdate.Done(HOLDER));
    }

    private Set<String> wokenBy(ClaimId id, LockOperation.WaitMode waitMode) {
        LocalProcess late = new LocalProcess();
        late.wants(new LockOperation.Acquire(
                new Claim(id, Demand.exclusive(), ClaimOrigin.NONE, "add", List.of()), waitMode));
        late.lockClient.answer(late.answer(late.asks()), now); // its guess that the lock is free is refused
        return ((BackendRequest.Post) late.asks()).wake();
    }

    private void aSettles() {
        a.looks();
        a.wants(new LockOperation.Settle(HOLDER, Map.of(WAITER, "3"), false));
    }

    private void isClean() {
        a.wants(new LockOperation.Release(HOLDER, 0));
        a.runs();
        b.looks();
        assertThat(store.record().isEmpty()).isTrue();
    }

    @Test
    void aReleaseKeepsTheAttachedValueForAWaiterNotYetSeen() {
        a.acquires(HOLDER, "");
        a.runs();
        a.wants(new LockOperation.Attach(HOLDER, "for-the-next", 0));
        a.runs();
        b.acquires(WAITER, "add 2");
        b.runs();

        a.wants(new LockOperation.Release(HOLDER, 0));
        a.runs();

        assertThat(store.document).contains(WAITER.toString(), "for-the-next");
    }

    @Test
    void aResultThatWasReadIsWithdrawnInOneRequestWithTheNextClaim() {
        bWaits();
        aSettles();
        a.runs();
        b.looks();
        assertThat(store.inbox).isEmpty();

        b.acquires(NEXT, "add 3");

        assertThat(b.runs()).isOne();
        assertThat(store.inbox).hasSize(2);
    }

    @Nested
    class AHolder {

        @Test
        void onlyReadsIfItHasNoResultsToHandOver() {
            bWaits();
            a.wants(new LockOperation.Settle(HOLDER, Map.of(), false));

            assertThat(a.asks()).isInstanceOf(BackendRequest.Read.class);
        }

        @Test
        void learnsOfWaitingWorkWithItsGrant() {
            a.acquires(HOLDER, "");
            a.runs();
            b.acquires(WAITER, "add 2");
            b.acquires(NEXT, "add 3");
            b.runs();
            a.wants(new LockOperation.Release(HOLDER, 0));
            a.runs();
            b.looks();

            assertThat(b.work()).containsExactly("add 3");
        }

        @Test
        void handsResultsToThoseWhoWait() {
            bWaits();
            aSettles();
            assertThat(a.work()).isEmpty();
            a.runs();
            b.looks();

            assertThat(a.last(HOLDER)).containsExactly(new ClaimUpdate.Done(HOLDER));
            assertThat(b.last(WAITER)).containsExactly(new ClaimUpdate.Settled(WAITER, "3"));
            isClean();
        }

        @Test
        void settlesAndReleasesInOneWrite() {
            bWaits();
            aSettles();
            a.wants(new LockOperation.Release(HOLDER, 0));

            assertThat(a.runs()).isEqualTo(1);
            assertThat(a.updates).endsWith(new ClaimUpdate.Done(HOLDER), new ClaimUpdate.Released(HOLDER, true));
            b.looks();
            assertThat(b.last(WAITER)).containsExactly(new ClaimUpdate.Settled(WAITER, "3"));
            isClean();
        }

        @Test
        void settlesOnceAlsoIfTheOutcomeIsUnknown() {
            bWaits();
            aSettles();
            a.isNotAnswered(true);
            b.looks();
            a.runs();

            assertThat(a.last(HOLDER)).containsExactly(new ClaimUpdate.Done(HOLDER));
            assertThat(b.updates.stream().filter(ClaimUpdate.Settled.class::isInstance))
                    .hasSize(1);
            isClean();
        }

        @Test
        void settlesNothingAfterItsHoldWasBroken() {
            bWaits();
            aSettles();
            b.wants(new LockOperation.BreakHolds(new ClaimId("break", 1), "ann", "stuck", 0));
            b.runs();
            a.runs();

            assertThat(a.last(HOLDER)).singleElement().isInstanceOf(ClaimUpdate.Lost.class);
            assertThat(b.last(WAITER)).singleElement().isInstanceOf(ClaimUpdate.Granted.class);
        }
    }

    @Nested
    class AClaim {

        @Test
        void hasAPlaceOfItsOwn() {
            a.acquires(HOLDER, "");
            a.runs();
            b.acquires(WAITER, "add 2");
            b.acquires(NEXT, "add 3");
            b.acquires(new ClaimId("b", 3), "");
            b.runs();
            a.looks();

            assertThat(a.lockClient.decoded().coming().queue()).hasSize(3);
            assertThat(a.work()).containsExactly("add 2", "add 3");
        }

        @Test
        void aTimedOutClaimGetsAResultThatArrivedMeanwhile() {
            bWaits();
            aSettles();
            a.runs();
            b.wants(new LockOperation.Withdraw(WAITER, true));
            b.runs();

            assertThat(b.last(WAITER)).containsExactly(new ClaimUpdate.Settled(WAITER, "3"));
            isClean();
        }

        /** A request in the inbox would lose against a result that is written by one who has not seen it. */
        @Test
        void aWithdrawalCannotMissAConcurrentResult() {
            bWaits();
            b.wants(new LockOperation.Withdraw(WAITER));
            BackendRequest leaves = b.asks();
            assertThat(leaves).isInstanceOf(BackendRequest.Write.class);
            aSettles();
            a.runs();
            b.lockClient.answer(b.answer(leaves), now);
            b.runs();

            assertThat(b.last(WAITER)).containsExactly(new ClaimUpdate.Settled(WAITER, "3"));
            isClean();
        }

        @Test
        void withdrawsItsResultAlsoIfTheFirstAttemptFails() {
            bWaits();
            aSettles();
            a.runs();
            now += 30_000_000_000L;
            b.lockClient.answer(b.answer(b.asks()), now);
            now += 100_000_000L;
            assertThat(b.asks()).isInstanceOf(BackendRequest.Post.class);
            b.fails(new BackendUnavailableException("Nobody there.", null));

            assertThat(b.last(WAITER)).containsExactly(new ClaimUpdate.Settled(WAITER, "3"));
            b.runs();
            isClean();
        }

        @Test
        void aClaimThatTheStoreLostIsNotSentAgain() {
            bWaits();
            store.loseAll();
            b.looks();

            endsUnknown();
            assertThat(store.record().isEmpty()).isTrue();
        }

        @Test
        void aClaimThatMayArriveLateIsNotSentAgain() {
            a.acquires(HOLDER, "");
            a.runs();
            b.acquires(WAITER, "add 2");
            b.lockClient.answer(b.answer(b.asks()), now);
            b.isNotAnswered(false);
            b.runs();

            endsUnknown();
            assertThat(store.record().inbox()).isEmpty();
        }

        @Test
        void aClaimWhoseResponseWasLostKeepsWaiting() {
            a.acquires(HOLDER, "");
            a.runs();
            b.acquires(WAITER, "add 2");
            b.lockClient.answer(b.answer(b.asks()), now);
            b.isNotAnswered(true);
            b.runs();

            assertThat(b.last(WAITER)).singleElement().isInstanceOf(ClaimUpdate.Queued.class);
        }

        @Test
        void theOutcomeIsUnknownIfTheSessionEnds() {
            bWaits();
            b.lockClient.sessionEnded("b", new BackendUnavailableException("The session ended.", null));
            b.next();

            endsUnknown();
        }

        @Test
        void anUnsentClaimIsKnownNotToBeApplied() {
            b.acquires(WAITER, "add 2");
            b.lockClient.sessionEnded("b", new BackendUnavailableException("The session ended.", null));
            b.next();

            assertThat(b.last(WAITER))
                    .singleElement()
                    .isInstanceOfSatisfying(
                            ClaimUpdate.Failed.class,
                            failed -> assertThat(failed.why()).isInstanceOf(BackendUnavailableException.class));
        }

        private void endsUnknown() {
            assertThat(b.last(WAITER))
                    .singleElement()
                    .isInstanceOfSatisfying(
                            ClaimUpdate.Failed.class,
                            failed -> assertThat(failed.why()).isInstanceOf(OutcomeUnknownException.class));
        }
    }
}
