package io.locker.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.BackendUnavailableException;
import io.locker.api.Loss;
import io.locker.spi.StoreSessions.NewSession;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Why a session is said to be lost: because this process stood still, or because the place did not answer. */
class SessionLifecycleTest {
    private static final long LEASE = Duration.ofSeconds(1).toNanos();

    private final SessionLifecycle keeper =
            new SessionLifecycle(new NewSession("s", Duration.ofSeconds(1), "web"), Duration.ofSeconds(5), 0);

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
        var unused = keeper.next(now);

        assertThat(keeper.lostBy()).isEqualTo(Loss.Reason.BACKEND_DOWN);
    }
}
