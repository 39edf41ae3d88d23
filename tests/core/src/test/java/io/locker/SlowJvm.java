package io.locker;

import io.locker.internal.failure.SlowStart;
import io.locker.spi.Backend;
import java.time.Duration;

/** Creates clients in a JVM that starts slowly, and gives its first calls five more minutes on their clock. */
public final class SlowJvm {
    private SlowJvm() {}

    public static Locker client(Backend backend, LockerOptions options) {
        SlowStart start = new SlowStart(options.time(), Duration.ofHours(1)::toNanos, () -> Duration.ofMinutes(5));
        return Locker.using(backend, options, () -> false, start);
    }
}
