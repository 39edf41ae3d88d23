package io.locker.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.LockName;
import io.locker.spi.LockRecord;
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

/** A client must ask whether a holder is dead, also if it never gets to poll. */
final class DeadHolderCheckTest {
    private static final LockName NAME = new LockName("lock");
    private static final StateMachineLimits ONE_WAITER =
            StateMachineLimits.defaults().with(new StateMachineLimits.LockLimits(1, 100, Integer.MAX_VALUE));
    private static final ClaimId OWN = new ClaimId("own", 1);
    private static final ClaimId HOLDER = new ClaimId("dead", 1);
    private static final ClaimId WAITER = new ClaimId("dead", 2);
    private static final BackendRequest CHECK = new BackendRequest.FindDeadSessions(Set.of("dead"));
    private static final long STEP = 100_000_000L;

    private final StoreLockClient client = new StoreLockClient(
            NAME, StoreLockSettings.of(5 * STEP, ONE_WAITER), new LingerDeadlines(), new TokenFloor(true), 0);
    private long now;

    @Test
    void aFullQueueRefusesOnlyAfterACheckOfItsSessions() {
        client.want(new LockOperation.Acquire(claim(OWN), LockOperation.WaitMode.QUEUE), now);
        answerSwap(record(HOLDER, WAITER));

        assertThat(client.next(now)).isEqualTo(CHECK);
        assertThat(client.updates()).isEmpty();
        client.answer(new BackendResponse.DeadSessions(Set.of()), now);

        assertThat(client.next(now)).isNull();
        assertThat(client.updates()).singleElement().isInstanceOf(ClaimUpdate.Refused.class);
    }

    @Test
    void aWaiterChecksAlthoughOtherReadsPostponeItsPoll() {
        client.want(new LockOperation.Acquire(claim(OWN), LockOperation.WaitMode.QUEUE), now);
        answerSwap(record(HOLDER));
        BackendRequest request = client.next(now);

        while (!CHECK.equals(request) && now < 20 * STEP) {
            client.answer(new BackendResponse.CurrentRecord(record(HOLDER, OWN)), now);
            now += STEP;
            client.wake(OWN.session(), now);
            request = client.next(now);
        }

        assertThat(request).isEqualTo(CHECK);
    }

    private void answerSwap(LockRecord found) {
        assertThat(client.next(now)).isInstanceOf(BackendRequest.Write.class);
        client.answer(new BackendResponse.Written(new SwapResult(false, found)), now);
    }

    private static Claim claim(ClaimId id) {
        return Claim.of(id, Demand.exclusive(), ClaimOrigin.NONE);
    }

    /** Returns a record in which the first claim holds the lock, and the others wait. */
    private static LockRecord record(ClaimId... claims) {
        LockState state = new LockState(NAME);
        for (ClaimId id : claims) {
            state.acquire(claim(id), OperationContext.atStore(0, ONE_WAITER, false));
        }
        return new LockRecord(claims.length, 0, LockDocumentCodec.encode(state), List.of(), 0);
    }
}
