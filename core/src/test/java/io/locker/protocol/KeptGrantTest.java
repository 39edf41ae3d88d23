package io.locker.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class KeptGrantTest {

    private static final long FAR = Long.MAX_VALUE / 2;

    private final KeptGrant period = new KeptGrant(0);

    @BeforeEach
    void grant() {
        period.granted(2048);
    }

    @Test
    void beginsNoHoldPastTheDeadlineOfTheSession() {
        assertThat(period.take(5, 5)).isZero();
        assertThat(period.take(5, 6)).isEqualTo(2048);
    }

    @Test
    void beginsNoHoldAfterAPauseThatTheTimerHasMissed() {
        assertThat(period.take(KeptGrant.IDLE, FAR)).isZero();
    }

    @Test
    void beginsNoSecondHold() {
        assertThat(period.take(1, FAR)).isEqualTo(2048);
        assertThat(period.take(1, FAR)).isZero();
    }

    @Test
    void aLateReleaseOrGrantDoesNotReviveAnEndedKeptGrant() {
        period.take(1, FAR);
        assertThat(period.end()).isEqualTo(KeptGrant.Phase.IN_USE);

        period.release();

        assertThat(period.granted(4096)).isFalse();
        assertThat(period.take(2, FAR)).isZero();
    }
}
