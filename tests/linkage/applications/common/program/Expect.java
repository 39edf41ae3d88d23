package program;

import io.locker.Locker;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** The assertions of the programs, which have no test library. */
public final class Expect {
    /** Only a failure waits this long. */
    public static final Duration PATIENCE = Duration.ofMinutes(2);

    /** A call that should fail. */
    public interface Call {
        void run() throws Exception;
    }

    private Expect() {}

    public static void equal(Object expected, Object actual) {
        if (!Objects.equals(expected, actual)) {
            throw new AssertionError("The result is wrong. expected=" + expected + " actual=" + actual);
        }
    }

    /** Returns "held" or "free". */
    public static String stateOf(Locker locker, String name) {
        return locker.lock(name).inspect().holders().isEmpty() ? "free" : "held";
    }

    public static <T> T resultOf(Future<T> future) throws Exception {
        return future.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    }

    /** Returns the failure of a call, or its cause, that has the given type. */
    public static <T extends Throwable> T failure(Class<T> type, Call call) throws Exception {
        try {
            call.run();
        } catch (Exception failure) {
            for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
                if (type.isInstance(cause)) {
                    return type.cast(cause);
                }
            }
            throw failure;
        }
        throw new AssertionError("The call has not failed. expected=" + type.getName());
    }
}
