package io.locker.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

final class PauseMeterTest {
    private static final long SECOND = Duration.ofSeconds(1).toNanos();

    private final PauseMeter standStill = new PauseMeter(SECOND);

    private Duration between(long moment, long now) {
        return standStill.between(moment * SECOND, now * SECOND);
    }

    @Test
    void allPausesSinceAMomentCount() {
        standStill.wokeUp(SECOND);
        assertThat(between(0, 1)).isZero();

        standStill.wokeUp(3 * SECOND);
        standStill.wokeUp(6 * SECOND);

        assertThat(between(0, 6)).isBetween(Duration.ofMillis(4_900), Duration.ofSeconds(5));
        assertThat(between(4, 6)).isEqualTo(Duration.ofSeconds(2));
        assertThat(between(6, 6)).isZero();
    }

    @Test
    void theTimeWithoutPausesStopsDuringAPauseAndGoesOnAfterIt() {
        standStill.wokeUp(SECOND);
        long stopped = standStill.withoutPauses(() -> 2 * SECOND);
        assertThat(stopped).isBetween(SECOND, SECOND + SECOND / 5);
        assertThat(standStill.withoutPauses(() -> 4 * SECOND)).isEqualTo(stopped);

        standStill.wokeUp(4 * SECOND);

        assertThat(standStill.withoutPauses(() -> 4 * SECOND + 7)).isEqualTo(stopped + 7);
    }

    @Test
    void aPauseCountsBeforeItIsNoted() {
        assertThat(between(0, 4)).isEqualTo(Duration.ofSeconds(3));
        assertThat(between(2, 4)).isEqualTo(Duration.ofSeconds(2));
    }
}
