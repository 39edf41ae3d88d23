package io.locker.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockName;
import io.locker.api.OutcomeUnknownException;
import io.locker.spi.LockRecord;
import io.locker.spi.StoreProfile;
import io.locker.spi.SwapResult;
import io.locker.statemachine.Claim;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.ClaimOrigin;
import io.locker.statemachine.Demand;
import io.locker.statemachine.LockDocumentCodec;
import io.locker.statemachine.LockState;
import io.locker.statemachine.OperationContext;
import io.locker.statemachine.StateMachineLimits;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A waiter whose time is up just as the holder releases. */
final class LateGrantTest {
    private static final LockName NAME = new LockName("lock");
    private static final StateMachineLimits LIMITS = StateMachineLimits.defaults();
    private static final ClaimId OWN = new ClaimId("own", 1);
    private static final ClaimId OTHER = new ClaimId("other", 1);
    private static final long SECOND = 1_000_000_000L;
    private static final StoreProfile VERSIONED = StoreProfile.DEFAULT.withConflictingPosts();
    private static final StoreProfile WITH_INBOX = StoreProfile.DEFAULT;

    private StoreLockClient client = newClient(VERSIONED);
    private long now;

    private void queueAndTimeOut(StoreProfile profile) {
        queue(profile);
        client.want(new LockOperation.Withdraw(OWN, true), now);
    }

    private static StoreLockClient newClient(StoreProfile profile) {
        StoreLockSettings settings = StoreLockSettings.of(60 * SECOND, LIMITS).with(profile);
        return new StoreLockClient(NAME, settings, new LingerDeadlines(), new TokenFloor(true), 0);
    }

    private void queue(StoreProfile profile) {
        client = newClient(profile);
        client.want(new LockOperation.Acquire(claim(OWN), LockOperation.WaitMode.QUEUE), now);
        answer(BackendRequest.Write.class, swap(false, record(5, OTHER)));
        answer(BackendRequest.Post.class, new BackendResponse.CurrentRecord(record(6, OTHER, OWN)));
        assertThat(client.updates()).singleElement().isInstanceOf(ClaimUpdate.Queued.class);
    }

    @Test
    void aGrantThatPrecedesTheWithdrawalGoesToTheCaller() {
        queueAndTimeOut(VERSIONED);
        answer(BackendRequest.Write.class, swap(false, record(7, OWN)));

        assertThat(client.updates()).singleElement().isInstanceOf(ClaimUpdate.Granted.class);
        assertThat(client.next(now)).isNull();
    }

    @Test
    void aWithdrawalWithAnUnknownOutcomeIsFinal() {
        queueAndTimeOut(VERSIONED);
        answer(
                BackendRequest.Write.class,
                new BackendResponse.Failed(new OutcomeUnknownException("No response.", null)));
        answer(BackendRequest.Read.class, new BackendResponse.CurrentRecord(record(7, OWN)));
        answer(BackendRequest.Write.class, swap(true, LockRecord.ABSENT));

        assertThat(client.updates()).containsExactly(new ClaimUpdate.Withdrawn(OWN));
    }

    @Test
    void aCallerThatHasCancelledMeanwhileGetsNoGrant() {
        queueAndTimeOut(VERSIONED);
        client.want(new LockOperation.Withdraw(OWN), now);
        answer(BackendRequest.Write.class, swap(false, record(7, OWN)));
        answer(BackendRequest.Write.class, swap(true, LockRecord.ABSENT));

        assertThat(client.updates()).containsExactly(new ClaimUpdate.Withdrawn(OWN));
    }

    @Test
    void aWaiterThatLeavesBeforeItsFirstPollChecksTheHolder() {
        queueAndTimeOut(VERSIONED);
        answer(BackendRequest.Write.class, swap(true, record(7, OTHER)));

        assertThat(client.next(now)).isEqualTo(new BackendRequest.FindDeadSessions(Set.of(OTHER.session())));
    }

    @Test
    void aGrantWhoseWakeUpIsLateGoesToTheCaller() {
        queueAndTimeOut(WITH_INBOX);
        assertThat(client.due(now)).isLessThanOrEqualTo(now);
        answer(BackendRequest.Read.class, new BackendResponse.CurrentRecord(record(7, OWN)));

        assertThat(client.updates()).singleElement().isInstanceOf(ClaimUpdate.Granted.class);
        assertThat(client.next(now)).isNull();
    }

    @Test
    void aWaiterWithoutAGrantReadsOnceAndPostsItsWithdrawal() {
        queueAndTimeOut(WITH_INBOX);
        answer(BackendRequest.Read.class, new BackendResponse.CurrentRecord(record(6, OTHER, OWN)));
        answer(BackendRequest.Post.class, new BackendResponse.CurrentRecord(record(7, OTHER)));

        assertThat(client.updates()).containsExactly(new ClaimUpdate.Withdrawn(OWN));
    }

    @Test
    void aWaiterWhoseLastReadFailsStillLeaves() {
        queueAndTimeOut(WITH_INBOX);
        answer(BackendRequest.Read.class, new BackendResponse.Failed(new BackendUnavailableException("Down.", null)));
        answer(BackendRequest.Post.class, new BackendResponse.CurrentRecord(record(7, OTHER)));

        assertThat(client.updates()).containsExactly(new ClaimUpdate.Withdrawn(OWN));
    }

    @Test
    void aCancelledWaiterLeavesWithoutARead() {
        queue(WITH_INBOX);
        client.want(new LockOperation.Withdraw(OWN), now);
        answer(BackendRequest.Post.class, new BackendResponse.CurrentRecord(record(7, OTHER)));

        assertThat(client.updates()).containsExactly(new ClaimUpdate.Withdrawn(OWN));
    }

    @Test
    void aTimeoutDuringAHolderCheckDoesNotAwaitTheNextPoll() {
        queue(VERSIONED);
        now += 60 * SECOND;
        answer(BackendRequest.Read.class, new BackendResponse.CurrentRecord(record(6, OTHER, OWN)));
        assertThat(client.next(now)).isInstanceOf(BackendRequest.FindDeadSessions.class);
        client.want(new LockOperation.Withdraw(OWN, true), now);
        client.answer(new BackendResponse.DeadSessions(Set.of()), now);

        answer(BackendRequest.Read.class, new BackendResponse.CurrentRecord(record(6, OTHER, OWN)));
        answer(BackendRequest.Write.class, swap(true, record(7, OTHER)));

        assertThat(client.updates()).containsExactly(new ClaimUpdate.Withdrawn(OWN));
    }

    private void answer(Class<? extends BackendRequest> expected, BackendResponse response) {
        now += SECOND;
        assertThat(client.next(now)).isInstanceOf(expected);
        client.answer(response, now);
    }

    private static BackendResponse swap(boolean applied, LockRecord record) {
        return new BackendResponse.Written(new SwapResult(applied, record));
    }

    private static Claim claim(ClaimId id) {
        return Claim.of(id, Demand.exclusive(), ClaimOrigin.NONE);
    }

    /** Returns a record in which the first claim holds the lock, and the others wait. */
    private static LockRecord record(long revision, ClaimId... claims) {
        LockState state = new LockState(NAME);
        for (ClaimId id : claims) {
            state.acquire(claim(id), OperationContext.atStore(0, LIMITS, false));
        }
        return new LockRecord(revision, 0, LockDocumentCodec.encode(state), List.of(), 0);
    }
}
