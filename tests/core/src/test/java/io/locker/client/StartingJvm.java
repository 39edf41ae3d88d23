package io.locker.client;

import io.locker.internal.failure.SlowStart;
import io.locker.memory.VirtualTime;
import java.time.Duration;

/** A test clock whose JVM starts slowly, and gives its first calls five more minutes. */
record StartingJvm(VirtualTime time, SlowStart slowStart) implements SlowStart.Simulated {
    static StartingJvm slow(VirtualTime time) {
        return new StartingJvm(time, new SlowStart(time, Duration.ofHours(1)::toNanos, () -> Duration.ofMinutes(5)));
    }

    @Override
    public long nanos() {
        return time.nanos();
    }

    @Override
    public Timer at(long atNanos, Runnable task) {
        return time.at(atNanos, task);
    }
}
