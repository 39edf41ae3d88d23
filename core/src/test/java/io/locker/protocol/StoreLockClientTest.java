package io.locker.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.LockMode;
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
import io.locker.statemachine.InboxRequest;
import io.locker.statemachine.LockDocumentCodec;
import io.locker.statemachine.LockState;
import io.locker.statemachine.OperationContext;
import io.locker.statemachine.StateMachineLimits;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/**
 * One lock client against records that a store might show. What whole worlds of lock clients do is simulated in
 * {@code testkit}.
 */
class StoreLockClientTest {
    private static final LockName NAME = new LockName("lock");
    private static final StateMachineLimits LIMITS = StateMachineLimits.defaults();
    private static final ClaimId OWN = new ClaimId("own", 1);
    private static final ClaimId SECOND = new ClaimId("own", 2);
    private static final ClaimId THIRD = new ClaimId("own", 3);
    private static final ClaimId OTHER = new ClaimId("other", 1);

    private final StoreLockClient lockClient = new StoreLockClient(
            NAME, StoreLockSettings.of(1_000_000_000L, LIMITS), new LingerDeadlines(), new TokenFloor(true), 0);
    private long now = 1;

    private void wants(ClaimId id) {
        wants(id, LockOperation.WaitMode.TICKET);
    }

    private void wants(ClaimId id, LockOperation.WaitMode waitMode) {
        lockClient.want(new LockOperation.Acquire(Claim.of(id, Demand.exclusive(), ClaimOrigin.NONE), waitMode), now);
    }

    private BackendRequest asks() {
        now += 1_000_000_000L;
        return Objects.requireNonNull(lockClient.next(now));
    }

    private Swap writes() {
        return ((BackendRequest.Write) asks()).swap();
    }

    private void sees(LockRecord record) {
        lockClient.answer(new BackendResponse.CurrentRecord(record), now);
    }

    private void isAnswered(boolean applied, LockRecord record) {
        lockClient.answer(new BackendResponse.Written(new SwapResult(applied, record)), now);
    }

    private void isNotAnswered() {
        lockClient.answer(new BackendResponse.Failed(new OutcomeUnknownException("No answer.", null)), now);
    }

    /** A record in which the first claim holds the lock and the others wait. */
    private static LockRecord record(long revision, ClaimId... claims) {
        LockState state = new LockState(NAME);
        for (ClaimId id : claims) {
            state.acquire(
                    Claim.of(id, Demand.exclusive(), ClaimOrigin.NONE), OperationContext.atStore(0, LIMITS, false));
        }
        return new LockRecord(revision, 0, LockDocumentCodec.encode(state), List.of(), 0);
    }

    private static List<ClaimId> claimsIn(@Nullable String document) {
        return LockDocumentCodec.decode(NAME, Objects.requireNonNull(document), 1, 0)
                .claims();
    }

    @Nested
    class ANewcomer {

        @Test
        void isGrantedOnlyIfTheInboxHasNoClaim() {
            wants(OWN);

            assertThat(writes().taken().all()).isTrue();
        }

        @Test
        void aClaimThatMustWaitIsNotWrittenToTheDocument() {
            holds(record(5, OWN));
            lockClient.want(new LockOperation.Release(OWN, 0), now);
            wants(SECOND, LockOperation.WaitMode.QUEUE);
            asks();
            isAnswered(false, record(6, OWN, OTHER));

            Swap swap = writes();

            assertThat(claimsIn(swap.document())).containsExactly(OTHER);
            assertThat(swap.taken().all()).isFalse();
            isAnswered(true, record(7, OTHER));
            assertThat(asks())
                    .isInstanceOfSatisfying(
                            BackendRequest.Post.class,
                            post -> assertThat(post.requests())
                                    .singleElement()
                                    .asString()
                                    .contains(SECOND.toString()));
        }

        @Test
        void doesNotHoldUpARelease() {
            holds(record(5, OWN));
            lockClient.want(new LockOperation.Release(OWN, 0), now);
            wants(SECOND);

            Swap release = writes();

            assertThat(release.document()).isNull();
            assertThat(release.taken().all()).isFalse();
            isAnswered(true, LockRecord.ABSENT);
            Swap second = writes();
            assertThat(claimsIn(second.document())).containsExactly(SECOND);
            assertThat(second.taken().all()).isTrue();
        }

