package io.locker.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.LockName;
import io.locker.spi.LockRecord;
import io.locker.statemachine.Claim;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.ClaimOrigin;
import io.locker.statemachine.Demand;
import io.locker.statemachine.LockDocumentCodec;
import io.locker.statemachine.LockState;
import io.locker.statemachine.OperationContext;
import io.locker.statemachine.StateMachineLimits;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Work and results never make a document too large to write. */
class DocumentSizeTest {
    private static final LockName NAME = new LockName("a");
    private static final StateMachineLimits LIMITS =
            StateMachineLimits.defaults().with(new StateMachineLimits.LockLimits(100, 100, 1_000));
    private static final String SHARED = "*" + "x".repeat(600);

    private final OperationContext context = OperationContext.atStore(1, LIMITS, false);
    private LockState stored = new LockState(NAME);

    private static ClaimId id(int client) {
        return new ClaimId("s" + client, 1);
    }

    private void queue(int clients, String work) {
        for (int i = 0; i < clients; i++) {
            stored.acquire(new Claim(id(i), Demand.exclusive(), ClaimOrigin.NONE, work, List.of()), context);
        }
    }

    private DecodedRecord read(String... dead) {
        return DecodedRecord.of(
                NAME, new LockRecord(1, 1, LockDocumentCodec.encode(stored), List.of(), 1), Set.of(dead), LIMITS);
    }

    private PlannedWrite plan(LockOperation operation, String... dead) {
        return new PlannedWrite(
                read(dead), List.of(new PendingOperation(operation, id(0), 0)), StoreLockSettings.of(1, LIMITS), 1);
    }

    /** Leaves the lock in {@link #stored} as a client without shared results reads it. */
    private void write(LockOperation operation) {
        stored = LockDocumentCodec.decode(
                NAME, Objects.requireNonNull(plan(operation).swap(Set.of()).document()), 1, 1);
    }

    @Test
    void aReleaseDropsTheLastClaimsIfTheirWorkDoesNotFit() {
        queue(10, "w".repeat(1_000));

        write(new LockOperation.Release(id(0), 0));

        assertThat(stored.claims()).containsExactly(id(1), id(2), id(3));
    }

    @Test
    void theUnreadResultOfADeadClientDoesNotBlockOthers() {
        queue(3, "w");
        write(new LockOperation.Settle(id(0), Map.of(id(1), SHARED), false));
        LockOperation next = new LockOperation.Settle(id(0), Map.of(id(2), "r"), false);

        assertThat(plan(next).needsDeadSessionCheck()).isTrue();
        assertThat(plan(next, "s1").need()).isEqualTo(PendingOperation.RequiredStep.WRITE);
    }

    @Test
    void aSharedResultSurvivesARewriteByAnOlderClient() {
        queue(3, "w");
        write(new LockOperation.Settle(id(0), Map.of(id(1), SHARED, id(2), SHARED), false));
        assertThat(LockDocumentCodec.encode(stored)).containsOnlyOnce(SHARED);

        stored.withdraw(id(1), context);

        assertThat(read().written().result(id(2))).contains(SHARED);
        assertThat(read().written().claims()).containsExactly(id(0), id(2));
    }
}
