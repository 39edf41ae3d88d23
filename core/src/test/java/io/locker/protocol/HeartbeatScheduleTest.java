package io.locker.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.BackendUnavailableException;
import io.locker.spi.StoreSessions.NewSession;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which outages a session survives, wherever they begin between two heartbeats. */
class HeartbeatScheduleTest {
    private static final long ROUND_TRIP = 5_000_000;
    private static final BackendResponse ALIVE = new BackendResponse.Alive(true);
    private static final BackendResponse FAILED =
            new BackendResponse.Failed(new BackendUnavailableException("No response.", null));

    @ParameterizedTest
    @CsvSource({"PT30S, true", "PT30S, false", "PT10S, true", "PT4S, false", "PT10M, true"})
    void aSessionSurvivesAnOutageOfFiveSixthsOfItsLease(Duration lease, boolean silent) {
        for (long start = 0; start < lease.toNanos(); start += lease.toNanos() / 240) {
            assertThat(survives(lease, start, start + lease.toNanos() * 5 / 6, silent))
                    .as("outage from %d ns", start)
                    .isTrue();
            assertThat(survives(lease, start, start + lease.toNanos(), silent)).isFalse();
        }
    }

    @ParameterizedTest
    @CsvSource({"PT0.3S", "PT1S", "PT4S", "PT30S"})
    void aHeartbeatOnADeadConnectionLeavesTimeForAnother(Duration lease) {
        assertThat(survives(lease, 0, lease.toNanos() / 3, true)).isTrue();
    }

    @Test
    void aFailedExtraHeartbeatLeavesTheScheduleAsItWas() {
        SessionLifecycle session =
                new SessionLifecycle(new NewSession("s", Duration.ofMinutes(10), "test"), Duration.ofSeconds(5), 0);
        assertThat(session.next(0)).isInstanceOf(BackendRequest.OpenSession.class);
        session.answer(ALIVE, 1);

        session.requestExtraHeartbeat();
        assertThat(session.next(2)).isInstanceOf(BackendRequest.Heartbeat.class);
        session.answer(FAILED, 3);

        assertThat(session.next(4)).isNull();
        assertThat(session.due(4)).isEqualTo(Duration.ofSeconds(50).toNanos());
    }

    /** A heartbeat that is sent during the outage fails: after its timeout if the outage is silent, else at once. */
    private static boolean survives(Duration lease, long start, long end, boolean silent) {
        SessionLifecycle session = new SessionLifecycle(new NewSession("s", lease, "test"), Duration.ofSeconds(5), 0);
        for (long now = 0; now < 3 * lease.toNanos() && !session.isEnded(); now = Math.max(now, session.due(now))) {
            if (session.next(now) instanceof BackendRequest.Heartbeat heartbeat && now >= start && now <= end) {
                now += silent ? heartbeat.timeout().toNanos() : ROUND_TRIP;
                session.answer(FAILED, now);
            } else {
                now += ROUND_TRIP;
                session.answer(ALIVE, now);
            }
        }
        return session.phase() == SessionLifecycle.Phase.ALIVE;
    }
}
