package io.locker.server.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.memory.VirtualTime;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Tests a node whose configured election timeout is 500 ms. */
final class AdaptiveElectionTimeoutTest {
    private final VirtualTime time = new VirtualTime();
    private final AdaptiveElectionTimeout timeout = new AdaptiveElectionTimeout(() -> 500, time);

    private void respondAfter(long millis) {
        Runnable responded = timeout.startRoundTrip();
        time.advance(Duration.ofMillis(millis));
        responded.run();
    }

    @Test
    void promptResponsesLeaveTheTimeoutAsConfigured() {
        respondAfter(160);

        assertThat(timeout.extraMillis()).isZero();
    }

    @Test
    void aSlowResponseRaisesTheTimeoutToThreeRoundTrips() {
        respondAfter(400);
        respondAfter(200);

        assertThat(timeout.extraMillis()).isEqualTo(700);
    }

    @Test
    void theTimeoutGrowsToFourTimesItsValueAtMost() {
        respondAfter(1_900);

        assertThat(timeout.extraMillis()).isEqualTo(1_500);
    }

    @Test
    void aSlowResponseIsForgottenAfterThirtySeconds() {
        respondAfter(400);
        time.advance(Duration.ofSeconds(30));
        assertThat(timeout.extraMillis()).isZero();

        respondAfter(200);

        assertThat(timeout.extraMillis()).isEqualTo(100);
    }
}
