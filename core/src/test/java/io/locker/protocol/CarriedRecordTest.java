package io.locker.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.LockName;
import io.locker.spi.LockRecord;
import io.locker.spi.LockRecord.InboxEntry;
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
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which records of wake-ups a waiting lock client takes, and for which it reads. */
class CarriedRecordTest {
    private static final LockName NAME = new LockName("lock");
    private static final StateMachineLimits LIMITS = StateMachineLimits.defaults();
    private static final ClaimId OWN = new ClaimId("own", 1);
    private static final ClaimId OTHER = new ClaimId("other", 1);
    private static final long NOW = 1;

    private final StoreLockClient client = new StoreLockClient(
            NAME, StoreLockSettings.of(1_000_000_000L, LIMITS), new LingerDeadlines(), new TokenFloor(true), 0);

    /** The claim waits in the inbox. The last response has revision 5, at the store's time 100. */
    @BeforeEach
    void queue() {
        client.want(new LockOperation.Acquire(claim(OWN), LockOperation.WaitMode.QUEUE), NOW);
        assertThat(client.next(NOW)).isInstanceOf(BackendRequest.Write.class);
        LockRecord held = heldBy(OTHER, 5, 100);
        client.answer(new BackendResponse.Written(new SwapResult(false, held)), NOW);
        BackendRequest.Post post = (BackendRequest.Post) Objects.requireNonNull(client.next(NOW));
        List<InboxEntry> inbox = List.of(new InboxEntry("6", post.requests().get(0)));
        client.answer(new BackendResponse.CurrentRecord(new LockRecord(5, 100, held.document(), inbox, 100)), NOW);
        assertThat(client.updates()).hasOnlyElementsOfType(ClaimUpdate.Queued.class);
    }

    @Test
    void aGrantNeedsNoRead() {
        assertThat(wake(heldBy(OWN, 7, 200), true)).isTrue();

        assertThat(client.updates())
                .singleElement()
                .isInstanceOfSatisfying(
                        ClaimUpdate.Granted.class,
                        granted -> assertThat(granted.grant().token()).isEqualTo(7 * 1024));
        assertThat(client.next(NOW)).isNull();
    }

    @Test
    void aWakeUpWithoutTheInboxDeliversTheGrantAndCausesARead() {
        assertThat(wake(heldBy(OWN, 7, 200), false)).isTrue();

        assertThat(client.updates()).singleElement().isInstanceOf(ClaimUpdate.Granted.class);
        assertThat(client.next(NOW)).isInstanceOf(BackendRequest.Read.class);
    }

    @Test
    void anInboxThatFollowsTheGrantNeedsNoRead() {
        takeGrantBeforeInbox();

        assertThat(wake(withClaimOfOther(heldBy(OWN, 7, 200)), true)).isTrue();

        assertThat(client.updates()).singleElement().isInstanceOf(ClaimUpdate.Contended.class);
        assertThat(client.next(NOW)).isNull();
    }

    @Test
    void aReleaseWaitsForTheInboxAndGrantsItsClaim() {
        takeGrantBeforeInbox();
        client.want(new LockOperation.Release(OWN, 0), NOW);
        assertThat(client.next(NOW)).isNull();

        wake(withClaimOfOther(heldBy(OWN, 7, 200)), true);

        assertThat(client.next(NOW))
                .isInstanceOfSatisfying(
                        BackendRequest.Write.class,
                        write -> assertThat(write.swap().wake()).containsExactly(OTHER.session()));
    }

    @Test
    void theClientReadsTheRecordIfTheInboxNeverArrives() {
        takeGrantBeforeInbox();

        assertThat(client.next(client.due(NOW))).isInstanceOf(BackendRequest.Read.class);
    }

    @Test
    void aWakeUpWithoutARecordEndsTheWaitForTheInbox() {
        takeGrantBeforeInbox();
        client.wake(OWN.session(), NOW);

        assertReads(withClaimOfOther(heldBy(OWN, 7, 200)), true);
    }

