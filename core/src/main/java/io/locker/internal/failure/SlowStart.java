package io.locker.internal.failure;

import io.locker.api.DurationText;
import io.locker.spi.TimeSource;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The extra time that the first calls of a JVM get: 30 seconds for each second beyond the first that Locker has needed
 * to load its own code, up to the user's limit. A short timeout gets at least five times that loading time, if there is
 * a driver or TLS to load. This class is thread-safe.
 *
 * <p>In a container with a tenth of a processor, a JVM takes several times the request timeout to load a driver and
 * TLS. Much of that loading happens during the first requests, on the driver's threads, so those requests time out
 * although the server is healthy.
 *
 * <p>The time that Locker needs to load its own code determines the extra time. Like the driver's loading time, it
 * grows with a CPU limit, a busy machine or a slow disk, and no server can lengthen it. Watching the JVM's count of
 * loaded classes would not work, because the program's other threads raise that count too. A longer first timeout for
 * everybody would delay every report of a wrong address.
 *
 * <p>The client repeats a call that has timed out, instead of extending its timeout. Drivers and servers have their own
 * limits on connecting, handshakes and logins, which Locker's timers do not control.
 *
 * <p>The limit on the extra time is a setting of the JVM, and not of a client, because all clients share the loaded
 * code. The price is that a slow JVM also takes longer to report a server that really does not answer.
 *
 * <p>The variable {@code LOCKER_SLOW_START_LIMIT} sets the limit, to a time such as {@code 20s}, or to {@code 0} for no
 * retries. At the first retry, the logger {@code io.locker.start} warns, and names the extra time.
 */
public final class SlowStart {
    /** The system property with the user's limit, which overrides the variable. */
    public static final String PROPERTY = "io.locker.slowStartLimit";

    /** The environment variable with the user's limit. */
    public static final String VARIABLE = "LOCKER_SLOW_START_LIMIT";

    private static final Duration ORDINARY = Duration.ofSeconds(1);

    /** Leaves room for the largest drivers with TLS, whose loading cannot be told from waiting for the server. */
    private static final int FACTOR = 30;

    /** Even a quick JVM can need several short timeouts for a large driver. */
    private static final int FACTOR_IF_SHORT = 5;

    /** The schemes that Locker speaks with its own code alone. */
    private static final Set<String> WITHOUT_DRIVER = Set.of("file", "nis", "redis", "redis-sentinel", "valkey");

    private final TimeSource time;
    private final LongSupplier loading;
    private final Supplier<Duration> limit;
    private final Map<String, Phase> openings = new ConcurrentHashMap<>();
    private final Map<String, Phase> clients = new ConcurrentHashMap<>();

    /**
     * Creates the start of a JVM that has made no call.
     *
     * @param loading loads Locker's code when it is first called, and always returns how many nanoseconds that took
     * @param limit returns the user's limit on the length of a phase
     */
    public SlowStart(TimeSource time, LongSupplier loading, Supplier<Duration> limit) {
        this.time = time;
        this.loading = loading;
        this.limit = limit;
    }

    /** Returns the phase in which a kind of backend is first opened. */
    public Phase opening(String kind) {
        return openings.computeIfAbsent(kind, _ -> {
            clients.clear(); // several drivers can hide behind one type of backend
            return new Phase(!WITHOUT_DRIVER.contains(kind));
        });
    }

    /** Loads Locker's code, and returns the phase that lasts until a type of backend has answered an acquire. */
    public Phase firstCalls(String type) {
        long _ = loading.getAsLong();
        return clients.computeIfAbsent(
                type, _ -> new Phase(openings.isEmpty() || !WITHOUT_DRIVER.containsAll(openings.keySet())));
    }

    /** The calls that need the same code. They share the extra time, which counts from the first timeout. */
    public final class Phase {
        private final Duration userLimit = limit.get();
        private final AtomicReference<@Nullable Long> extraTimeEnd = new AtomicReference<>();
        private final boolean hasDriver;
        private volatile boolean ended;

        private Phase(boolean hasDriver) {
            this.hasDriver = hasDriver;
        }

        /** Begins a call with the given timeout, which logs on the given executor; null if the phase has ended. */
        public @Nullable ColdCall begin(Duration timeout, Executor logs) {
            return ended ? null : new ColdCall(this, time, timeout, logs);
        }

        /** Records that a call has succeeded, so that its code is loaded. Calls that have begun keep their time. */
        public void end() {
            ended = true;
        }

        /** Returns whether any extra time is left for a call that has timed out. Logs the first extension. */
        boolean extend(RuntimeException failure, boolean hasShortTimeout, Executor logs) {
            Duration loaded = Duration.ofNanos(loading.getAsLong());
            Duration least = loaded.multipliedBy(hasShortTimeout && hasDriver ? FACTOR_IF_SHORT : 0);
            Duration earned = Collections.max(List.of(loaded.minus(ORDINARY).multipliedBy(FACTOR), least));
            Duration extra = Collections.min(List.of(earned, userLimit));
            long now = time.nanos();
            Long end = extraTimeEnd.compareAndExchange(null, now + extra.toNanos());
            if (end != null || extra.toNanos() <= 0) {
                return end != null && end - now > 0;
            }
            String message = "This JVM starts slowly, so Locker repeats its first calls beyond their time limits; "
                    + VARIABLE + " limits that. extraTime=" + DurationText.of(extra) + " loadingTime="
                    + DurationText.of(loaded) + " cause=" + failure.getMessage();
            logs.execute(() -> System.getLogger("io.locker.start").log(Level.WARNING, message));
            return true;
        }
    }
}
