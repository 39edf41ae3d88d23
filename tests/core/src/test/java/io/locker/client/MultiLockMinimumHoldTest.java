package io.locker.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.api.AcquireOptions;
import io.locker.api.Hold;
import io.locker.api.LockTimeoutException;
import io.locker.testkit.Await;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The minimum hold time of a multi-lock applies only if its caller has received the locks. */
final class MultiLockMinimumHoldTest {
    private static final AcquireOptions FOR_AN_HOUR = AcquireOptions.defaults().holdAtLeast(Duration.ofHours(1));

    @ParameterizedTest
    @ValueSource(strings = {"memory:", "memory-log:", "memory-log:?multiLocks=ordered"})
    void aMultiLockThatTimesOutLeavesNoLockTaken(String address) throws Exception {
        try (Locker client = Locker.open(address);
                Hold busy = client.lock("b").acquire()) {
            assertThatThrownBy(() -> client.all("a", "b").acquire(FOR_AN_HOUR.waitAtMost(Duration.ofMillis(200))))
                    .isInstanceOf(LockTimeoutException.class);

            assertThat(client.lock("a").tryAcquireWithin(Await.SOON)).isPresent();
            assertThat(busy.isValid()).isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"memory:", "memory-log:", "memory-log:?multiLocks=ordered"})
    void aMultiLockThatWasGrantedKeepsItsLocks(String address) throws Exception {
        try (Locker client = Locker.open(address)) {
            client.all("a", "b").acquire(FOR_AN_HOUR).close();

            assertThat(client.lock("a").tryAcquire()).isEmpty();
            assertThat(client.lock("b").tryAcquire()).isEmpty();
        }
    }
}
