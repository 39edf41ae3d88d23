package io.locker.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.api.Loss;
import io.locker.api.NotPermittedException;
import io.locker.api.OutcomeUnknownException;
import io.locker.spi.StoreSessions.NewSession;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which reason a lost session reports, and for how long it is being closed. */
class SessionLifecycleTest {
    private static final long LEASE = Duration.ofSeconds(1).toNanos();
    private static final int MANY = 1_000;

    private final SessionLifecycle keeper =
            new SessionLifecycle(new NewSession("s", Duration.ofSeconds(1), "web"), Duration.ofSeconds(5), 0);

    private final LockException silence = new OutcomeUnknownException("No response.", null);
    private long now;

    @BeforeEach
    void open() {
        assertThat(keeper.next(now)).isInstanceOf(BackendRequest.OpenSession.class);
        keeper.answer(new BackendResponse.Alive(true), now);
        now = keeper.due(now);
    }

    private void beat() {
        assertThat(keeper.next(now)).isInstanceOf(BackendRequest.Heartbeat.class);
    }

    private void lookUntilTheDeadline() {
        while (keeper.phase() == SessionLifecycle.Phase.ALIVE) {
            now = keeper.due(now);
            assertThat(keeper.next(now)).matches(ask -> ask == null || ask instanceof BackendRequest.CloseSession);
        }
    }

    @Test
    void aPauseBetweenHeartbeatsIsReportedAsAPause() {
        now = keeper.deadline() + 1;

        assertThat(keeper.next(now)).isInstanceOf(BackendRequest.CloseSession.class);

        assertThat(keeper.lostBy()).isEqualTo(Loss.Reason.PAUSED);
    }

    @Test
    void aPauseDuringAHeartbeatIsReportedAsAPause() {
        beat();
        now = keeper.deadline() + 1;

        assertThat(keeper.next(now)).isNull();

        assertThat(keeper.lostBy()).isEqualTo(Loss.Reason.PAUSED);
    }

    @Test
    void aLateAnswerDoesNotHideThePause() {
        beat();
        now = keeper.deadline() + 1;

        keeper.answer(new BackendResponse.Alive(false), now);

        assertThat(keeper.lostBy()).isEqualTo(Loss.Reason.PAUSED);
        assertThat(keeper.isEnded()).isTrue();
    }

    @Test
    void aLateAnswerLeavesAClosedSessionClosed() {
        beat();
        keeper.close(now);

        keeper.answer(new BackendResponse.Alive(false), now);

        assertThat(keeper.phase()).isEqualTo(SessionLifecycle.Phase.CLOSED);
        assertThat(keeper.isEnded()).isTrue();
    }

    @Test
    void aSessionThatTheBackendEndsEarlyHasExpired() {
        beat();

        keeper.answer(new BackendResponse.Alive(false), now);

        assertThat(keeper.phase()).isEqualTo(SessionLifecycle.Phase.LOST);
        assertThat(keeper.lostBy()).isEqualTo(Loss.Reason.EXPIRED);
    }

    @Test
    void anUnansweredHeartbeatIsReportedAsAnOutage() {
        beat();

        lookUntilTheDeadline();

        assertThat(now).isEqualTo(LEASE - SessionLifecycle.marginOf(Duration.ofSeconds(1)));
        assertThat(keeper.lostBy()).isEqualTo(Loss.Reason.BACKEND_DOWN);
    }

    @Test
    void aPauseAfterAFailureIsReportedAsAnOutage() {
        beat();
        keeper.answer(new BackendResponse.Failed(new BackendUnavailableException("The line was cut.", null)), now);
        now = keeper.deadline() + 1;
        keeper.next(now);

        assertThat(keeper.lostBy()).isEqualTo(Loss.Reason.BACKEND_DOWN);
    }

    @Test
    void aLostSessionIsClosedOnceASecondUntilTheBackendResponds() {
        now = keeper.deadline();

        assertThat(failCloses(keeper, silence)).isEqualTo(MANY);

        assertThat(Duration.ofNanos(now).toSeconds()).isBetween(MANY - 10L, (long) MANY);
        assertThat(keeper.next(now)).isInstanceOf(BackendRequest.CloseSession.class);
        keeper.answer(new BackendResponse.Alive(false), now);
        assertThat(keeper.isEnded()).isTrue();
    }

    @Test
    void closingALostSessionLeavesThreeAttempts() {
        now = keeper.deadline();
        failCloses(keeper, silence);

        keeper.close(now);

        assertThat(failCloses(keeper, silence)).isEqualTo(3);
        assertThat(keeper.phase()).isEqualTo(SessionLifecycle.Phase.LOST);
    }

    @Test
    void aRefusalEndsTheAttemptsToCloseALostSession() {
        now = keeper.deadline();

        assertThat(failCloses(keeper, new NotPermittedException("Denied.", null)))
                .isEqualTo(3);
    }

    @Test
    void aSessionThatNeverOpenedIsSoonGivenUp() {
        SessionLifecycle unopened =
                new SessionLifecycle(new NewSession("t", Duration.ofSeconds(1), "web"), Duration.ofSeconds(5), now);
        assertThat(unopened.next(now)).isInstanceOf(BackendRequest.OpenSession.class);
        unopened.answer(new BackendResponse.Failed(silence), now);
        now = unopened.due(now);

        assertThat(failCloses(unopened, silence)).isEqualTo(2);
    }

    /** Returns the number of attempts. */
    private int failCloses(SessionLifecycle session, LockException failure) {
        int attempts = 0;
        for (; attempts < MANY && !session.isEnded(); attempts++) {
            assertThat(session.next(now)).isInstanceOf(BackendRequest.CloseSession.class);
            session.answer(new BackendResponse.Failed(failure), now);
            now = session.due(now);
        }
        return attempts;
    }
}
