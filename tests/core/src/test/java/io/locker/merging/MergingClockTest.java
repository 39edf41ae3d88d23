package io.locker.merging;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.WorkerOptions;
import io.locker.spi.TimeSource;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

final class MergingClockTest {
    private final AtomicBoolean mergingHasSetATimer = new AtomicBoolean();

    private final class RecordingClock implements TimeSource {
        @Override
        public long nanos() {
            return TimeSource.system().nanos();
        }

        @Override
        public boolean followsRealTime() {
            return true;
        }

        @Override
        public Timer at(long atNanos, Runnable task) {
            if (task.getClass().getName().startsWith("io.locker.merging.")) {
                mergingHasSetATimer.set(true);
            }
            return TimeSource.system().at(atNanos, task);
        }
    }

    @Test
    void theTimerThatWatchesAnExecutorUsesTheClientsClock() throws Exception {
        LockerOptions options = LockerOptions.defaults()
                .withTime(new RecordingClock())
                .withWorkers(WorkerOptions.defaults().withExecutor(Runnable::run));
        try (Locker client = Locker.open("memory:", options)) {
            assertThat(client.singleFlight("x").get(() -> "result")).isEqualTo("result");
        }

        assertThat(mergingHasSetATimer).isTrue();
    }
}
