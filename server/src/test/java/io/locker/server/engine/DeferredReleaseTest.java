package io.locker.server.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.LockName;
import io.locker.server.log.ReplicatedLog.AppendFailure;
import io.locker.service.ServiceCall;
import io.locker.service.ServiceMessage.CommandExecuted;
import io.locker.service.ServiceMessage.Failed;
import io.locker.service.ServiceMessage.LockInspected;
import io.locker.service.ServiceMessage.ReleaseAccepted;
import io.locker.statemachine.Claim;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.ClaimOrigin;
import io.locker.statemachine.Command;
import io.locker.statemachine.Command.RequestId;
import io.locker.statemachine.Demand;
import io.locker.statemachine.Reply;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests releases at an otherwise idle leader. */
final class DeferredReleaseTest extends SteppedCore {
    private static final LockName LOCK = new LockName("orders/42");

    private final ClientConnectionState holder;
    private final ClientConnectionState other;

    DeferredReleaseTest() {
        lead(1);
        holder = lineWith("holder", 10);
        other = lineWith("other", 10);
    }

    @BeforeEach
    void takeTheLock() {
        say(holder, acquire("holder", true));
        run();
        heard(holder);
    }

    private static Command acquire(String session, boolean mayWait) {
        Claim claim = Claim.of(new ClaimId(session, 1), Demand.exclusive(), ClaimOrigin.NONE);
        return new Command.Acquire(new RequestId(session, 1, 0), LOCK, claim, mayWait);
    }

    private long release(long atLeast, boolean mayDefer) {
        Command release = new Command.Release(new RequestId("holder", 2, 1), new ClaimId("holder", 1), atLeast);
        return say(holder, release, mayDefer);
    }

    private long acceptedRelease() {
        long id = release(0, true);
        assertThat(append()).isZero();
        assertThat(heard(holder)).containsExactly(new ReleaseAccepted(id));
        return id;
    }

    private void assertGoesToTheLogFirst(long atLeast, boolean mayDefer) {
        release(atLeast, mayDefer);
        assertThat(append()).isEqualTo(1);
        assertThat(heard(holder)).isEmpty();
    }

    private void inspect() {
        core.receive(new ClientCall(other, new ServiceCall.InspectLock(1_000, LOCK), ""), now);
    }

    @Test
    void theReleaseGoesFirstInTheEntryOfTheNextCommand() {
        long id = acceptedRelease();
        say(other, acquire("other", false));

        assertThat(append()).isEqualTo(1);
        applyNext();

        assertThat(heard(holder)).containsExactly(new CommandExecuted(id, Reply.RELEASED, null));
        assertThat(((CommandExecuted) heard(other).get(0)).reply()).isInstanceOf(Reply.Granted.class);
    }

    @Test
    void theReleaseIsAppendedSoonEvenIfItsClientDisconnects() {
        acceptedRelease();
        core.closed(holder);

        assertThat(core.due(now) - now).isEqualTo(DeferredRelease.LONGEST_DELAY);
        now = core.due(now);
        run();

        assertThat(core.served().table().lock(LOCK)).isEmpty();
    }

    @Test
    void aLeaderThatWasPausedAppendsTheReleaseBeforeItEndsTheSession() {
        long id = acceptedRelease();
        now += TimeUnit.MINUTES.toNanos(1);
        run();
        assertThat(heard(holder)).startsWith(new CommandExecuted(id, Reply.RELEASED, null));

        now += TimeUnit.MINUTES.toNanos(1);
        run();
        assertThat(core.served().table().openSessions()).isZero();
    }

    @Test
    void aReadWaitsForTheRelease() {
        acceptedRelease();
        inspect();

        assertThat(append()).isEqualTo(1);
        assertThat(core.beginQuorumCheck()).isZero();
        applyNext();
        confirm();

        assertThat(((LockInspected) heard(other).get(0)).document()).isEmpty();
    }

    @Test
    void aHeartbeatDoesNotWaitForTheRelease() {
        acceptedRelease();
        long id = say(other, new Command.Heartbeat("other"));

        confirm();

        assertThat(heard(other)).containsExactly(new CommandExecuted(id, Reply.DONE, null));
    }

    @Test
    void ifTheAppendFailsTheClientIsToldAndReadsContinue() {
        acceptedRelease();
        inspect();
        append();

        core.failed(appended.remove().number(), AppendFailure.NOT_APPENDED, now);
        confirm();

        assertThat(heard(holder)).singleElement().isInstanceOf(Failed.class);
        assertThat(heard(other)).singleElement().isInstanceOf(LockInspected.class);
    }

    @Test
    void aLeadershipTransferWaitsForTheRelease() {
        acceptedRelease();
        AtomicBoolean mayHandOver = new AtomicBoolean();

        core.stopDeferring(() -> mayHandOver.set(true), now);
        assertThat(append()).isEqualTo(1);
        assertThat(mayHandOver).isFalse();
        applyNext();

        assertThat(mayHandOver).isTrue();
    }

    @Test
    void aLeaderThatPreparesATransferDefersNoRelease() {
        core.stopDeferring(() -> {}, now);

        assertGoesToTheLogFirst(0, true);
    }

    @Test
    void aClientThatDidNotAllowDeferralGetsTheNormalResponse() {
        assertGoesToTheLogFirst(0, false);
    }

    @Test
    void aReleaseWithAMinimumHoldTimeIsNotDeferred() {
        assertGoesToTheLogFirst(1_000_000, true);
    }

    @Test
    void aWaiterIsNotDelayed() {
        say(other, acquire("other", true));
        run();
        heard(holder);

        assertGoesToTheLogFirst(0, true);
    }

    @Test
    void noReleaseIsDeferredBehindAnEntryThatMayBreakTheHold() {
        say(other, new Command.BreakHolds(LOCK, "operator", "stuck", 0));
        append();

        assertGoesToTheLogFirst(0, true);
    }

    @Test
    void noReleaseIsDeferredAfterAnEntryWithAnUnknownOutcome() {
        say(other, new Command.BreakHolds(LOCK, "operator", "stuck", 0));
        append();
        core.failed(appended.remove().number(), AppendFailure.UNKNOWN, now);

        assertGoesToTheLogFirst(0, true);
    }

    @Test
    void theReleaseOfABrokenHoldIsNotDeferred() {
        say(other, new Command.BreakHolds(LOCK, "operator", "stuck", 0));
        run();
        heard(holder);

        assertGoesToTheLogFirst(0, true);
    }

    @Test
    void aLeaderWithoutARecentEntryAppendsTheReleaseFirst() {
        now += DeferredRelease.FRESH_MICROS * 1_000;

        assertGoesToTheLogFirst(0, true);
    }
}
