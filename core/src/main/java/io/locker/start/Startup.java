package io.locker.start;

import io.locker.internal.failure.ColdCall;
import io.locker.internal.failure.SlowStart;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.DurationParser;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Applies this JVM's {@link SlowStart} to openings and to new clients. This class is thread-safe. */
public final class Startup {
    private static final SlowStart JVM = new SlowStart(TimeSource.system(), Rehearsal::nanos, Startup::limit);

    private Startup() {}

    /** Opens a backend with an opener that leaves nothing behind if it fails. */
    public static <T> T open(OpenRequest request, Function<OpenRequest, T> opener) {
        return open(on(request.time()), request.uri().scheme(), request.requestTimeout(), () -> opener.apply(request));
    }

    /** Opens a backend that has no address and uses the system's clock. The opener's class stands for its kind. */
    public static <T> T open(Duration requestTimeout, Supplier<T> opener) {
        return open(JVM, opener.getClass().getName(), requestTimeout, opener);
    }

    static <T> T open(@Nullable SlowStart jvm, String kind, Duration timeout, Supplier<T> opener) {
        SlowStart.Phase phase = jvm == null ? null : jvm.opening(kind);
        T backend = ColdCall.run(phase == null ? null : phase.begin(timeout, Runnable::run), opener);
        if (phase != null) {
            phase.end();
        }
        return backend;
    }

    /** Loads the code of a client ahead of time, for a program that has a spare thread while it opens its backend. */
    public static void rehearse() {
        Rehearsal.nanos();
    }

    /** Returns the start of this JVM; null on a test's clock, where a run must not depend on the speed of the JVM. */
    public static @Nullable SlowStart on(TimeSource time) {
        return time.equals(TimeSource.system()) ? JVM : null;
    }

    private static Duration limit() {
        String text = System.getProperty(SlowStart.PROPERTY, System.getenv(SlowStart.VARIABLE));
        if (text == null || text.isBlank()) {
            return Duration.ofMinutes(5);
        }
        return DurationParser.parse(text.strip(), TimeUnit.SECONDS)
                .orElseThrow(() -> new IllegalArgumentException(SlowStart.VARIABLE + " and " + SlowStart.PROPERTY
                        + " must be a time, such as 30s, or 0. found=" + text));
    }
}
