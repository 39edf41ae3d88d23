package io.locker.server.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.LimitReachedException;
import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.service.ServiceCall;
import io.locker.service.ServiceMessage;
import io.locker.statemachine.Claim;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.ClaimOrigin;
import io.locker.statemachine.Command;
import io.locker.statemachine.Demand;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that the responses to reads fit into a node of 64 MB. */
final class PacedReadsTest extends SteppedCore {
    private static final LockName LOCK = new LockName("catalog");
    private static final int READERS = 1_000;
    private static final int READS = 20;

    PacedReadsTest() {
        super(ServerLimits.of(64L << 20));
    }

    @BeforeEach
    void crowdTheLock() {
        lead(1);
        ClientConnectionState connection = lineWith("s", 3_600);
        ClaimOrigin origin = new ClaimOrigin("", "x".repeat(1_000), "");
        for (int number = 1; number <= READERS; number++) {
            Claim claim = Claim.of(new ClaimId("s", number), Demand.of(LockMode.SHARED), origin);
            say(connection, new Command.Acquire(new Command.RequestId("s", number, 0), LOCK, claim, true));
        }
        run();
    }

    private ClientConnectionState inspecting(int times) {
        ClientConnectionState connection = core.open();
        for (int id = 1; id <= times; id++) {
            core.receive(new ClientCall(connection, new ServiceCall.InspectLock(id, LOCK), ""), now);
        }
        confirm();
        return connection;
    }

    @Test
    void aLargeLockIsTruncatedAndTheResponseSaysSo() {
        assertThat(heard(inspecting(1)))
                .singleElement()
                .isInstanceOfSatisfying(ServiceMessage.LockInspected.class, inspected -> {
                    assertThat(inspected.isTruncated()).isTrue();
                    assertThat(inspected.document()).hasSizeLessThan(1 << 20);
                });
    }

    @Test
    void readsAreAnsweredAsTheClientTakesTheResponses() {
        ClientConnectionState connection = inspecting(READS);
        assertThat(core.due(now)).isEqualTo(now + PacedReads.RETRY);

        int answered = 0;
        for (List<ServiceMessage> part = heard(connection); !part.isEmpty(); part = heard(connection)) {
            assertThat(part).hasSizeLessThan(4);
            answered += part.size();
            now += PacedReads.PATIENCE;
            core.answerReads(now);
        }

        assertThat(answered).isEqualTo(READS);
    }

    @Test
    void aClientThatTakesNoResponseDelaysNoOtherAndIsDisconnected() {
        ClientConnectionState stuck = inspecting(READS);

        assertThat(heard(inspecting(1))).hasSize(1);

        now += PacedReads.PATIENCE;
        core.answerReads(now);
        assertThat(stuck.isEnded()).isTrue();
    }

    @Test
    void manyStuckClientsDelayOthersOnlyUntilTheyAreDisconnected() {
        for (int i = 0; i < 4; i++) {
            inspecting(READS);
        }
        ClientConnectionState patient = inspecting(1);
        assertThat(heard(patient)).isEmpty();

        now += PacedReads.PATIENCE;
        core.answerReads(now);
        core.answerReads(now);

        assertThat(heard(patient)).hasSize(1);
    }

    @Test
    void aSessionWhoseStateFitsNoResponseIsNotResumed() {
        ClientConnectionState connection = core.open();
        Command.RequestId request = new Command.RequestId("s", READERS + 1, 0);
        say(connection, new Command.Attach(request, new ClaimId("s", 1), "x".repeat(65_536), 0));
        run();
        heard(connection);

        core.receive(new ClientCall(connection, new ServiceCall.ResumeSession(1, "s"), ""), now);
        confirm();

        assertThat(heard(connection))
                .singleElement()
                .isInstanceOfSatisfying(
                        ServiceMessage.Failed.class,
                        failed -> assertThat(failed.why()).isInstanceOf(LimitReachedException.class));
    }
}