    @Test
    void aClosingClientDoesNotWaitForTheInbox() {
        takeGrantBeforeInbox();
        client.want(new LockOperation.Release(OWN, 0), NOW);

        client.stopDelaying();

        assertThat(client.next(NOW)).isInstanceOf(BackendRequest.Write.class);
    }

    @Test
    void anUnusableDocumentThatPrecedesItsInboxCausesNoRead() {
        assertThat(wakeBeforeInbox(heldBy(OTHER, 7, 200))).isFalse();

        assertThat(client.next(NOW)).isNull();
    }

    @Test
    void aPostedClaimDoesNotLookLostWithoutTheInbox() {
        assertReads(heldBy(OTHER, 7, 200), false);
    }

    @Test
    void aRecordThatIsNoNewerIsIgnored() {
        assertReads(heldBy(OWN, 5, 200), true);
    }

    @Test
    void aGrantThatAFailoverLostBeforeTheLastResponseIsIgnored() {
        assertReads(heldBy(OWN, 7, 99), true);
    }

    @Test
    void aRecordIsIgnoredAfterAWakeUpThatCarriedNone() {
        client.wake(OWN.session(), NOW);

        assertReads(heldBy(OWN, 7, 200), true);
    }

    @Test
    void anUnreadableRecordIsIgnored() {
        assertReads(new LockRecord(7, 200, "no document", List.of(), 200), true);
    }

    @Test
    void aRecordDuringARequestIsIgnored() {
        client.wake(OWN.session(), NOW);
        assertThat(client.next(NOW)).isInstanceOf(BackendRequest.Read.class);

        assertThat(wake(heldBy(OWN, 7, 200), true)).isFalse();

        client.answer(new BackendResponse.CurrentRecord(client.decoded().record()), NOW);
        assertThat(client.next(NOW)).isInstanceOf(BackendRequest.Read.class);
    }

    @Test
    void aLateWakeUpDoesNotSetTheEstimateOfTheStoresClockBack() {
        CarriedRecord carried = new CarriedRecord(heldBy(OWN, 7, 200), true);

        assertThat(carried.earliestTime(heldBy(OTHER, 5, 100), 1_000, 9_000_000))
                .isEqualTo(101_000);
        assertThat(carried.earliestTime(heldBy(OTHER, 5, 100), 1_000, 51_000)).isEqualTo(51_000);
    }

    private void assertReads(LockRecord record, boolean hasInbox) {
        assertThat(wake(record, hasInbox)).isFalse();
        assertThat(client.updates()).isEmpty();
        assertThat(client.next(NOW)).isInstanceOf(BackendRequest.Read.class);
    }

    private boolean wake(LockRecord record, boolean hasInbox) {
        return client.wake(OWN.session(), new CarriedRecord(record, hasInbox), NOW);
    }

    private boolean wakeBeforeInbox(LockRecord record) {
        return client.wake(OWN.session(), new CarriedRecord(record, CarriedRecord.Inbox.FOLLOWS), NOW);
    }

    private void takeGrantBeforeInbox() {
        assertThat(wakeBeforeInbox(heldBy(OWN, 7, 200))).isTrue();
        assertThat(client.updates()).singleElement().isInstanceOf(ClaimUpdate.Granted.class);
        assertThat(client.next(NOW)).isNull();
    }

    private static LockRecord withClaimOfOther(LockRecord record) {
        List<InboxEntry> inbox = List.of(new InboxEntry("8", new InboxRequest.NewClaim(claim(OTHER)).encode()));
        return new LockRecord(record.revision(), record.writtenAt(), record.document(), inbox, record.now());
    }

    private static Claim claim(ClaimId id) {
        return Claim.of(id, Demand.exclusive(), ClaimOrigin.NONE);
    }

    private static LockRecord heldBy(ClaimId holder, long revision, long time) {
        LockState state = new LockState(NAME);
        state.acquire(claim(holder), OperationContext.atStore(0, LIMITS, false));
        return new LockRecord(revision, time, LockDocumentCodec.encode(state), List.of(), time);
    }
}
