package io.locker.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.AcquireOptions;
import io.locker.api.Hold;
import io.locker.api.LockTimeoutException;
import io.locker.memory.VirtualTime;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** How long a holder is said to have had a lock in a store. */
final class HoldAgeTest {
    @Test
    void theHoldTimeInATimeoutIncludesTheTimeSinceTheLastRead() throws Exception {
        VirtualTime time = new VirtualTime();
        time.advance(Duration.ofSeconds(1));
        LockerOptions options =
                LockerOptions.defaults().withLease(Duration.ofMinutes(5)).withTime(time);
        try (Locker locker = Locker.open("memory:", options);
                Hold hold = locker.lock("orders").acquire()) {
            time.advance(Duration.ofSeconds(6));

            assertThatThrownBy(() -> locker.lock(hold.name().value()).acquire(AcquireOptions.within(Duration.ZERO)))
                    .isInstanceOfSatisfying(
                            LockTimeoutException.class,
                            e -> assertThat(e.seen().holders().get(0).heldFor()).contains(Duration.ofSeconds(6)));
        }
    }
}
