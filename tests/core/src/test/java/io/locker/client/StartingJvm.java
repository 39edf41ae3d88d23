package io.locker.client;

import io.locker.internal.failure.ClassLoadingMeter.ClassCounter;
import io.locker.memory.VirtualTime;
import java.time.Duration;

/** A test clock whose JVM loads a hundred classes a second until its start is over. */
record StartingJvm(VirtualTime time, long origin, Duration start) implements ClassCounter {
    StartingJvm(VirtualTime time, Duration start) {
        this(time, time.nanos(), start);
    }

    @Override
    public long loadedClasses() {
        return Math.min(nanos() - origin, start.toNanos()) / 10_000_000;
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