        private void holds(LockRecord record) {
            wants(OWN);
            asks();
            isAnswered(true, record);
            assertThat(lockClient.updates()).anyMatch(ClaimUpdate.Granted.class::isInstance);
        }
    }

    @Nested
    class AReleaseWithinTheMinimumHoldTime {

        @Test
        void wakesOnlyTheNextWaiter() {
            wants(OWN);
            asks();
            isAnswered(true, record(5, OWN, OTHER, new ClaimId("last", 1)));

            lockClient.want(new LockOperation.Release(OWN, 100_000), now);

            assertThat(writes().wake()).containsExactly(OTHER.session());
        }
    }

    @Nested
    class ATicket {

        @Test
        void getsItsNumberOnceItsClaimIsInTheDocument() {
            isRefusedAndPosts(record(5, OTHER));
            assertThat(lockClient.updates()).isEmpty();

            Swap swap = writes();

            assertThat(claimsIn(swap.document())).containsExactly(OTHER, OWN);
            assertThat(lockClient.updates()).isEmpty();
            isAnswered(true, record(6, OTHER, OWN));
            assertThat(lockClient.updates()).containsExactly(new ClaimUpdate.Queued(OWN, 2, 0));
        }

        @Test
        void aTicketGrantedAfterALostResponseStillHasANumber() {
            wants(OWN);
            asks();
            isNotAnswered();
            asks();

            sees(record(7, OWN));

            isGrantedWithNumber(1);
        }

        /** Its owner gives the lock back and draws anew: a number that nobody wrote down might be told to two. */
        @Test
        void aPostedTicketThatIsFirstSeenAsGrantedHasNoNumber() {
            isRefusedAndPosts(record(5, OTHER));

            asks();
            isAnswered(false, record(7, OWN));

            isGrantedWithNumber(0);
        }

        private void isRefusedAndPosts(LockRecord seen) {
            wants(OWN);
            asks();
            isAnswered(false, seen);
            BackendRequest.Post post = (BackendRequest.Post) asks();
            List<InboxEntry> inbox = List.of(new InboxEntry("1", post.requests().get(0)));
            sees(new LockRecord(seen.revision(), 0, seen.document(), inbox, 0));
        }

        private void isGrantedWithNumber(long number) {
            assertThat(lockClient.updates())
                    .singleElement()
                    .isInstanceOfSatisfying(
                            ClaimUpdate.Granted.class,
                            granted -> assertThat(granted.number()).isEqualTo(number));
        }
    }

    @Nested
    class ARelease {
        private static final ClaimId LEAVER = new ClaimId("leaver", 1);

        /** The answer shows that the next one has left: it must not wait until somebody looks. */
        @Test
        void continuesAtOnceIfTheGrantedWaiterHasLeft() {
            wants(OWN);
            asks();
            isAnswered(true, record(5, OWN, LEAVER, OTHER));
            lockClient.want(new LockOperation.Release(OWN, 0), now);
            assertThat(claimsIn(writes().document())).containsExactly(LEAVER, OTHER);
            LockRecord after = record(6, LEAVER, OTHER);
            String left = InboxRequest.withdraw(LEAVER).encode();

            isAnswered(true, new LockRecord(6, 0, after.document(), List.of(new InboxEntry("1", left)), 0));

            assertThat(lockClient.due(now)).isLessThanOrEqualTo(now);
            Swap next = ((BackendRequest.Write) Objects.requireNonNull(lockClient.next(now))).swap();
            assertThat(claimsIn(next.document())).containsExactly(OTHER);
            assertThat(next.wake()).containsExactly(OTHER.session());
        }
    }

    @Nested
    class AClaimWhoseTimeIsUp {

        private void timeIsUp() {
            lockClient.want(new LockOperation.Withdraw(OWN, true), now);
        }

        @Test
        void takesAGrantFromTheResponseInFlight() {
            wants(OWN, LockOperation.WaitMode.QUEUE);
            asks();
            timeIsUp();

            isAnswered(true, record(5, OWN));

            assertThat(lockClient.updates()).singleElement().isInstanceOf(ClaimUpdate.Granted.class);
            assertThat(lockClient.next(now)).isNull();
        }

