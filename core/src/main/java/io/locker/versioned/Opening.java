package io.locker.versioned;

import io.locker.api.LockException;
import io.locker.internal.failure.Backoff;
import io.locker.internal.failure.Causes;
import io.locker.internal.failure.RetryPolicy;
import io.locker.spi.TimeSource;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.util.function.Function;

/** Runs the steps of opening a store, which are safe to repeat whatever their outcome. */
final class Opening {
    private static final Backoff PAUSES = Backoff.ofMillis(20, 1_000);

    /** Ends the retries even on a clock that stands still. */
    private static final int MAX_ATTEMPTS = 20;

    private Opening() {}

    /**
     * Runs a step, and gives each of its requests the request timeout. After a transient failure, the step starts
     * again, until the timeout of the first failed request has passed.
     */
    static <T> T run(Timing timing, Function<Deadline, T> step) {
        TimeSource time = timing.time();
        Deadline deadline = Deadline.renewing(timing);
        long giveUpAt = 0;
        for (int attempts = 1; ; attempts++) {
            try {
                return step.apply(deadline);
            } catch (LockException e) {
                giveUpAt = attempts == 1 ? deadline.end() : giveUpAt;
                long pause = PAUSES.delay(attempts);
                if (!isWorthRepeating(e) || attempts == MAX_ATTEMPTS || giveUpAt - time.nanos() < 2 * pause) {
                    throw e;
                }
                timing.pause(pause);
            }
        }
    }

    /** A wrong address fails at once. */
    private static boolean isWorthRepeating(LockException failure) {
        return RetryPolicy.mayPass(failure)
                && Causes.of(failure)
                        .noneMatch(cause -> cause instanceof ConnectException || cause instanceof UnknownHostException);
    }
}
