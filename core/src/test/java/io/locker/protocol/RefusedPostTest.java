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
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A refused claim must not stay in the inbox, from which a later write could admit it although its caller has left. */
final class RefusedPostTest {
    private static final LockName NAME = new LockName("lock");
    private static final StateMachineLimits ONE_WAITER =
            StateMachineLimits.defaults().with(new StateMachineLimits.LockLimits(1, 100, Integer.MAX_VALUE));
    private static final Claim OWN = claim("own", Demand.permits(2, 2));
    private static final Claim HOLDER = claim("holder", Demand.permits(2, 2));

    private final StoreLockClient client = new StoreLockClient(
            NAME, StoreLockSettings.of(1_000_000_000L, ONE_WAITER), new LingerDeadlines(), new TokenFloor(true), 0);

    @Test
    void aClaimThatFindsTheQueueFullLeavesTheInbox() {
        postAndFind(record(2, HOLDER, claim("waiter", Demand.permits(2, 2))));
    }

    @Test
    void aClaimThatFindsOtherPermitsInUseLeavesTheInbox() {
        postAndFind(record(2, claim("holder", Demand.permits(1, 3))));
    }

    /** Posts a claim that was planned on an older record, and answers the requests that follow. */
    private void postAndFind(LockRecord changed) {
        client.want(new LockOperation.Acquire(OWN, LockOperation.WaitMode.QUEUE), 0);
        assertThat(client.next(0)).isInstanceOf(BackendRequest.Write.class);
        client.answer(new BackendResponse.Written(new SwapResult(false, record(1, HOLDER))), 0);
        List<InboxEntry> inbox =
                List.of(new InboxEntry("entry", InboxRequest.claim(OWN).encode()));
        LockRecord posted = new LockRecord(changed.revision(), 0, changed.document(), inbox, 0);

        BackendRequest request = client.next(0);
        for (; request != null && !(request instanceof BackendRequest.Write); request = client.next(0)) {
            client.answer(
                    request instanceof BackendRequest.FindDeadSessions
                            ? new BackendResponse.DeadSessions(Set.of())
                            : new BackendResponse.CurrentRecord(posted),
                    0);
        }

        assertThat(client.updates()).singleElement().isInstanceOf(ClaimUpdate.Refused.class);
        assertThat(request).isInstanceOfSatisfying(BackendRequest.Write.class, write -> {
            assertThat(write.swap().taken().ids()).containsExactly("entry");
            assertThat(write.swap().document()).doesNotContain(OWN.id().toString());
        });
    }

    private static Claim claim(String session, Demand demand) {
        return Claim.of(new ClaimId(session, 1), demand, ClaimOrigin.NONE);
    }

    private static LockRecord record(long revision, Claim... claims) {
        LockState state = new LockState(NAME);
        for (Claim claim : claims) {
            state.acquire(claim, OperationContext.atStore(0, ONE_WAITER, false));
        }
        return new LockRecord(revision, 0, LockDocumentCodec.encode(state), List.of(), 0);
    }
}