        @Test
        void takesALockThatTheAnswerShowsToBeFree() {
            wants(OWN, LockOperation.WaitMode.QUEUE);
            asks();
            timeIsUp();
            InboxEntry came = new InboxEntry(
                    "1",
                    InboxRequest.claim(Claim.of(OTHER, Demand.exclusive(), ClaimOrigin.NONE))
                            .encode());
            InboxEntry left = new InboxEntry("2", InboxRequest.withdraw(OTHER).encode());
            isAnswered(false, new LockRecord(0, 0, null, List.of(came, left), 0));

            assertThat(claimsIn(writes().document())).containsExactly(OWN);
            isAnswered(true, record(6, OWN));

            assertThat(lockClient.updates()).singleElement().isInstanceOf(ClaimUpdate.Granted.class);
        }

        @Test
        void doesNotEvenQueueForALockThatTheAnswerShowsToBeTaken() {
            wants(OWN, LockOperation.WaitMode.QUEUE);
            asks();
            timeIsUp();
            isAnswered(false, record(5, OTHER));

            assertThat(asks()).isInstanceOf(BackendRequest.FindDeadSessions.class);
            lockClient.answer(new BackendResponse.DeadSessions(Set.of()), now);

            assertThat(lockClient.next(now)).isNull();
            assertThat(lockClient.updates()).containsExactly(new ClaimUpdate.Busy(OWN, false));
        }

        @Test
        void failsIfTheRequestInFlightFails() {
            wants(OWN, LockOperation.WaitMode.QUEUE);
            asks();
            timeIsUp();

            isNotAnswered();

            assertThat(lockClient.updates()).singleElement().isInstanceOf(ClaimUpdate.Failed.class);
        }

        @Test
        void takesAGrantThatAReadInFlightShows() {
            wants(OWN);
            asks();
            isAnswered(false, record(5, OTHER));
            asks();
            isAnswered(true, record(6, OTHER, OWN));
            assertThat(asks()).isInstanceOf(BackendRequest.Read.class);
            timeIsUp();
            lockClient.updates();

            sees(record(7, OWN));

            assertThat(lockClient.updates()).singleElement().isInstanceOf(ClaimUpdate.Granted.class);
        }

        @Test
        void leavesTheQueueAfterALastRead() {
            wants(OWN);
            asks();
            isAnswered(false, record(5, OTHER));
            asks();
            isAnswered(true, record(6, OTHER, OWN));
            timeIsUp();
            assertThat(asks()).isInstanceOf(BackendRequest.Read.class);

            sees(record(6, OTHER, OWN));

            assertThat(asks())
                    .isInstanceOfSatisfying(
                            BackendRequest.Post.class,
                            post -> assertThat(post.requests())
                                    .containsExactly(InboxRequest.withdraw(OWN).encode()));
        }
    }

    @Nested
    class ALocalQueue {
        private static final StoreLockSettings.HandOverLimits MOST =
                StoreLockSettings.of(1_000_000_000L, LIMITS).handOvers();

        @Test
        void handsOverWithoutARequestWhileNoOtherClientWaits() {
            holds(record(5, OWN));
            now += MOST.moment();
            joins(SECOND);

            lockClient.want(new LockOperation.Release(OWN, 0), now);

            isHandedTo(SECOND);
        }

        @Test
        void handsOverForAShortTimeAfterOtherClientsBeganToWait() {
            holds(record(5, OWN, OTHER));
            now += MOST.moment() - 1;
            joins(SECOND);

            lockClient.want(new LockOperation.Release(OWN, 0), now);

            isHandedTo(SECOND);
        }

        @Test
        void theHoldAfterASlowOneGetsAGrantOfItsOwn() {
            holds(record(5, OWN));
            joins(SECOND);
            assertThat(lockClient.updates()).anyMatch(ClaimUpdate.Granted.class::isInstance);
            now += ProcessWideClaim.LONGEST_SERIES;

            lockClient.want(new LockOperation.Release(OWN, 0), now);

            assertThat(lockClient.updates()).noneMatch(ClaimUpdate.Granted.class::isInstance);
            assertThat(writes().document()).isNull();
        }

        @Test
        void yieldsToOtherClientsAfterAShortTime() {
            holds(record(5, OWN, OTHER));
            now += MOST.moment();
            joins(SECOND);

            lockClient.want(new LockOperation.Release(OWN, 0), now);

            assertThat(claimsIn(writes().document())).containsExactly(OTHER);
        }

