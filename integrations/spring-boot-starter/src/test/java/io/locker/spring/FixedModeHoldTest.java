package io.locker.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.Hold;
import io.locker.api.LockMode;
import io.locker.api.NotPermittedException;
import io.locker.internal.holding.RunningCalls;
import io.locker.spring.hold.ReentrantHold;
import io.locker.spring.hold.ThreadHolds;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class FixedModeHoldTest {

    @Test
    void aChangeOfModeIsRefusedAndTheLockIsStillReleased() throws Exception {
        try (Locker locker = Locker.open("memory:", LockerOptions.defaults().withLease(Duration.ofMinutes(5)))) {
            RunningCalls.Call call = new ThreadHolds().runningCalls().begin("job");
            ReentrantHold entered = new ReentrantHold(locker.lock("job").acquire(), 0, call, left -> {});
            Hold hold = entered.hold();

            assertThatThrownBy(() -> hold.downgrade(LockMode.SHARED)).isInstanceOf(NotPermittedException.class);
            ReentrantHold.leave(List.of(entered));

            assertThat(locker.lock("job").inspect().isFree()).isTrue();
        }
    }
}
