package io.locker.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.api.OutcomeUnknownException;
import io.locker.spi.LockRecord;
import io.locker.spi.SwapResult;
import io.locker.statemachine.Claim;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.ClaimOrigin;
import io.locker.statemachine.Demand;
import io.locker.statemachine.StateMachineLimits;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** How the check for fallen tokens treats an upgrade on a store. */
class UpgradeTokenTest {
    private static final ClaimId OWN = new ClaimId("own", 1);
    private static final long SECOND = 1_000_000_000L;

    private final StoreLockClient client = new StoreLockClient(
            new LockName("lock"),
            StoreLockSettings.of(SECOND, StateMachineLimits.defaults()),
            new LingerDeadlines(),
            new TokenFloor(true),
            0);
    private long now;

    @BeforeEach
    void startUpgrade() {
        Claim claim = Claim.of(OWN, Demand.of(LockMode.UPDATE), ClaimOrigin.NONE);
        client.want(new LockOperation.Acquire(claim, LockOperation.WaitMode.QUEUE), now);
        applyWrite(5);
        client.want(new LockOperation.Convert(OWN, LockMode.EXCLUSIVE), now);
    }

    @Test
    void anUpgradeWhoseTokenHasDecreasedLosesTheHold() {
        applyWrite(4);

        assertThat(client.updates()).last().isInstanceOf(ClaimUpdate.Lost.class);
    }

    @Test
    void aHoldSurvivesSeeingItsAbandonedUpgradeTwice() {
        LockRecord upgraded = nextWrite(6);
        client.want(new LockOperation.Convert(OWN, LockMode.UPDATE), now);
        client.answer(new BackendResponse.Written(new SwapResult(true, upgraded)), now);
        assertThat(next()).isInstanceOf(BackendRequest.Write.class);
        client.answer(new BackendResponse.Failed(new OutcomeUnknownException("No answer.", null)), now);

        assertThat(next()).isInstanceOf(BackendRequest.Read.class);
        client.answer(new BackendResponse.CurrentRecord(upgraded), now);

        assertThat(client.held()).containsExactly(OWN);
        applyWrite(7);
        assertThat(client.updates()).last().isInstanceOf(ClaimUpdate.Converted.class);
    }

    private BackendRequest next() {
        now += SECOND;
        return Objects.requireNonNull(client.next(now));
    }

    private LockRecord nextWrite(long revision) {
        return new LockRecord(
                revision, 0, ((BackendRequest.Write) next()).swap().document(), List.of(), 0);
    }

    private void applyWrite(long revision) {
        client.answer(new BackendResponse.Written(new SwapResult(true, nextWrite(revision))), now);
    }
}