        @Test
        void anEarlierWaiterGoesFirstHoweverLongItTakes() {
            acquires(OWN);
            joins(SECOND);
            joins(THIRD);
            isAnswered(true, record(5, OWN, OTHER));
            now += MOST.moment();

            lockClient.want(new LockOperation.Release(OWN, 0), now);
            isHandedTo(SECOND);
            lockClient.want(new LockOperation.Release(SECOND, 0), now);
            isHandedTo(THIRD);
        }

        private void holds(LockRecord record) {
            acquires(OWN);
            isAnswered(true, record);
        }

        private void acquires(ClaimId id) {
            joins(id);
            asks();
        }

        private void joins(ClaimId id) {
            lockClient.want(
                    new LockOperation.Acquire(
                            Claim.of(id, Demand.exclusive(), ClaimOrigin.NONE), LockOperation.WaitMode.QUEUE),
                    now);
        }

        private void isHandedTo(ClaimId next) {
            assertThat(lockClient.next(now)).isNull();
            assertThat(lockClient.updates())
                    .anyMatch(updates -> updates instanceof ClaimUpdate.Granted granted
                            && granted.id().equals(next));
        }
    }

    @Nested
    class AnUnknownOutcome {

        @Test
        void aGrantIsReportedAsSoonAsItIsSeen() {
            wants(OWN);
            asks();
            isNotAnswered();
            assertThat(asks()).isInstanceOf(BackendRequest.Read.class);

            sees(record(5, OWN));

            assertThat(lockClient.updates()).anyMatch(ClaimUpdate.Granted.class::isInstance);
        }

        @Test
        void aPlaceInTheQueueIsReportedAsSoonAsItIsSeen() {
            wants(OWN);
            asks();
            isNotAnswered();
            asks();
            sees(record(5, OTHER, OWN));

            assertThat(lockClient.next(now)).isNull();

            assertThat(lockClient.updates()).anyMatch(ClaimUpdate.Queued.class::isInstance);
        }
    }

    @Nested
    class AnUpgrade {
        private final Claim updater = Claim.of(OWN, Demand.of(LockMode.UPDATE), ClaimOrigin.NONE);

        private LockRecord heldBy(long revision, boolean upgrading, Claim... others) {
            LockState state = new LockState(NAME);
            OperationContext context = OperationContext.atStore(0, LIMITS, false);
            state.acquire(updater, context);
            List.of(others).forEach(other -> state.acquire(other, context));
            if (upgrading) {
                state.convert(OWN, LockMode.EXCLUSIVE, context);
            }
            return new LockRecord(revision, 0, LockDocumentCodec.encode(state), List.of(), 0);
        }

        @Test
        void anUpgradeWithAnUnknownOutcomeIsWithdrawn() {
            Claim reader = Claim.of(OTHER, Demand.of(LockMode.SHARED), ClaimOrigin.NONE);
            lockClient.want(new LockOperation.Acquire(updater, LockOperation.WaitMode.QUEUE), now);
            asks();
            isAnswered(true, heldBy(5, false));
            lockClient.want(new LockOperation.Convert(OWN, LockMode.EXCLUSIVE), now);
            for (int failure = 0; failure < 3; failure++) {
                asks();
                isNotAnswered();
            }
            assertThat(lockClient.updates()).anyMatch(ClaimUpdate.Failed.class::isInstance);
            isNotAnsweredBut(heldBy(6, true, reader));

            Swap kept = writes();

            LockState written = LockDocumentCodec.decode(NAME, Objects.requireNonNull(kept.document()), 7, 0);
            assertThat(written.upgrading()).isEmpty();
            assertThat(written.grant(OWN).orElseThrow().claim().demand().mode()).isEqualTo(LockMode.UPDATE);
        }

        private void isNotAnsweredBut(LockRecord found) {
            assertThat(asks()).isInstanceOf(BackendRequest.Read.class);
            isNotAnswered();
            asks();
            sees(found);
        }
    }

    @Nested
    class AClaimThatIsSentAgain {

        @Test
        void isToldOfItsGrantAlthoughAnotherWriteFails() {
            wants(OWN);
            asks();
            isNotAnswered();
            wants(SECOND);
            assertThat(asks()).isInstanceOf(BackendRequest.Read.class);
            sees(LockRecord.ABSENT);
            asks();

            isAnswered(false, record(6, OWN));

            assertThat(lockClient.updates()).anyMatch(ClaimUpdate.Granted.class::isInstance);
        }
    }
}
