package io.locker.nis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class SessionStampsTest {
    private static final GecosBucket EMPTY = new GecosBucket(1, Map.of());
    private static final Heartbeat BEAT = new Heartbeat("a", 30_000_000, 1);
    private static final GecosBucket STAMPED = SessionStamps.stamp(EMPTY, BEAT, here(100));

    private static Uptime here(long seconds) {
        return new Uptime("machine01", seconds);
    }

    @Test
    void aSessionStaysUntilItsLeaseHasCertainlyExpired() {
        assertThat(SessionStamps.sweep(STAMPED, here(130))).isEqualTo(STAMPED);
        assertThat(SessionStamps.sweep(STAMPED, here(131))).isEqualTo(EMPTY);
    }

    @Test
    void anotherMachineTimesALeaseFromWhenItFirstSawTheSession() {
        GecosBucket visited = SessionStamps.sweep(STAMPED, new Uptime("machine02", 9_000));

        assertThat(visited.items()).containsKey("a");
        assertThat(SessionStamps.sweep(visited, new Uptime("machine02", 9_031))).isEqualTo(EMPTY);
    }

    @Test
    void aHeartbeatWithoutATimestampRestartsTheExpiryTimer() {
        GecosBucket visited = SessionStamps.sweep(BEAT.writeTo(STAMPED), here(500));

        assertThat(visited.items()).containsKey("a");
        assertThat(SessionStamps.sweep(visited, here(531))).isEqualTo(EMPTY);
    }

    @Test
    void theNewestStampsAreDroppedToMakeRoomForSessions() {
        GecosBucket crowded = STAMPED;
        for (int i = 2; crowded.bytes() <= GecosBucket.CAPACITY; i++) {
            crowded = SessionStamps.stamp(crowded, new Heartbeat("s" + i, 30_000_000, i), here(100));
        }

        GecosBucket fitted = SessionStamps.fit(crowded);

        assertThat(fitted.bytes()).isLessThanOrEqualTo(GecosBucket.CAPACITY);
        assertThat(fitted.items()).hasSameSizeAs(crowded.items()).containsAllEntriesOf(STAMPED.items());
    }
}
